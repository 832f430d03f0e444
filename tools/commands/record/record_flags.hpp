#pragma once
// Validates the command-line flags of `sim record`.

#include <optional>
#include <string>
#include <vector>

#include "tools/backends/record/recorder.hpp"
#include "tools/commands/check/check_flags.hpp"
#include "tools/core/support/result.hpp"

namespace ordeal::tools {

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

/// Validates the flags and fills `request`.
Status read_record_flags(const Invocation& call, RecordRequest& request);

}  // namespace ordeal::tools
