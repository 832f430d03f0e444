#include "protocols/algorithms/lww_quorum/ring.hpp"

#include <algorithm>

#include "sim/core/hash.hpp"

namespace ordeal::protocols::lww_quorum {

Ring::Ring(const std::vector<sim::NodeId>& nodes, std::uint64_t tokens, std::uint64_t replicas) {
  for (const sim::NodeId node : nodes) {
    for (std::uint64_t i = 0; i < tokens; ++i) {
      positions_.emplace_back(sim::fold(sim::mix(node.value + 1), i), node);
    }
  }
  std::sort(positions_.begin(), positions_.end());
  const std::size_t count = std::min<std::size_t>(replicas, nodes.size());
  replicas_.reserve(positions_.size());
  for (std::size_t first = 0; first < positions_.size(); ++first) {
    std::vector<sim::NodeId>& found = replicas_.emplace_back();
    found.reserve(count);
    for (std::size_t position = first; found.size() < count; ++position) {
      if (position == positions_.size()) position = 0;
      const sim::NodeId node = positions_[position].second;
      if (std::find(found.begin(), found.end(), node) == found.end()) found.push_back(node);
    }
  }
}

const std::vector<sim::NodeId>& Ring::replicas_of(const std::string& key) const {
  const std::pair<std::uint64_t, sim::NodeId> hash{sim::hash_bytes(key), sim::NodeId{}};
  const auto position = std::lower_bound(positions_.begin(), positions_.end(), hash);
  return position == positions_.end()
             ? replicas_.front()
             : replicas_[static_cast<std::size_t>(position - positions_.begin())];
}

bool Ring::is_replica(sim::NodeId node, const std::string& key) const {
  const std::vector<sim::NodeId>& replicas = replicas_of(key);
  return std::find(replicas.begin(), replicas.end(), node) != replicas.end();
}

}  // namespace ordeal::protocols::lww_quorum
