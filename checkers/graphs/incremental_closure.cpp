#include "checkers/graphs/incremental_closure.hpp"

#include <algorithm>
#include <functional>
#include <queue>
#include <utility>

#include "checkers/graphs/components.hpp"

namespace ordeal::checkers {

IncrementalClosure::IncrementalClosure(const Digraph& graph)
    : width_(graph.size() / 64 + 1), reachable_(width_ * graph.size()), links_(graph.size()) {
  auto order = Components(graph, kAllEdges).in_order();
  std::ranges::reverse(order);
  for (const NodeId node : order) {
    reachable_[node * width_ + node / 64] |= std::uint64_t{1} << (node % 64);
    for (const OutEdge out_edge : graph.from(node)) {
      links_[node].push_back({out_edge, 0});
      join(node, out_edge.to());
    }
  }
}

void IncrementalClosure::join(NodeId from, NodeId to) {
  for (std::size_t i = 0; i < width_; ++i) reachable_[from * width_ + i] |= row(to)[i];
}

void IncrementalClosure::add(NodeId from, OutEdge out_edge, std::uint32_t assumption) {
  if (reaches(from, out_edge.to())) return;
  links_[from].push_back({out_edge, assumption});
  for (NodeId node = 0; node < links_.size(); ++node) {
    if (reaches(node, from)) join(node, out_edge.to());
  }
}

std::vector<IncrementalClosure::Step> IncrementalClosure::find_path(NodeId from, NodeId to,
                                                                    std::uint32_t end) const {
  constexpr std::uint32_t kFar = ~std::uint32_t{0};
  constexpr std::uint32_t kCostOfTaken = 16;
  std::vector<std::uint32_t> costs(links_.size(), kFar);
  std::vector<Step> last(links_.size());  // per node: last step of the best path to it
  using Open = std::pair<std::uint32_t, NodeId>;
  std::priority_queue<Open, std::vector<Open>, std::greater<>> open;
  costs[from] = 0;
  open.emplace(0, from);
  while (!open.empty() && open.top().second != to) {
    const auto [cost, node] = open.top();
    open.pop();
    if (cost > costs[node]) continue;
    for (const Link& link : links_[node]) {
      const NodeId next = link.out_edge.to();
      if (link.assumption >= end || !reaches(next, to)) continue;
      const bool is_free = link.out_edge.kind() == EdgeKind::gate;
      const std::uint32_t there = cost + (link.assumption > 0 ? kCostOfTaken : is_free ? 0 : 1);
      if (there >= costs[next]) continue;
      costs[next] = there;
      last[next] = {{node, next, link.out_edge.kind()}, link.assumption};
      open.emplace(there, next);
    }
  }
  std::vector<Step> steps;
  for (NodeId node = to; node != from; node = last[node].edge.from) steps.push_back(last[node]);
  std::ranges::reverse(steps);
  return steps;
}

}  // namespace ordeal::checkers
