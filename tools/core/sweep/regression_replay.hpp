#pragma once
// Declares the replay of a regression. The module analysis/shrink defines it; see regression.hpp
// there for the method.

#include <cstdint>
#include <functional>
#include <string>

#include "tools/core/run/run.hpp"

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

}  // namespace ordeal::tools
