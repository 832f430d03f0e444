#include "tools/core/scenario/topology.hpp"

#include <algorithm>

#include "sim/faults/fault_text.hpp"

namespace ordeal::tools {

std::vector<std::string> client_names(const Scenario& scenario) {
  std::vector<std::string> names;
  for (int i = 1; i <= scenario.clients.count; ++i) names.push_back("c" + std::to_string(i));
  return names;
}

std::vector<std::string> nodes_of_kind(const Scenario& scenario, const std::string& kind) {
  std::vector<std::string> nodes;
  for (const ProtocolGroup& group : scenario.groups) {
    if (group.kind == kind) nodes.insert(nodes.end(), group.nodes.begin(), group.nodes.end());
  }
  return nodes;
}

std::vector<std::string> main_nodes(const Scenario& scenario) {
  return scenario.groups.empty() ? scenario.nodes
                                 : nodes_of_kind(scenario, scenario.groups.front().kind);
}

std::vector<std::string> default_node_names(const std::string& name, std::size_t count) {
  if (count == 1) return {name};
  std::vector<std::string> names;
  for (std::size_t i = 1; i <= count; ++i) names.push_back(name + std::to_string(i));
  return names;
}

void add_default_groups(Scenario& scenario, const protocols::ProtocolSpec& spec) {
  if (spec.groups.empty()) return;
  const std::string& main = spec.groups.front().name;
  if (scenario.groups.empty()) scenario.groups.push_back({main, main, scenario.nodes});
  std::vector<ProtocolGroup> ordered;
  for (const protocols::NodeGroupSpec& kind : spec.groups) {
    const std::size_t earlier = ordered.size();
    for (const ProtocolGroup& group : scenario.groups) {
      if (group.kind == kind.name) ordered.push_back(group);
    }
    if (ordered.size() != earlier) continue;
    ordered.push_back({kind.name, kind.name, default_node_names(kind.name, kind.default_count)});
  }
  scenario.groups = std::move(ordered);
  scenario.nodes.clear();
  for (const ProtocolGroup& group : scenario.groups) {
    scenario.nodes.insert(scenario.nodes.end(), group.nodes.begin(), group.nodes.end());
  }
}

void configure_cluster(const Scenario& scenario, protocols::Cluster& cluster) {
  scenario.backend->prepare_run(scenario, cluster);
  cluster.nodes.clear();
  cluster.groups.clear();
  const std::size_t main_count = main_nodes(scenario).size();
  for (std::uint32_t id = 0; id < main_count; ++id) cluster.nodes.push_back({id});
  std::uint32_t next = 0;
  for (const ProtocolGroup& group : scenario.groups) {
    if (group.kind.empty()) continue;
    std::vector<sim::NodeId>& ids = cluster.groups[group.kind];
    for (std::size_t i = 0; i < group.nodes.size(); ++i) ids.push_back({next++});
  }
}

std::string domain_of(const Scenario& scenario, const DomainSpec& domain,
                      const std::string& machine) {
  const auto found = scenario.placements.find(machine);
  return found == scenario.placements.end() ? "" : found->second.*domain.of_machine;
}

std::map<std::string, std::vector<std::string>> domain_members(const Scenario& scenario,
                                                               const DomainSpec& domain,
                                                               bool includes_clients) {
  std::map<std::string, std::vector<std::string>> members;
  if (scenario.placements.empty()) return members;
  const auto add = [&](const std::vector<std::string>& machines) {
    for (const std::string& machine : machines) {
      members[domain_of(scenario, domain, machine)].push_back(machine);
    }
  };
  add(scenario.nodes);
  if (includes_clients) add(client_names(scenario));
  members.erase("");
  return members;
}

const sim::Distribution& latency_between(const Scenario& scenario, const std::string& a,
                                         const std::string& b) {
  const std::string one = domain_of(scenario, kZone, a);
  const std::string other = domain_of(scenario, kZone, b);
  for (const sim::ZoneLatency& pair : scenario.network.zone_latencies) {
    if (std::minmax(pair.first, pair.second) == std::minmax(one, other)) return pair.latency;
  }
  return scenario.network.latency;
}

sim::NodeLayout node_layout(const Scenario& scenario) {
  sim::NodeLayout layout{
      {}, domain_members(scenario, kZone, false), domain_members(scenario, kRack, false)};
  for (const ProtocolGroup& group : scenario.groups) {
    for (const std::string& node : group.nodes) layout.kind_of[node] = group.kind;
  }
  return layout;
}

std::string placement_keys(const Scenario& scenario, const std::vector<std::string>& machines,
                           const std::string& separator) {
  std::string text;
  if (scenario.placements.empty()) return text;
  for (const DomainSpec& domain : kDomainSpecs) {
    std::vector<std::string> names;
    for (const std::string& machine : machines)
      names.push_back(domain_of(scenario, domain, machine));
    if (names.empty() || names.front().empty()) continue;
    auto period = names.begin() + 1;
    while (!std::equal(period, names.end(), names.begin())) ++period;
    text += separator + domain.plural + ": " + sim::names_text({names.begin(), period});
  }
  return text;
}

}  // namespace ordeal::tools
