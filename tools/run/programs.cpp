#include "tools/run/programs.hpp"

namespace ordeal::tools {

protocols::Settings draw_settings(const Scenario& scenario, sim::Decisions& decisions) {
  protocols::Settings settings = scenario.settings;
  for (const auto& [setting, values] : scenario.randomized_settings) {
    const std::string name = "settings/" + setting;
    settings[setting] = values[decisions.choice(sim::Name::parse(name), values, name)];
  }
  return settings;
}

std::deque<protocols::Cluster> add_nodes(const Scenario& scenario,
                                         const protocols::ProtocolSpec& spec,
                                         protocols::Cluster& cluster) {
  sim::World& world = cluster.world;
  cluster.settings = draw_settings(scenario, world.decisions());
  assign_node_ids(scenario, cluster);
  for (const sim::NodeId node : cluster.all_nodes()) {
    world.add_node(scenario.nodes[node.value], spec.boot(cluster, node));
  }
  for (const ProtocolGroup& group : scenario.groups) {
    for (const std::string& node : group.nodes)
      world.kernel().machine(world.find(node)->id()).group = group.name;
  }
  std::deque<protocols::Cluster> versions;
  for (const NodeVersion& version : scenario.versions) {
    protocols::Cluster& other = versions.emplace_back(cluster);
    other.variant = version.variant.value_or(cluster.variant);
    for (const auto& [setting, value] : version.settings) other.settings[setting] = value;
    for (const sim::NodeId node : cluster.all_nodes()) {
      world.add_version(node, version.name, spec.boot(other, node));
    }
    for (const std::string& node : version.nodes) {
      world.install(world.find(node)->id(), version.name);
    }
  }
  return versions;
}

void place_machines(const Scenario& scenario, sim::World& world) {
  for (const auto& [name, placement] : scenario.placements) {
    const sim::Node* node = world.find(name);
    if (node == nullptr) continue;  // a client that shrinking has removed
    sim::Machine& machine = world.kernel().machine(node->id());
    machine.zone = placement.zone;
    machine.rack = placement.rack;
  }
}

void set_clocks(const Scenario& scenario, sim::World& world) {
  for (const Scenario::ClockSetting& setting : scenario.clocks) {
    sim::Clock& clock = world.find(setting.node)->clock();
    clock.set_drift(setting.drift_ppm);
    clock.step_wall(setting.wall_offset);
  }
}

}  // namespace ordeal::tools
