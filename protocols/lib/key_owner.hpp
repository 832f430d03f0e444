#pragma once
// Provides static partitioning of keys across nodes.

#include <string>
#include <vector>

#include "sim/core/node_id.hpp"

namespace ordeal::protocols {

/// Returns the node that owns `key`, which depends only on the arguments. Consecutive keys, such as
/// x, y, z or a1, a2, a3, map to consecutive nodes.
/// REQUIRES: `nodes` is not empty.
inline sim::NodeId owner_of_key(const std::vector<sim::NodeId>& nodes, const std::string& key) {
  std::size_t sum = 0;
  for (const char c : key) sum += static_cast<unsigned char>(c);
  return nodes[sum % nodes.size()];
}

}  // namespace ordeal::protocols
