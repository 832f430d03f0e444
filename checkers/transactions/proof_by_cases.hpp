#pragma once

#include <vector>

#include "checkers/check_options.hpp"
#include "checkers/transactions/facts.hpp"
#include "checkers/transactions/moments.hpp"

namespace ordeal::checkers {

//   c0: write x=1     c1: write x=2     c2: read x -> 1, then 2     c3: read x -> 2, then 1
//   If the write of 1 came first, c3 closes a cycle; if the write of 2 did, c2 does.
//
// Turns "these few transactions have no order" into a proof that a person and the verifier can
// follow. Reads need not show which of two writes or appends came first; the rule is violated if
// both orders close a forbidden cycle, at once or after further cases.
//
// Returns a proof that needs each of its cases; empty if the versions can be ordered, or the budget
// ran out. Requires: the facts are not ambiguous, and `dependencies` is their graph. Time: each
// round visits the readers of every two writers of a key; exponential in the pairs that stay open.
// Memory: half a byte for each two transactions.
std::vector<CertifiedCase> prove_by_cases(const TransactionFacts& facts,
                                          const Subgraph& dependencies, const OrderRule& rule,
                                          const CheckOptions& options);

}  // namespace ordeal::checkers
