#pragma once

#include <cstdint>
#include <vector>

#include "checkers/graphs/digraph.hpp"
#include "checkers/graphs/shortest_path.hpp"

namespace ordeal::checkers {

/// The incremental transitive closure of an acyclic graph. Each edge records the number of the
/// assumption that it depends on, or 0 for none. For example, if a -> b is known and assumption 1
/// adds b -> c, then a reaches c under assumption 1. Uses one bit per pair of nodes.
class IncrementalClosure {
 public:
  /// Starts from the edges of `graph`, which depend on no assumption.
  /// REQUIRES: `graph` is acyclic.
  explicit IncrementalClosure(const Digraph& graph);

  /// Returns true if `to` is reachable from `from`. Every node reaches itself.
  bool reaches(NodeId from, NodeId to) const { return (row(from)[to / 64] >> (to % 64) & 1) != 0; }
  /// Adds an edge that depends on assumption `assumption`, unless its target is already reachable.
  /// Takes O(n^2 / 64) time for n nodes.
  /// REQUIRES: `out_edge.to()` does not reach `from`.
  void add(NodeId from, OutEdge out_edge, std::uint32_t assumption);

  struct Step {
    PathStep edge;
    std::uint32_t assumption = 0;
  };
  /// Returns a path that uses only assumptions numbered below `end`. Prefers paths with few
  /// assumptions, and then with few edges.
  /// REQUIRES: such a path exists.
  std::vector<Step> find_path(NodeId from, NodeId to, std::uint32_t end) const;

 private:
  struct Link {
    OutEdge out_edge;
    std::uint32_t assumption = 0;
  };
  const std::uint64_t* row(NodeId node) const { return reachable_.data() + node * width_; }
  void join(NodeId from, NodeId to);

  std::size_t width_;                     // words per row
  std::vector<std::uint64_t> reachable_;  // per node: bit set of reachable nodes, including itself
  std::vector<std::vector<Link>> links_;  // outgoing edges per node
};

}  // namespace ordeal::checkers
