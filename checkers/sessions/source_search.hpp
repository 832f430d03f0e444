#pragma once

#include <optional>
#include <vector>

#include "checkers/exhaustion.hpp"
#include "checkers/sessions/deciders.hpp"

namespace ordeal::checkers {

struct SourceOutcome {
  BudgetKind exhausted = BudgetKind::kNothing;  // anything else: undecided
  // The answer for the sources that were found or, if there are none, for the most plausible ones.
  SessionAnswer answer = {};
  // If there are none: operations that are wrong whatever their reads observed, with all possible
  // sources of these. Ascending.
  std::vector<OperationId> core = {};
  std::uint64_t steps = 0;  // taken, if there was a choice
};

//   c0: write x=1, write x=2     c1: write x=1     c2: read x -> 2, read x -> 1
//   If c2 read the 1 of c0, it read what it knew to be overwritten. So it read the 1 of c1.
//
// Searches for sources under which the members satisfy the model, the most plausible first. Each
// violation is a clause for OrderSolver: its reads cannot all have these sources.
SourceOutcome search_sources(const SessionSources& sources, std::vector<SessionMember> members,
                             const SessionQuestion& question);

// Explains a few members that are wrong whatever their reads observed: a case for each possible
// source of a read, with the violation that follows. Nullopt if some case has no violation, or the
// steps ran out.
std::optional<Occurrence> tell_source_cases(const SessionSources& sources,
                                            std::vector<SessionMember> members,
                                            const SessionQuestion& question);

}  // namespace ordeal::checkers
