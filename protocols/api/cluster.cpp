#include "protocols/api/cluster.hpp"

#include <algorithm>

namespace ordeal::protocols {

const std::vector<sim::NodeId>& Cluster::group(const std::string& name) const {
  const auto found = groups.find(name);
  sim::require(found != groups.end(), "ProtocolSpec::groups must declare each node group");
  return found->second;
}

bool Cluster::is_in(const std::string& name, sim::NodeId node) const {
  return std::ranges::find(group(name), node) != group(name).end();
}

std::vector<sim::NodeId> Cluster::all_nodes() const {
  if (groups.empty()) return nodes;
  std::vector<sim::NodeId> all;
  for (const auto& [name, members] : groups) all.insert(all.end(), members.begin(), members.end());
  std::ranges::sort(all);
  return all;
}

}  // namespace ordeal::protocols
