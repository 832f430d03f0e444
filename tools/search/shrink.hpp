#pragma once
// Shrinks a run that violates a property or crashes to a minimal counterexample that fails in the
// same way.

#include "tools/search/candidate_runner.hpp"

namespace ordeal::tools {

/// A counterexample found by shrink(), and the cost of the search.
struct ShrinkResult {
  Scenario scenario;  ///< has no randomness, unless it has node groups
  RunRecord record;   ///< the result of running `scenario`
  /// True if removing any single fault, step or override was tried and eliminates the violation.
  bool is_minimal = false;
  std::uint64_t runs = 0;  ///< runs needed to find it
  std::uint64_t events = 0;
};

struct ShrinkOptions {
  CandidateRunner::Limits limits;
  /// An earlier counterexample for the same failure. The result is no larger than this.
  std::optional<Scenario> known;
  /// Called with each new smallest counterexample, so that it can be saved even if the search is
  /// interrupted.
  std::function<void(const ShrinkResult&)> on_smaller;
};

/// Searches small scenarios for the same failure, converts the smallest to a scenario without
/// randomness, removes unnecessary parts and rounds the remaining times. Returns nullopt if no such
/// scenario reproduced the violation within the limits. An availability violation counts only if it
/// depends on faults (see CandidateRunner::first()).
/// A run with node groups is shrunk by shrink_server_run() instead.
/// REQUIRES: `failure` is the record of `run`, and is_shrinkable(failure).
std::optional<ShrinkResult> shrink(const Scenario& run, const protocols::ProtocolSpec& spec,
                                   const RunRecord& failure, const ShrinkOptions& options);

}  // namespace ordeal::tools
