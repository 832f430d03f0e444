#pragma once

#include <vector>

#include "checkers/graphs/digraph.hpp"
#include "checkers/transactions/facts.hpp"

namespace ordeal::checkers {

/// Returns the graph of the ww, wr and rw dependencies that hold in every possible version order
/// (Adya 1999), plus process order and real-time order.
///
/// Node n is transaction n, and `original` is the identity. Auxiliary nodes follow the transactions
/// and keep the number of edges linear. If `writes_follow_reads` is true, a transaction's write to
/// a register follows the version that it read.
///   T1: write x=1     T2: read x -> 1, write x=2     T3: read x -> 1
/// This gives T1 -wr-> T2, T1 -ww-> T2, T1 -wr-> T3 and, since T2 overwrote the version that T3
/// read, T3 -rw-> T2.
///
/// REQUIRES: `facts` is not ambiguous.
Subgraph dependency_graph(const TransactionFacts& facts, bool writes_follow_reads);

/// Returns, as ww edges, the version orders observed in lists or assumed for registers.
std::vector<Edge> version_edges(const TransactionFacts& facts);

/// Returns `part` of a dependency graph with shortcut edges, so that any later transaction in the
/// same process, in real time or in the same list is a single step away. Shortest cycles then have
/// the shortest explanations. For example, if one process runs T1 to T9, T1 reaches T9 in one
/// process-order step instead of eight.
///
/// A shortcut is a path of `chain` edges through auxiliary nodes, ending in an edge that has the
/// kind of the step.
///
/// REQUIRES: `facts.writes` is filled in (see `gather_writes()`).
Subgraph with_shortcut_edges(const TransactionFacts& facts, const Subgraph& part);

}  // namespace ordeal::checkers
