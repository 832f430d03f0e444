#pragma once

#include <functional>
#include <span>
#include <vector>

#include "checkers/graphs/digraph.hpp"
#include "checkers/transactions/facts.hpp"

namespace ordeal::checkers {

// The levels that allow stale reads ask only that a reader misses no write of a transaction on
// which it depends. They differ in how it comes to depend on one (Biswas and Enea 2019, "On the
// complexity of checking transactional consistency"):
//   by an earlier read of the same transaction                     else non-monotonic-read
//   by any read of it, or by coming later in the same process      else fractured-read
//   by a chain of reads and process order                          else causality-violation
// Time (n operations, k processes): n^1.5 for the first two, n k for the third (Møldrup and
// Pavlogiannis 2025, "AWDIT").

// Visits each read of a key that its process wrote in an earlier transaction, with the latest such
// writer; one process after the other. Requires: the facts have their writes.
void each_read_after_own_process(const TransactionFacts& facts,
                                 const std::function<void(const ExternalRead&, TxnId)>& visit);

//   T1: append 1 to x and to y     T2: read x -> [1], read y -> []
//   T2 observed T1's append to x and missed the one to y: a fractured read.
//
// Logs the three anomalies of lists. A reader depends on the writers of all elements of its list.
// Such reads lie on cycles, so only the components of the dependency graph are looked at. Requires:
// these have long steps, and the facts have their writes.
void find_missed_appends(const TransactionFacts& facts, std::span<const Subgraph> components,
                         FindingLog& log);

//   T1: write x=1, write y=1     T2: write x=2     T3: read y -> 1, read x -> 2
//   T3 depends on T1 and observed T2's x, so T1 wrote x before T2.
//
// Logs the three anomalies of registers: the version orders that such reads force form a cycle with
// reads and, with `sessions`, process order. Returns an order of commits for the strongest level
// that holds. If none does, the order only follows the reads; it is empty if these form a cycle.
std::vector<TxnId> force_version_orders(const TransactionFacts& facts, const Subgraph& dependencies,
                                        bool sessions, FindingLog& log);

}  // namespace ordeal::checkers
