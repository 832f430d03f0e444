#pragma once

#include <cstdint>
#include <span>
#include <vector>

#include "checkers/core/verdict.hpp"
#include "checkers/graphs/digraph.hpp"

namespace ordeal::checkers {

// Shortest paths and cycles in a dependency graph, which give the shortest explanation of an
// anomaly. Besides one node per operation, the graph has auxiliary nodes that keep the number of
// edges linear (see order_edges.hpp); to_dependency_steps() removes them from a result.

/// An edge of a path, using the node numbers of the searched graph.
struct PathStep {
  NodeId from = 0;
  NodeId to = 0;
  EdgeKind kind = EdgeKind::ww;
};

/// Specifies which edges a path may use and what they cost.
struct PathOptions {
  EdgeKinds kinds = kAllEdges;  ///< the edge kinds that a path may use
  /// Edge kinds with zero cost. Edges into auxiliary nodes always have zero cost.
  EdgeKinds zero_cost_kinds = bit(EdgeKind::process) | bit(EdgeKind::realtime);
};

/// Returns a shortest path from `start` to `end` over the edges that `rules` allows, or an empty
/// path if there is none. If start == end, the path is a cycle. Takes linear time. For example,
/// given a -ww-> b -rw-> c and a -wr-> c, the path from a to c is the wr edge.
std::vector<PathStep> shortest_path(const Digraph& graph, NodeId start, NodeId end,
                                    const PathOptions& rules);

/// Considers the cycles that use only edges of `kinds`, and returns a sample of their edges of
/// `target_kinds`. The result is empty only if no such cycle has one. Takes linear time.
std::vector<PathStep> edges_on_cycles(const Digraph& graph, EdgeKinds kinds,
                                      EdgeKinds target_kinds);

/// Returns the shortest cycle that starts with one of `first_steps`, which need not be edges of the
/// graph, or an empty path if none is found. In a large graph only a prefix of `first_steps` is
/// tried, to keep the time linear.
std::vector<PathStep> shortest_cycle(const Digraph& graph, std::span<const PathStep> first_steps,
                                     const PathOptions& rules);

/// Converts a cycle in a subgraph to dependency steps between operations. `original` maps the
/// subgraph's nodes to those of the full graph, in which nodes from `operation_count` on are
/// auxiliary. A path through auxiliary nodes becomes one step with the kind of its last edge.
/// Consecutive process steps are merged, as are consecutive real-time steps.
std::vector<DependencyStep> to_dependency_steps(std::vector<PathStep> cycle,
                                                std::span<const NodeId> original,
                                                std::uint32_t operation_count);

}  // namespace ordeal::checkers
