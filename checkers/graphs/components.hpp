#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "checkers/graphs/digraph.hpp"

namespace ordeal::checkers {

/// The strongly connected components of a graph, restricted to the given edge kinds (Tarjan 1972,
/// iterative). Edges between components go from higher to lower component numbers. For example,
/// with a -> b -> a and b -> c, component 0 is {c} and component 1 is {a, b}.
///
/// Takes linear time. Uses 16 bytes per node during construction and 4 afterwards.
struct Components {
  std::vector<std::uint32_t> of;  ///< component number, by node
  std::uint32_t count = 0;

  Components(const Digraph& graph, EdgeKinds kinds);

  /// Returns all nodes by descending component number. This is a topological order if the graph is
  /// acyclic.
  std::vector<NodeId> in_order() const;
};

/// Returns each component with more than one node as a subgraph, ordered by smallest node. A
/// subgraph keeps its internal edges of all kinds, regardless of the kinds used to compute
/// `components`.
std::vector<Subgraph> nontrivial_components(const Digraph& graph, const Components& components);

/// Returns the nontrivial components over edges of all kinds. Empty if the graph is acyclic.
std::vector<Subgraph> cyclic_parts(const Digraph& graph);

/// Returns a topological order over the edges of `kinds` (Kahn 1962), or nullopt if they form a
/// cycle. A node is placed as soon as it becomes ready; otherwise lower-numbered nodes come first.
std::optional<std::vector<NodeId>> topological_order(const Digraph& graph,
                                                     EdgeKinds kinds = kAllEdges);

}  // namespace ordeal::checkers
