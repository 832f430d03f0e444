#pragma once
// Declares the replay of a regression. The module analysis/shrink defines it; see regression.hpp
// there for the method.

#include <cstdint>
#include <vector>

#include "tools/core/run/run.hpp"

namespace ordeal::tools {

struct ReplayOptions {
  int jobs = 1;  ///< does not affect the result
  /// The `--set` options outside `guards`. They may have fixed the bug without changing a program.
  std::vector<std::string> sets = {};
};

/// The result of replaying a regression.
struct RegressionResult {
  RegressionStatus regression_status = RegressionStatus::stale;
  Scenario scenario;                  ///< the run that failed, or else the stored scenario
  bool is_variation = false;          ///< the search has found that run
  bool can_refresh = false;           ///< and it has the guarded failure
  bool can_adopt = false;             ///< the outcome depends on edits that the file does not have
  std::vector<CheckResult> evidence;  ///< of all runs, unless one has failed
  std::vector<protocols::Warning> warnings;
  std::uint64_t longer_budget = 0;  ///< if not reproduced: a `guards.budget` worth trying
};

/// Runs `regression`, and searches for its failure if that run passes.
/// REQUIRES: `regression.guards` is set.
RegressionResult replay_regression(const Scenario& regression, const ReplayOptions& options);

}  // namespace ordeal::tools
