#pragma once
// Decides which edits of its source scenario a regression takes over. To clear a failure, it takes
// only those that the programs need to work without faults, and those that describe how to observe
// or operate them; any other edit may hide the bug. But the old copy can hide the bug too, because
// a program ignores a variable that has been renamed. A passing regression is therefore also run
// with all edits.

#include <functional>

#include "tools/core/sweep/regression_replay.hpp"

namespace ordeal::tools {

/// The warning that a regression has failed, but not with its guarded failure.
inline constexpr const char* kOtherFailureCode = "EVD061";

/// Replays an edited regression. Its best outcome is "not reproduced".
using ReplayEdited = std::function<RegressionResult(const Scenario& edited)>;

/// Returns the result of `regression` with the edits that it needs, or else `unedited`, the result
/// of its own copy of the scenario. Warning EVD063 lists the edits. `sets` are those of
/// ReplayOptions.
RegressionResult follow_source_edits(const Scenario& regression,
                                     const std::vector<std::string>& sets,
                                     RegressionResult unedited, const ReplayEdited& replay);

}  // namespace ordeal::tools
