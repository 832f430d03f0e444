#pragma once
// Defines and validates the command-line flags of `sim record`.

#include <optional>
#include <string>
#include <vector>

#include "tools/cli/check_flags.hpp"
#include "tools/cli/command_line.hpp"
#include "tools/cli/commands.hpp"
#include "tools/record/recorder.hpp"

namespace ordeal::tools {

/// The arguments of `sim record` as typed, before validation.
struct RecordArgs {
  std::optional<std::string> workload, clients, length, rate, client_timeout, retries, settle;
  std::optional<std::string> fault, at, hold, heal;
  std::optional<std::string> output, picture, color, isolation;
  CheckArgs check;  ///< the flags that are shared with `sim check`
  Args stores;      ///< URLs, e.g. "postgres://..."
  Args command;     ///< the arguments after `--`
};

/// The validated options: either a single recording or one recording per fault duration.
struct RecordRequest {
  RecordingPlan plan;  ///< `plan.file` is set by `plan_of()`
  /// Fault durations as typed ("1s", "3s"), one per recording. A single empty string if no fault is
  /// held and then healed.
  std::vector<std::string> holds;
  std::vector<sim::Duration> held_for;
  std::vector<std::string> timeout_count;
  std::string folder;
  CheckRequest check;

  /// Returns the plan of the recording for `holds[index]`.
  RecordingPlan plan_of(std::size_t index) const;
};

/// Returns the command-line definition. Parsing it stores the arguments in `words`.
CommandLine record_command_line(RecordArgs& words);

/// Validates `words` and fills `request`. Returns the first error, if any.
std::optional<UsageError> read_record_words(const RecordArgs& words, RecordRequest& request);

}  // namespace ordeal::tools
