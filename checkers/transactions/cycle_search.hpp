#pragma once

#include <cstdint>
#include <vector>

#include "checkers/graphs/shortest_path.hpp"
#include "checkers/transactions/anomaly_log.hpp"

namespace ordeal::checkers {

// This header declares the searches for anomalous cycles in a dependency graph. A `component` is a
// strongly connected component of that graph, with the shortcut edges of `with_shortcut_edges()`.
// Nodes whose original id is at least `txn_count` are auxiliary nodes, not transactions.

/// The budget of the search for read skew (G-single), measured in edges visited.
struct CycleBudget {
  std::uint64_t steps_left = 0;
  bool is_exhausted = false;  ///< ran out before read skew was ruled out
};

/// Logs the classes of cycles in `component`, each with a short example: G0 (write cycle), G1c
/// (circular information flow), G-single (read skew), G-nonadjacent (long fork) and G2
/// (anti-dependency cycle).
///
/// Each class is searched for with dependencies only, then with process order, then with real-time
/// order. A class is logged in the first variant in which it occurs, and in a later variant only if
/// that shortens a long example. A class implied by a stronger anomaly is omitted. Takes one pass
/// per class, except for read skew.
///   T1: read x -> 0, write y=1     T2: read y -> 0, write x=1
/// Each transaction missed the other's write, so T1 -rw-> T2 -rw-> T1 is a G2 cycle.
void classify_cycles(const Subgraph& component, std::uint32_t txn_count, CycleBudget& budget,
                     AnomalyLog& log);

/// Logs a cycle that violates prefix consistency, unless `log` already has such a cycle or a
/// simpler one without anti-dependencies. If `sessions` is true, process order counts. Takes linear
/// time.
///   T1: write x=1   T2: write y=1   T3: read x -> 1, y -> 0   T4: read x -> 0, y -> 1
/// T3 requires T1 to commit before T2, and T4 requires the reverse: a cycle wr rw wr rw.
void find_prefix_violation(const Subgraph& component, std::uint32_t txn_count, bool sessions,
                           AnomalyLog& log);

/// Finds anti-dependencies, including those routed through gate nodes, whose target reaches their
/// source by edges of `kinds`. Tests them in batches of 64 and returns those of the first batch
/// that has any. Returns an empty vector if there are none or the budget runs out. Takes O(edges *
/// anti-dependencies / 64) time.
///   T1: write x=1, write y=1     T2: read x -> 1, read y -> 0
/// T2 misses T1's write of y (rw) but observes its write of x (wr), which is read skew.
std::vector<PathStep> find_read_skews(const Subgraph& component, std::uint32_t txn_count,
                                      EdgeKinds kinds, CycleBudget& budget);

}  // namespace ordeal::checkers
