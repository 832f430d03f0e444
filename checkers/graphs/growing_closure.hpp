#pragma once

#include <cstdint>
#include <vector>

#include "checkers/graphs/digraph.hpp"
#include "checkers/graphs/shortest_path.hpp"

namespace ordeal::checkers {

// The transitive closure of an acyclic graph that grows edge by edge. Each edge rests on an
// assumption: the n-th, or none (0).
//   a -> b is known, assumption 1 adds b -> c: a reaches c, which rests on assumption 1.
// Memory: one bit per pair of nodes.
class GrowingClosure {
 public:
  // Requires: the graph is acyclic. Its edges rest on no assumption.
  explicit GrowingClosure(const Digraph& graph);

  bool leads(NodeId from, NodeId to) const { return (row(from)[to / 64] >> (to % 64) & 1) != 0; }
  // Adds an edge unless its target is reachable already. Requires: `arrow.to()` does not reach
  // `from`. Time: O(n^2 / 64) for n nodes.
  void add(NodeId from, Arrow arrow, std::uint32_t rests_on);

  struct Step {
    PathStep edge;
    std::uint32_t rests_on = 0;
  };
  // A path over edges that rest on assumptions before `end`: as few assumptions as possible, then
  // as few edges. Requires: there is one.
  std::vector<Step> way(NodeId from, NodeId to, std::uint32_t end) const;

 private:
  struct Link {
    Arrow arrow;
    std::uint32_t rests_on = 0;
  };
  const std::uint64_t* row(NodeId node) const { return leads_.data() + node * width_; }
  void join(NodeId from, NodeId to);

  std::size_t width_;                     // of a row
  std::vector<std::uint64_t> leads_;      // by node: a row of bits, what it reaches, itself too
  std::vector<std::vector<Link>> links_;  // by node
};

}  // namespace ordeal::checkers
