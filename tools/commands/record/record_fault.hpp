#pragma once
// Validates the flags of `sim record` that describe a fault: --fault, --at, --hold and --heal.

#include <optional>
#include <string>
#include <vector>

#include "tools/commands/record/record_flags.hpp"
#include "tools/core/scenario/document.hpp"
#include "tools/core/support/result.hpp"

namespace ordeal::tools {

/// Stores the fault and its durations (--hold) in `request`. For a `cut` fault, this also
/// starts the proxy that forwards connections.
Status read_record_fault(const Invocation& call, RecordRequest& request);

/// Parses a positive duration such as "500ms", the value of `flag`.
Status read_duration_flag(const char* flag, const std::string& token, sim::Duration& duration);

/// Parses a list such as "1s,10s", and appends its items to `args` and `durations`.
Status read_duration_list(const char* flag, const std::string& list, Args& args,
                          std::vector<sim::Duration>& durations);

/// Returns the first error in `document`, which holds the value of `flag` in scenario syntax.
Status first_error_in(const char* flag, const Document& document);

}  // namespace ordeal::tools
