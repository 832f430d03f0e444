#pragma once
// Decides which edits of its source scenario a regression takes over. An edit that only makes a
// failure under faults vanish may hide the bug, and is never taken. An edit is taken if the
// programs need it to work without faults, or if it describes how to observe or operate them.

#include <functional>

#include "tools/core/sweep/regression_replay.hpp"

namespace ordeal::tools {

/// The warning that a regression has failed, but not with its guarded failure.
inline constexpr const char* kOtherFailureCode = "EVD061";

/// Replays an edited regression. `has_edited_keys` is false if only its known failures differ.
using ReplayEdited = std::function<RegressionResult(const Scenario& edited, bool has_edited_keys)>;

/// Returns the result of `regression` with the edits that it needs, or else `unedited`, the result
/// of its own copy of the scenario. Warning EVD063 lists the edits.
RegressionResult follow_source_edits(const Scenario& regression, RegressionResult unedited,
                                     const ReplayEdited& replay);

}  // namespace ordeal::tools
