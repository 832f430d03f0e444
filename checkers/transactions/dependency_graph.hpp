#pragma once

#include <vector>

#include "checkers/graphs/digraph.hpp"
#include "checkers/transactions/facts.hpp"

namespace ordeal::checkers {

//   T1: write x=1     T2: read x -> 1, write x=2     T3: read x -> 1
//   T1 -wr-> T2, T1 -ww-> T2, T1 -wr-> T3, and T3 -rw-> T2, which replaced what T3 read.
//
// The dependencies that hold in every version order (Adya 1999), with process order and real-time
// order. Node n is transaction n, and is its own original. Auxiliary nodes follow, which keep the
// edges linear. `writes_follow_reads`: a transaction replaces the version of a register that it
// read. Requires: the facts are not ambiguous.
Subgraph dependency_graph(const TransactionFacts& facts, bool writes_follow_reads);

// The version orders that lists show, or that are assumed of registers, as ww edges.
std::vector<Edge> version_edges(const TransactionFacts& facts);

//   c0: T1, T2, ..., T9 one after the other
//   T1 leads to T9 by one step of process order instead of eight.
//
// Adds shortcuts to a part of a dependency graph: whatever is ahead in a process, in real time or
// in one list is one step ahead. Its shortest cycles then take the fewest words to explain.
// Auxiliary nodes form a chain (kChain), which is left by an edge of the kind of the step.
// Requires: the facts have their writes.
Subgraph with_long_steps(const TransactionFacts& facts, const Subgraph& part);

}  // namespace ordeal::checkers
