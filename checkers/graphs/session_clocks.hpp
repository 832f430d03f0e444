#pragma once

#include <array>
#include <cstdint>
#include <vector>

#include "checkers/graphs/components.hpp"

namespace ordeal::checkers {

/// Assigns nodes to chains. Each process has one chain, which lists its transactions that took
/// effect, in order.
struct Chains {
  std::vector<std::uint32_t> chain;  ///< per node; kNoNode if it is in no chain
  std::vector<std::uint32_t> index;  ///< per node: position in its chain
  std::uint32_t count = 0;
};

/// Vector clocks that count how many transactions of each process precede a node. For example, with
/// p0: a b, p1: c and an edge b -> c, the clock of c is {p0: 2, p1: 1}. Clocks are computed for
/// kBlock chains at a time, so memory is 64 bytes per node regardless of the number of processes.
class SessionClocks {
 public:
  static constexpr std::uint32_t kBlock = 16;

  /// REQUIRES: `order` is a topological order of `graph`, and all three arguments outlive this
  /// object.
  SessionClocks(const Digraph& graph, const std::vector<NodeId>& order, const Chains& chains)
      : graph_(graph), order_(order), chains_(chains), clocks_(graph.size()) {}

  /// Computes the clock entries for chains `first` through `first + kBlock - 1`.
  void compute(std::uint32_t first);

  /// Returns the number of nodes in chain `first + offset` that precede or equal `node`.
  std::uint32_t clock_entry(NodeId node, std::uint32_t offset) const {
    return clocks_[node][offset];
  }
  /// Returns true if `earlier` precedes or equals `later`.
  /// REQUIRES: covers(earlier).
  bool precedes(NodeId earlier, NodeId later) const {
    return clocks_[later][chains_.chain[earlier] - first_] > chains_.index[earlier];
  }
  /// Returns true if the node's chain is in the block that was last computed.
  bool covers(NodeId node) const {
    return chains_.chain[node] != kNoNode && chains_.chain[node] - first_ < kBlock;
  }

 private:
  const Digraph& graph_;
  const std::vector<NodeId>& order_;
  const Chains& chains_;
  std::vector<std::array<std::uint32_t, kBlock>> clocks_;
  std::uint32_t first_ = 0;
};

}  // namespace ordeal::checkers
