#pragma once
// Declares the three ways in which `sim run` executes a scenario: a single seed in detail, a sweep
// over many seeds, and the replay of a regression.

#include "tools/core/session/run_session.hpp"
#include "tools/core/sweep/regression_replay.hpp"

namespace ordeal::tools {

/// Runs one seed and reports it in detail. If `replay` is not null, this is the run that determines
/// that regression's status.
void run_one_seed(RunSession& session, const ValidatedScenario& validated, std::uint64_t seed,
                  const RegressionResult* replay = nullptr);

/// Runs a sweep over `seeds`, then prints a summary and the report of the first failure.
void run_all_seeds(RunSession& session, const ValidatedScenario& validated,
                   const SeedChoice& seeds);

/// Replays a regression scenario and reports whether it still fails, is fixed, or is stale.
void run_regression(RunSession& session, const ValidatedScenario& validated);

}  // namespace ordeal::tools
