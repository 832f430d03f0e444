#pragma once

#include <vector>

#include "checkers/options/check_options.hpp"
#include "checkers/transactions/facts.hpp"
#include "checkers/transactions/order_rule.hpp"

namespace ordeal::checkers {

/// Proves by case analysis that a small set of transactions has no order that satisfies `rule`, in
/// a form that a person and the verifier can follow. Reads do not always reveal which of two writes
/// or appends came first. The rule is violated if both version orders lead to a forbidden cycle,
/// directly or after further case splits.
///   c0: write x=1     c1: write x=2     c2: read x -> 1, then 2     c3: read x -> 2, then 1
/// If the write of 1 came first, c3 closes a cycle; if the write of 2 came first, c2 does.
///
/// Returns a proof with no redundant cases, or an empty vector if a valid version order exists or
/// the budget runs out. Each round visits the readers of every pair of writers of a key, and the
/// time is exponential in the number of pairs that remain undetermined. Uses n^2 / 2 bytes for n
/// transactions.
///
/// REQUIRES: `facts` is not ambiguous, and `dependencies` is its dependency graph.
std::vector<CertifiedCase> prove_by_cases(const TransactionFacts& facts,
                                          const Subgraph& dependencies, const OrderRule& rule,
                                          const CheckOptions& options);

}  // namespace ordeal::checkers
