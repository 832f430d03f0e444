#pragma once
// Replays a regression scenario after the code has changed. A single passing run proves little,
// because an unrelated edit can shift messages and elections so that the run misses the bug. A pass
// is therefore followed by variations of the run, until one fails or enough of them have reached
// the trigger and passed for the bug to count as fixed.

#include <cstdint>
#include <functional>
#include <optional>
#include <string>

#include "tools/core/run/run.hpp"
#include "tools/core/scenario/scenario.hpp"

namespace ordeal::tools {

/// A callback that runs the first seed of a scenario.
using RunFirstSeed = std::function<RunResult(const Scenario&)>;

/// The result of replaying a regression.
struct RegressionResult {
  RegressionStatus regression_status = RegressionStatus::stale;
  Scenario scenario;          ///< the run that failed, or else the stored scenario
  bool is_variation = false;  ///< true if a modified copy of the stored scenario failed
  std::uint64_t runs = 0;     ///< runs executed
  std::uint64_t reached = 0;  ///< runs that reached the trigger and passed
  std::string missing;        ///< why the trigger was not reached, as text
};

/// Runs `regression` and its variations, and classifies the regression as failing, fixed or stale.
/// REQUIRES: `regression.guards` is set.
RegressionResult replay_regression(const Scenario& regression, const RunFirstSeed& run);

/// Returns true if the result indicates a bug in the protocol. A deviation from the script does not
/// count.
bool has_failed(const RunResult& result);

/// Returns the k-th variation of `regression`; k = 0 is `regression` itself. A variation has
/// another seed, may run at half or double speed, and may have extra clients before and after the
/// active ones. This compensates for edits that change server timeouts or which server a client
/// contacts.
Scenario regression_variation(const Scenario& regression, std::uint64_t k);

}  // namespace ordeal::tools
