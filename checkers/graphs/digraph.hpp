#pragma once

#include <cstdint>
#include <limits>
#include <span>
#include <vector>

#include "checkers/graphs/flat_rows.hpp"

namespace ordeal::checkers {

inline constexpr std::uint32_t kNoNode = std::numeric_limits<std::uint32_t>::max();

/// The kind of dependency that orders the source transaction of an edge before its target.
enum class EdgeKind : std::uint8_t {
  ww,        ///< write dependency: the target overwrote the source's version
  wr,        ///< read dependency: the target read the source's version
  rw,        ///< anti-dependency: the target overwrote the version that the source read
  process,   ///< the source precedes the target in the same process
  realtime,  ///< the source completed before the target was invoked
  gate,      ///< enters an auxiliary node on an anti-dependency path, to save edges
  chain,     ///< likewise on paths of other kinds; see with_shortcut_edges()
};

using EdgeKinds = std::uint8_t;  ///< a bit set of EdgeKind
constexpr EdgeKinds bit(EdgeKind kind) {
  return static_cast<EdgeKinds>(1U << static_cast<unsigned>(kind));
}

inline constexpr EdgeKinds kAllEdges = 0xff;

using NodeId = std::uint32_t;

/// The target and kind of an edge, packed into 32 bits.
class OutEdge {
 public:
  constexpr OutEdge() = default;
  constexpr OutEdge(NodeId to, EdgeKind kind) : word_(to << 3 | static_cast<std::uint32_t>(kind)) {}
  constexpr NodeId to() const { return word_ >> 3; }
  constexpr EdgeKind kind() const { return static_cast<EdgeKind>(word_ & 7); }
  constexpr bool is_in(EdgeKinds kinds) const { return (kinds >> (word_ & 7) & 1) != 0; }

 private:
  std::uint32_t word_ = 0;
};

struct Edge {
  NodeId from = 0;
  OutEdge out_edge;
};

/// An immutable directed graph with at most 2^29 nodes. Uses 4 bytes per edge and per node.
class Digraph {
 public:
  Digraph() = default;
  /// Preserves the order of each node's outgoing edges.
  Digraph(std::uint32_t node_count, std::span<const Edge> edges)
      : out_edges_(node_count, [&](const auto& add) {
          for (const Edge& edge : edges) add(edge.from, edge.out_edge);
        }) {}

  std::uint32_t size() const { return out_edges_.row_count(); }
  /// Returns the outgoing edges of `node`.
  std::span<const OutEdge> from(NodeId node) const { return out_edges_[node]; }
  std::size_t edge_count() const { return out_edges_.all().size(); }

  /// Returns the edges of the given kinds, for building another graph.
  std::vector<Edge> edges(EdgeKinds kinds) const {
    std::vector<Edge> some;
    for (NodeId node = 0; node < size(); ++node) {
      for (const OutEdge out_edge : from(node)) {
        if (out_edge.is_in(kinds)) some.push_back({node, out_edge});
      }
    }
    return some;
  }

 private:
  FlatRows<OutEdge> out_edges_;
};

/// A subgraph with renumbered nodes. `original` maps each node to its number in the parent graph.
struct Subgraph {
  Digraph graph;
  std::vector<NodeId> original;
};

}  // namespace ordeal::checkers
