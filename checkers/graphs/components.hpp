#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "checkers/graphs/digraph.hpp"

namespace ordeal::checkers {

// Strongly connected components over edges of some kinds (Tarjan 1972, without recursion). Edges
// between components lead from higher to lower numbers.
//   a -> b -> a, b -> c: component 0 is {c}, component 1 is {a, b}.
// Time: linear. Memory: 16 bytes per node while it runs, 4 after.
struct Components {
  std::vector<std::uint32_t> of;  // component number, by node
  std::uint32_t count = 0;

  Components(const Digraph& graph, EdgeKinds kinds);

  // All nodes, highest component first: a topological order if there is no cycle.
  std::vector<NodeId> in_order() const;
};

// Returns each component of several nodes as a graph, ordered by smallest node. Keeps the edges of
// all kinds inside a component, whatever kinds it was found by.
std::vector<Subgraph> nontrivial_components(const Digraph& graph, const Components& components);

// The same for components over edges of all kinds; empty if the graph is acyclic.
std::vector<Subgraph> cyclic_parts(const Digraph& graph);

// Sorts the nodes so that every edge of these kinds leads forward (Kahn 1962). A node comes as soon
// as it can, otherwise the smaller number first. Returns nothing if the edges form a cycle.
std::optional<std::vector<NodeId>> topological_order(const Digraph& graph,
                                                     EdgeKinds kinds = kAllEdges);

}  // namespace ordeal::checkers
