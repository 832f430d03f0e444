#pragma once
// Runs the series of searches that decides a regression. See regression.hpp for the method.

#include <optional>
#include <string>

#include "tools/analysis/shrink/regression.hpp"
#include "tools/core/sweep/regression_replay.hpp"

namespace ordeal::tools {

/// A run that fails a regression.
struct FailingRun {
  enum class Origin : std::uint8_t { saved, similar, original };
  Scenario scenario;
  Origin origin = Origin::saved;
  bool is_guarded = false;  ///< False if it has only another failure.
};

/// The result of search_for_bug().
struct RegressionEvidence {
  std::optional<FailingRun> failure;
  /// The condition outside the FaultModel under which a run has failed, if no run within it did.
  /// `failure` is then set only if the search was too short.
  std::optional<std::string> harsher;
  std::optional<std::string> doubt;  ///< Why no number of passing seeds shows a fix.
  SearchTally near;                  ///< Around the saved run.
  SearchTally wide;                  ///< In the original scenario, or in its stand-in.
};

/// Searches for a failure of `regression`, unless the result `saved` of its saved run has one. With
/// `may_withdraw`, a failure outside the FaultModel counts only if a long search within it does not
/// pass. REQUIRES: `regression.guards` is set.
RegressionEvidence search_for_bug(const Scenario& regression, const RunResult& saved,
                                  const ReplayOptions& options, bool may_withdraw);

/// Returns the number of runs that must pass around the saved run.
std::uint64_t near_runs_needed(const Scenario& regression);

}  // namespace ordeal::tools
