// Handles the node groups of protocols that have several kinds of machine.
#include <algorithm>

#include "tools/scenario/scenario.hpp"

namespace ordeal::tools {

void add_default_groups(Scenario& scenario, const protocols::ProtocolSpec& spec) {
  if (spec.groups.empty()) return;
  const std::string& main = spec.groups.front().name;
  if (scenario.groups.empty()) scenario.groups.push_back({main, main, scenario.nodes});
  for (const protocols::NodeGroupSpec& kind : spec.groups) {
    if (std::ranges::count(scenario.groups, kind.name, &ProtocolGroup::kind) != 0) continue;
    ProtocolGroup& group = scenario.groups.emplace_back(ProtocolGroup{kind.name, kind.name, {}});
    for (std::size_t i = 1; i <= kind.default_count; ++i) {
      group.nodes.push_back(kind.name + (kind.default_count == 1 ? "" : std::to_string(i)));
      scenario.nodes.push_back(group.nodes.back());
    }
  }
}

void assign_node_ids(const Scenario& scenario, protocols::Cluster& cluster) {
  const auto ids_of = [&](const std::vector<std::string>& names) {
    std::vector<sim::NodeId> ids;
    for (std::uint32_t i = 0; i < scenario.nodes.size() && ids.size() < names.size(); ++i) {
      if (scenario.nodes[i] == names[ids.size()]) ids.push_back({i});
    }
    return ids;
  };
  cluster.nodes = ids_of(main_nodes(scenario));
  for (const ProtocolGroup& group : scenario.groups)
    cluster.groups[group.kind] = ids_of(group.nodes);
}

}  // namespace ordeal::tools
