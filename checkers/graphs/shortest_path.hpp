#pragma once

#include <cstdint>
#include <span>
#include <vector>

#include "checkers/graphs/digraph.hpp"
#include "checkers/verdict.hpp"

namespace ordeal::checkers {

// An edge of a path, in the numbers of the searched graph.
struct PathStep {
  NodeId from = 0;
  NodeId to = 0;
  EdgeKind kind = EdgeKind::kWw;
};

struct PathRules {
  EdgeKinds kinds = kAllEdges;
  // Edges that cost nothing, besides those to auxiliary nodes.
  EdgeKinds free = bit(EdgeKind::kProcess) | bit(EdgeKind::kRealtime);
};

// Returns a shortest path over the edges that the rules allow, or an empty one.
//   a -ww-> b -rw-> c and a -wr-> c: the path from a to c is the wr edge.
// If start == end, the path is a cycle. Time: linear.
std::vector<PathStep> shortest_path(const Digraph& graph, NodeId start, NodeId end,
                                    const PathRules& rules);

// Returns a few edges of the kinds `wanted` that lie on cycles over edges of `kinds`. There is no
// such cycle if the result is empty. Time: linear.
std::vector<PathStep> edges_on_cycles(const Digraph& graph, EdgeKinds kinds, EdgeKinds wanted);

// Returns the shortest cycle that begins with one of these steps, which need not be edges of the
// graph; or an empty one. In a large graph it tries only the first steps, so the time is linear.
std::vector<PathStep> shortest_cycle(const Digraph& graph, std::span<const PathStep> first_steps,
                                     const PathRules& rules);

// Turns a cycle into steps between operations. Nodes whose original number is `operation_count` or
// more are auxiliary: a path through them is one step, of the kind of its last edge. Consecutive
// process steps are merged, and so are consecutive real-time steps.
std::vector<DependencyStep> steps_between_operations(std::vector<PathStep> cycle,
                                                     std::span<const NodeId> original,
                                                     std::uint32_t operation_count);

}  // namespace ordeal::checkers
