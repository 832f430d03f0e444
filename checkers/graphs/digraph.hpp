#pragma once

#include <cstdint>
#include <limits>
#include <span>
#include <vector>

#include "checkers/graphs/flat_rows.hpp"

namespace ordeal::checkers {

inline constexpr std::uint32_t kNoNode = std::numeric_limits<std::uint32_t>::max();

// Why one transaction, the source of an edge, comes before another, its target.
enum class EdgeKind : std::uint8_t {
  kWw,        // the source wrote the version that the target replaced
  kWr,        // the source wrote the version that the target read
  kRw,        // anti-dependency: the source read the version that the target replaced
  kProcess,   // the source precedes the target in their process
  kRealtime,  // the source completed before the target was invoked
  kGate,      // leads to an auxiliary node on the way of anti-dependencies; it only saves edges
  kChain,     // the same on the way of other edges: see with_long_steps()
};

using EdgeKinds = std::uint8_t;  // a set, one bit per kind
constexpr EdgeKinds bit(EdgeKind kind) {
  return static_cast<EdgeKinds>(1U << static_cast<unsigned>(kind));
}

inline constexpr EdgeKinds kAllEdges = 0xff;

using NodeId = std::uint32_t;

// Target and kind of an edge, packed into one word.
class Arrow {
 public:
  constexpr Arrow() = default;
  constexpr Arrow(NodeId to, EdgeKind kind) : word_(to << 3 | static_cast<std::uint32_t>(kind)) {}
  constexpr NodeId to() const { return word_ >> 3; }
  constexpr EdgeKind kind() const { return static_cast<EdgeKind>(word_ & 7); }
  constexpr bool is_in(EdgeKinds kinds) const { return (kinds >> (word_ & 7) & 1) != 0; }

 private:
  std::uint32_t word_ = 0;
};

struct Edge {
  NodeId from = 0;
  Arrow arrow;
};

// A directed graph. Bound: 2^29 nodes. Memory: 4 bytes an edge and a node.
class Digraph {
 public:
  Digraph() = default;
  // Keeps the order of the edges that leave one node.
  Digraph(std::uint32_t node_count, std::span<const Edge> edges)
      : arrows_(node_count, [&](const auto& add) {
          for (const Edge& edge : edges) add(edge.from, edge.arrow);
        }) {}

  std::uint32_t size() const { return arrows_.row_count(); }
  std::span<const Arrow> from(NodeId node) const { return arrows_[node]; }
  std::size_t edge_count() const { return arrows_.all().size(); }

  // The edges of these kinds, to make another graph of.
  std::vector<Edge> edges(EdgeKinds kinds) const {
    std::vector<Edge> some;
    for (NodeId node = 0; node < size(); ++node) {
      for (const Arrow arrow : from(node)) {
        if (arrow.is_in(kinds)) some.push_back({node, arrow});
      }
    }
    return some;
  }

 private:
  FlatRows<Arrow> arrows_;
};

// A part of a graph with renumbered nodes; `original` holds the old numbers.
struct Subgraph {
  Digraph graph;
  std::vector<NodeId> original;
};

}  // namespace ordeal::checkers
