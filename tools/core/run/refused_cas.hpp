#pragma once
// Makes a refused compare-and-set evidence for linearizability. Maelstrom's errors 20 and 22 state
// that the register did not hold the expected value, so they are observations, like reads. Any
// other failure of a cas says nothing about the value.
//
// The checkers have one switch for all failed cas operations (checkers::FailedCas), and their fast
// algorithms require it to be off. A history is therefore checked without the refusals first, and
// then as the copy that with_refusals_as_evidence() returns.
//
// This applies to external programs only. A C++ protocol's refusal is no such promise: ZooKeeper's
// client, for example, refuses a cas after a read that may be stale.

#include <optional>
#include <string_view>

#include "checkers/core/verdict.hpp"
#include "checkers/history/history.hpp"
#include "checkers/options/check_options.hpp"
#include "tools/core/scenario/scenario.hpp"

namespace ordeal::tools {

/// Returns the error to record in the history for `outcome`. It marks a refusal that is evidence.
std::string_view recorded_error(const Scenario& scenario, const protocols::Operation& operation,
                                const protocols::Outcome& outcome);

/// A history in which every failed cas is a refusal, and the options to check it with.
struct RefusalEvidence {
  checkers::History history;
  checkers::CheckOptions options;
};

/// Returns a copy of `history` with the same operation ids, or nullopt if `check` is not
/// `linearizable` or the history has no refusal that is evidence.
std::optional<RefusalEvidence> with_refusals_as_evidence(const Scenario& scenario,
                                                         const Check& check,
                                                         const checkers::History& history);

/// Names the refusal as the cause in `report`, a violation that exists only with the refusals.
void explain_wrong_refusal(checkers::Report& report);

}  // namespace ordeal::tools
