#pragma once

#include <cstdint>
#include <span>
#include <vector>

#include "checkers/core/verdict.hpp"
#include "checkers/graphs/digraph.hpp"

namespace ordeal::checkers {

// An edge of a path, using the node numbers of the searched graph.
struct PathStep {
  NodeId from = 0;
  NodeId to = 0;
  EdgeKind kind = EdgeKind::kWw;
};

// Specifies which edges a path may use and what they cost.
struct PathRules {
  EdgeKinds kinds = kAllEdges;
  // Edge kinds with zero cost. Edges into auxiliary nodes always have zero cost.
  EdgeKinds free = bit(EdgeKind::kProcess) | bit(EdgeKind::kRealtime);
};

// Returns a shortest path from `start` to `end` over the edges that `rules` allows, or an empty
// path if there is none. If start == end, the path is a cycle. Takes linear time. For example,
// given a -ww-> b -rw-> c and a -wr-> c, the path from a to c is the wr edge.
std::vector<PathStep> shortest_path(const Digraph& graph, NodeId start, NodeId end,
                                    const PathRules& rules);

// Returns a sample of the edges of kinds `wanted` that lie on a cycle of edges of `kinds`. Empty
// only if there is no such cycle. Takes linear time.
std::vector<PathStep> edges_on_cycles(const Digraph& graph, EdgeKinds kinds, EdgeKinds wanted);

// Returns the shortest cycle that starts with one of `first_steps`, which need not be edges of the
// graph, or an empty path if none is found. In a large graph only a prefix of `first_steps` is
// tried, to keep the time linear.
std::vector<PathStep> shortest_cycle(const Digraph& graph, std::span<const PathStep> first_steps,
                                     const PathRules& rules);

// Converts a cycle to dependency steps between operations. Nodes whose original number is at least
// `operation_count` are auxiliary, and a path through them becomes one step with the kind of its
// last edge. Consecutive process steps are merged, as are consecutive real-time steps.
std::vector<DependencyStep> steps_between_operations(std::vector<PathStep> cycle,
                                                     std::span<const NodeId> original,
                                                     std::uint32_t operation_count);

}  // namespace ordeal::checkers
