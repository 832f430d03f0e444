#pragma once
// Defines and validates the command-line flags of `sim record`.

#include <optional>
#include <string>
#include <vector>

#include "tools/backends/record/recorder.hpp"
#include "tools/commands/check/check_flags.hpp"
#include "tools/core/cli/command_line.hpp"
#include "tools/core/cli/commands.hpp"

namespace ordeal::tools {

/// The arguments of `sim record` as typed, before validation.
struct RecordArgs {
  std::optional<std::string> workload, clients, length, rate, client_timeout, retries, settle;
  std::optional<std::string> min_operations;
  std::optional<std::string> fault, at, hold, heal;
  std::optional<std::string> output, diagram, color, isolation;
  CheckArgs check;  ///< the flags that are shared with `sim check`
  Args stores;      ///< URLs, e.g. "postgres://..."
  Args command;     ///< the arguments after `--`
};

/// The validated options: either a single recording or one recording per fault duration.
struct RecordRequest {
  RecordingPlan plan;  ///< `plan.file` is set by `plan_of()`
  /// Fault durations as typed ("1s", "3s"), one per recording. A single empty string if no fault is
  /// held and then healed.
  std::vector<std::string> hold_texts;
  std::vector<sim::Duration> hold_durations;
  std::vector<std::string> timeout_texts;
  std::string folder;
  CheckRequest check;

  /// Returns the plan of the recording for `hold_texts[index]`.
  RecordingPlan plan_of(std::size_t index) const;
};

/// Returns the command-line definition. Parsing it stores the arguments in `args`.
CommandLine record_command_line(RecordArgs& args);

/// Validates `args` and fills `request`. Returns the first error, if any.
std::optional<UsageError> read_record_args(const RecordArgs& args, RecordRequest& request);

}  // namespace ordeal::tools
