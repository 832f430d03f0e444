#pragma once

#include <cstdint>
#include <vector>

#include "checkers/graphs/shortest_path.hpp"
#include "checkers/transactions/finding.hpp"

namespace ordeal::checkers {

// In this file a component is a strongly connected part of a dependency graph, with long steps. Its
// nodes whose original number is `txn_count` or more are no transactions.

// The budget of the search for read skew, in edges visited.
struct CycleBudget {
  std::uint64_t steps_left = 0;
  bool is_exhausted = false;  // before read skew was ruled out
};

//   T1: read x -> 0, write y=1     T2: read y -> 0, write x=1
//   Each missed the other's write: T1 -rw-> T2 -rw-> T1 is an anti-dependency cycle (G2).
//
// Logs the classes of cycles in a component, each with a short example: write cycle, circular
// information flow, read skew, long fork, anti-dependency cycle. Each is looked for with
// dependencies alone, then with process order, then with real-time order. It is logged in the first
// variant that has it, and in a later one only if that makes a long example shorter. A class that a
// stronger one implies is omitted. Time: one pass a class, but for read skew.
void classify_cycles(const Subgraph& component, std::uint32_t txn_count, CycleBudget& budget,
                     FindingLog& log);

//   T1: write x=1   T2: write y=1   T3: read x -> 1, y -> 0   T4: read x -> 0, y -> 1
//   T3 requires T1 to commit before T2, and T4 the reverse: a cycle wr rw wr rw.
//
// Logs a cycle that refutes prefix consistency, unless the log has one, or a cycle without
// anti-dependencies, which is plainer. `sessions`: process order binds. Time: linear.
void find_prefix_violation(const Subgraph& component, std::uint32_t txn_count, bool sessions,
                           FindingLog& log);

//   T1: write x=1, write y=1     T2: read x -> 1, read y -> 0
//   T2 misses T1's write of y (rw) and depends on T1 by x (wr): read skew.
//
// Finds anti-dependencies, also through gates, whose target leads back to their source by edges of
// `kinds`. Tries 64 at a time, and returns those of the first batch that has any. Time: edges times
// anti-dependencies / 64, within the budget.
std::vector<PathStep> find_read_skews(const Subgraph& component, std::uint32_t txn_count,
                                      EdgeKinds kinds, CycleBudget& budget);

}  // namespace ordeal::checkers
