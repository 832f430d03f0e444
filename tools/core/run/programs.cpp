#include "tools/core/run/programs.hpp"

#include "tools/core/scenario/cost.hpp"

namespace ordeal::tools {

sim::WorldOptions world_options(const Scenario& scenario, const RunOptions& options) {
  sim::WorldOptions world;
  world.seed = trunk_seed(scenario, options.seed);
  world.overrides = options.overrides;
  world.overrides.insert(scenario.overrides.begin(), scenario.overrides.end());
  world.randomness = scenario.randomness;
  world.input_bytes = options.input_bytes;
  world.network = scenario.network;
  world.disk = scenario.disk;
  world.limits = scenario.limits;
  world.keep_events = options.keep_events || options.on_event || measures_cost(scenario);
  world.stacks = options.stacks;
  world.stack_size = scenario.stack_size;
  return world;
}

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
  configure_cluster(scenario, cluster);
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
    other.version = version.name;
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
