#pragma once

#include <functional>
#include <span>
#include <vector>

#include "checkers/graphs/digraph.hpp"
#include "checkers/transactions/facts.hpp"

namespace ordeal::checkers {

// This header declares the checks for the levels that allow stale reads. These levels require only
// that a reader misses no write of a transaction on which it depends (a "known" writer). They
// differ in which dependencies count (Biswas and Enea 2019, "On the complexity of checking
// transactional consistency"):
//   dependency                                               anomaly if a write is missed
//   an earlier read in the same transaction                  non-monotonic-read
//   any read in the same transaction, or process order       fractured-read
//   any path of wr dependencies and process order            causality-violation
// For n operations and k processes, the first two take O(n^1.5) time and the third O(nk) (Møldrup
// and Pavlogiannis 2025, "AWDIT").

/// Calls `visit` for each read of a key that the same process wrote in an earlier transaction,
/// passing the latest such writer. Visits one process at a time.
/// REQUIRES: `facts.writes` is filled in.
void each_read_after_own_process(const TransactionFacts& facts,
                                 const std::function<void(const ExternalRead&, TxnId)>& visit);

/// Logs the three anomalies above for a list-append history. A reader depends on the writers of all
/// elements that it read. The offending reads always lie on cycles, so only the cyclic `components`
/// of the dependency graph are examined.
///   T1: append 1 to x and to y     T2: read x -> [1], read y -> []
/// T2 observed T1's append to x but missed its append to y, which is a fractured read.
///
/// REQUIRES: `components` come from `with_shortcut_edges()`, and `facts.writes` is filled in.
void find_missed_appends(const TransactionFacts& facts, std::span<const Subgraph> components,
                         AnomalyLog& log);

/// Logs the three anomalies above for a register history. An anomaly exists if the ww dependencies
/// forced by reads form a cycle with the wr dependencies and, if `sessions` is true, process order.
///   T1: write x=1, write y=1     T2: write x=2     T3: read y -> 1, read x -> 2
/// T3 depends on T1 but observed T2's version of x, so T1 wrote x before T2.
///
/// Returns a commit order for the strongest of these levels that holds. If none holds, the order
/// respects only the wr dependencies and any process order; it is empty if these form a cycle.
std::vector<TxnId> force_version_orders(const TransactionFacts& facts, const Subgraph& dependencies,
                                        bool sessions, AnomalyLog& log);

}  // namespace ordeal::checkers
