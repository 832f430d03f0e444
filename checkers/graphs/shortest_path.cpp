#include "checkers/graphs/shortest_path.hpp"

#include <algorithm>
#include <deque>

#include "checkers/graphs/components.hpp"

namespace ordeal::checkers {
namespace {

constexpr std::size_t kEdgesOnCyclesMax = 16;
constexpr std::size_t kEdgeVisitsMax = 4'000'000;  // total for one shortest_cycle() call

// Picks the kind to report among parallel edges: the first in EdgeKind order, except that
// anti-dependencies come last.
EdgeKind kind_between(const Digraph& graph, NodeId from, NodeId to, EdgeKinds kinds) {
  EdgeKind best = EdgeKind::rw;
  for (const OutEdge out_edge : graph.from(from)) {
    if (out_edge.to() != to || !out_edge.is_in(kinds) || out_edge.kind() == EdgeKind::rw) continue;
    if (best == EdgeKind::rw || out_edge.kind() < best) best = out_edge.kind();
  }
  return best;
}

}  // namespace

std::vector<PathStep> shortest_path(const Digraph& graph, NodeId start, NodeId end,
                                    const PathOptions& rules) {
  const EdgeKinds zero_cost_kinds =
      rules.zero_cost_kinds | bit(EdgeKind::gate) | bit(EdgeKind::chain);
  // `start` is not given a distance, so that a cycle can return to it.
  std::vector<std::uint32_t> distance(graph.size(), kNoNode);
  std::vector<NodeId> came_from(graph.size(), kNoNode);
  std::deque<NodeId> queue;
  const auto expand = [&](NodeId node, std::uint32_t so_far) {
    for (const OutEdge out_edge : graph.from(node)) {
      const std::uint32_t there = so_far + (out_edge.is_in(zero_cost_kinds) ? 0 : 1);
      if (!out_edge.is_in(rules.kinds) || there >= distance[out_edge.to()]) continue;
      distance[out_edge.to()] = there;
      came_from[out_edge.to()] = node;
      out_edge.is_in(zero_cost_kinds) ? queue.push_front(out_edge.to())
                                      : queue.push_back(out_edge.to());
    }
  };
  for (expand(start, 0); !queue.empty() && queue.front() != end;) {
    const NodeId node = queue.front();
    queue.pop_front();
    expand(node, distance[node]);
  }
  std::vector<PathStep> steps;
  if (queue.empty()) return steps;
  for (NodeId node = end; steps.empty() || node != start; node = came_from[node]) {
    steps.push_back(
        {came_from[node], node, kind_between(graph, came_from[node], node, rules.kinds)});
  }
  std::ranges::reverse(steps);
  return steps;
}

std::vector<PathStep> edges_on_cycles(const Digraph& graph, EdgeKinds kinds,
                                      EdgeKinds target_kinds) {
  const Components components(graph, kinds);
  std::vector<PathStep> edges;
  for (NodeId from = 0; from < graph.size() && edges.size() < kEdgesOnCyclesMax; ++from) {
    for (const OutEdge out_edge : graph.from(from)) {
      const bool is_on_cycle = components.of[from] == components.of[out_edge.to()];
      if (is_on_cycle && out_edge.is_in(kinds & target_kinds)) {
        edges.push_back({from, out_edge.to(), out_edge.kind()});
      }
    }
  }
  return edges;
}

std::vector<PathStep> shortest_cycle(const Digraph& graph, std::span<const PathStep> first_steps,
                                     const PathOptions& rules) {
  const std::size_t affordable = kEdgeVisitsMax / (graph.edge_count() + 1) + 1;
  std::vector<PathStep> best;
  for (const PathStep& first : first_steps.first(std::min(affordable, first_steps.size()))) {
    const auto back = shortest_path(graph, first.to, first.from, rules);
    if (back.empty() || (!best.empty() && back.size() + 1 >= best.size())) continue;
    best.assign(1, first);
    best.insert(best.end(), back.begin(), back.end());
  }
  return best;
}

std::vector<DependencyStep> to_dependency_steps(std::vector<PathStep> cycle,
                                                std::span<const NodeId> original,
                                                std::uint32_t operation_count) {
  const auto is_operation = [&](NodeId node) { return original[node] < operation_count; };
  std::rotate(cycle.begin(), std::ranges::find_if(cycle, is_operation, &PathStep::from),
              cycle.end());
  std::vector<DependencyStep> steps;
  OperationId from = 0;
  for (const PathStep& step : cycle) {
    if (is_operation(step.from)) from = original[step.from];
    // The gate edge between the two nodes of one operation is not a dependency step.
    if (!is_operation(step.to) || step.kind == EdgeKind::gate) continue;
    const auto kind = static_cast<Dependency>(step.kind);
    const bool is_order = kind == Dependency::process || kind == Dependency::realtime;
    if (is_order && !steps.empty() && steps.back().kind == kind) {
      steps.back().to = original[step.to];
    } else {
      steps.push_back({from, original[step.to], kind});
    }
  }
  return steps;
}

}  // namespace ordeal::checkers
