#include "checkers/graphs/components.hpp"

#include <algorithm>

namespace ordeal::checkers {
namespace {

class Tarjan {
 public:
  Tarjan(const Digraph& graph, EdgeKinds kinds, Components& result)
      : graph_(graph), kinds_(kinds), result_(result), low_(graph.size(), 0) {}

  void run() {
    for (NodeId root = 0; root < graph_.size(); ++root) {
      if (low_[root] == 0) visit(root);
    }
  }

 private:
  struct Frame {
    NodeId node;
    std::uint32_t next;  // index of the next outgoing edge
    std::uint32_t index;
  };
  static constexpr std::uint32_t kDone = kNoNode;  // low_ of a node in a finished component

  void visit(NodeId root) {
    enter(root);
    while (!frames_.empty()) {
      Frame& frame = frames_.back();
      const auto arrows = graph_.from(frame.node);
      if (frame.next == arrows.size()) {
        leave();
        continue;
      }
      const OutEdge out_edge = arrows[frame.next++];
      if (!out_edge.is_in(kinds_)) continue;
      if (low_[out_edge.to()] == 0) {
        enter(out_edge.to());
      } else if (low_[out_edge.to()] != kDone) {
        low_[frame.node] = std::min(low_[frame.node], low_[out_edge.to()]);
      }
    }
  }

  void enter(NodeId node) {
    low_[node] = ++index_;
    frames_.push_back({node, 0, index_});
    stack_.push_back(node);
  }

  void leave() {
    const Frame frame = frames_.back();
    frames_.pop_back();
    const std::uint32_t low = low_[frame.node];
    if (low == frame.index) {
      NodeId node = kNoNode;
      do {
        node = stack_.back();
        stack_.pop_back();
        low_[node] = kDone;
        result_.of[node] = result_.count;
      } while (node != frame.node);
      ++result_.count;
    }
    if (!frames_.empty() && low < low_[frames_.back().node]) low_[frames_.back().node] = low;
  }

  const Digraph& graph_;
  EdgeKinds kinds_;
  Components& result_;
  std::vector<std::uint32_t> low_;  // 0: not yet visited
  std::vector<Frame> frames_;
  std::vector<NodeId> stack_;
  std::uint32_t index_ = 0;
};

}  // namespace

Components::Components(const Digraph& graph, EdgeKinds kinds) : of(graph.size(), 0) {
  Tarjan(graph, kinds, *this).run();
}

std::vector<NodeId> Components::in_order() const {
  const FlatRows<NodeId> members(count, [&](const auto& add) {
    for (NodeId node = 0; node < of.size(); ++node) add(count - 1 - of[node], node);
  });
  return {members.all().begin(), members.all().end()};
}

std::vector<Subgraph> nontrivial_components(const Digraph& graph, const Components& components) {
  std::vector<std::uint32_t> sizes(components.count, 0);
  for (const std::uint32_t component : components.of) ++sizes[component];
  std::vector<std::uint32_t> part_of(components.count, kNoNode);
  std::vector<Subgraph> parts;
  std::vector<NodeId> renumbered(graph.size(), kNoNode);
  for (NodeId node = 0; node < graph.size(); ++node) {
    const std::uint32_t component = components.of[node];
    if (sizes[component] < 2) continue;
    if (part_of[component] == kNoNode) {
      part_of[component] = static_cast<std::uint32_t>(parts.size());
      parts.emplace_back();
    }
    std::vector<NodeId>& members = parts[part_of[component]].original;
    renumbered[node] = static_cast<NodeId>(members.size());
    members.push_back(node);
  }
  for (Subgraph& part : parts) {
    std::vector<Edge> edges;
    for (const NodeId node : part.original) {
      for (const OutEdge out_edge : graph.from(node)) {
        if (components.of[out_edge.to()] != components.of[node]) continue;
        edges.push_back({renumbered[node], OutEdge(renumbered[out_edge.to()], out_edge.kind())});
      }
    }
    part.graph = Digraph(static_cast<std::uint32_t>(part.original.size()), edges);
  }
  return parts;
}

std::vector<Subgraph> cyclic_parts(const Digraph& graph) {
  const Components components(graph, kAllEdges);
  if (components.count == graph.size()) return {};
  return nontrivial_components(graph, components);
}

std::optional<std::vector<NodeId>> topological_order(const Digraph& graph, EdgeKinds kinds) {
  std::vector<std::uint32_t> waits_for(graph.size(), 0);
  for (NodeId node = 0; node < graph.size(); ++node) {
    for (const OutEdge out_edge : graph.from(node))
      waits_for[out_edge.to()] += out_edge.is_in(kinds);
  }
  std::vector<NodeId> ready;
  for (NodeId node = graph.size(); node-- > 0;) {
    if (waits_for[node] == 0) ready.push_back(node);
  }
  std::vector<NodeId> order;
  while (!ready.empty()) {
    order.push_back(ready.back());
    ready.pop_back();
    for (const OutEdge out_edge : graph.from(order.back())) {
      if (out_edge.is_in(kinds) && --waits_for[out_edge.to()] == 0) ready.push_back(out_edge.to());
    }
  }
  if (order.size() < graph.size()) return std::nullopt;
  return order;
}

}  // namespace ordeal::checkers
