#pragma once
// Implements consistent hashing (D. Karger et al. 1997; DeCandia et al. 2007, section 4.2). Each
// node has several positions (virtual nodes) on a hash ring, and a key belongs to the first
// distinct nodes clockwise from its hash. An added node takes a small share of keys from every
// other node.

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "sim/core/node_id.hpp"

namespace ordeal::protocols::lww_quorum {

class Ring {
 public:
  /// Gives each node `tokens` positions. Each key has `replicas` replicas, or all nodes if there
  /// are fewer.
  Ring(const std::vector<sim::NodeId>& nodes, std::uint64_t tokens, std::uint64_t replicas);

  /// Returns the key's preference list: its distinct replicas in ring order.
  const std::vector<sim::NodeId>& replicas_of(const std::string& key) const;
  /// Returns true if `node` is a replica of `key`.
  bool is_replica(sim::NodeId node, const std::string& key) const;

 private:
  std::vector<std::pair<std::uint64_t, sim::NodeId>> positions_;  // sorted by hash
  std::vector<std::vector<sim::NodeId>> replicas_;  // preference list for each position
};

}  // namespace ordeal::protocols::lww_quorum
