#pragma once

#include <optional>
#include <vector>

#include "checkers/options/exhaustion.hpp"
#include "checkers/sessions/deciders.hpp"

namespace ordeal::checkers {

/// The result of a search for an assignment of sources to reads.
struct SourceOutcome {
  BudgetKind exhausted = BudgetKind::not_exhausted;  ///< any other value means undecided
  /// The result for the satisfying assignment or, if none exists, for the most plausible
  /// assignment.
  SessionResult decision = {};
  /// If no assignment satisfies the model: a sorted set of operations that violates it under every
  /// assignment, including all possible sources of its reads.
  std::vector<OperationId> core = {};
  std::uint64_t steps = 0;  ///< steps used; 0 if there was no choice of sources
};

/// Searches for an assignment of sources to reads under which `members` satisfies the model, trying
/// the most plausible sources first. Each violation adds a clause to an `OrderSolver`: the reads
/// involved cannot all keep their current sources.
///   c0: write x=1, write x=2     c1: write x=1     c2: read x -> 2, read x -> 1
/// If c2 read c0's 1, it read a value that it knew to be overwritten. So it must have read c1's 1.
SourceOutcome search_sources(const SessionSources& sources, std::vector<SessionMember> members,
                             const SessionQuery& query);

/// Explains a small set of `members` that violates the model under every assignment of sources. The
/// explanation is a case analysis: one case per possible source of a read, each with the resulting
/// violation. Returns nullopt if some case has no violation or the step budget runs out.
std::optional<Occurrence> explain_source_cases(const SessionSources& sources,
                                               std::vector<SessionMember> members,
                                               const SessionQuery& query);

}  // namespace ordeal::checkers
