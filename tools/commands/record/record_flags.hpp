#pragma once
// Validates the command line of `sim record`.

#include <string>
#include <vector>

#include "tools/commands/check/check_flags.hpp"
#include "tools/commands/record/flag_scenario.hpp"

namespace ordeal::tools {

struct RecordRequest {
  std::vector<PlannedRecording> recordings;  ///< They differ only in the duration of the fault.
  std::string folder;
  CheckRequest check;  ///< How to interpret the history, for all of the scenario's checkers.
};

/// Loads the scenario file, or else translates the flags into scenarios, and fills `request`.
Status read_record_flags(const Invocation& call, RecordRequest& request);

}  // namespace ordeal::tools
