#pragma once
// Shrinks a run that violates a property or crashes to a minimal counterexample that fails in the
// same way.

#include "tools/analysis/shrink/candidate_runner.hpp"

namespace ordeal::tools {

struct ShrinkOptions {
  CandidateRunner::Limits limits;
  /// An earlier counterexample for the same failure. The result is no larger than this.
  std::optional<Scenario> known;
  /// Called with each new smallest counterexample, so that it can be saved even if the process is
  /// killed. None of them is marked as minimal, or has more operations than the run or `known`.
  std::function<void(const ShrinkResult&)> on_smaller;
  CandidateRunner::OnProgress on_progress = {};
  /// Makes a long search yield a result early: it first removes the unnecessary faults of the
  /// original run, and reserves half of its budget for that run.
  bool starts_with_original = false;
  bool compares_variant = true;  ///< see FailureCause
};

/// Searches small scenarios for a failure with the same cause (see FailureCause), removes
/// unnecessary parts and rounds the remaining times. The counterexample of a safety violation has
/// no randomness if possible; any other keeps a seed. After an interrupt or at the end of the
/// budget, returns the best result so far, or nullopt if there is none.
/// A run with node groups is shrunk by shrink_server_run() instead.
/// REQUIRES: `failure` is the record of `run`, and is_shrinkable(failure).
std::optional<ShrinkResult> shrink(const Scenario& run, const protocols::ProtocolSpec& spec,
                                   const RunRecord& failure, const ShrinkOptions& options);

}  // namespace ordeal::tools
