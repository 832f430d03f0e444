#include "tests/protocols/algorithms/chandy_lamport/processes.hpp"

#include <stdexcept>
#include <utility>

#include "tests/protocols/violation_message.hpp"

namespace ordeal::tests::chandy_lamport {
namespace {

sim::WorldOptions world_options(const Setup& setup) {
  sim::WorldOptions options;
  options.seed = setup.seed;
  options.network = setup.network;
  options.overrides = setup.overrides;
  return options;
}

}  // namespace

Processes::Processes(const Setup& setup)
    : world(world_options(setup)), cluster_{world, {}, setup.variant, setup.settings} {
  for (std::size_t i = 1; i <= setup.nodes; ++i) cluster_.nodes.push_back(id(i));
  for (std::size_t i = 1; i <= setup.nodes; ++i) {
    names_.push_back("n" + std::to_string(i));
    world.add_node(names_.back(), spec_.boot(cluster_, id(i)));
  }
  properties_ = spec_.properties(cluster_);
  world.watch<spec::Assembled>(
      [this](const spec::Assembled& event, sim::Node&) { assembled.push_back(event); });
  world.watch<spec::Recorded>([this](const spec::Recorded& event, sim::Node& node) {
    states[node.id()] = event.state.text({});
  });
  world.watch<spec::Finished>([this](const spec::Finished& event, sim::Node& node) {
    std::string& text = inputs[node.id()];
    text.clear();
    for (const spec::Channel& channel : event.channels) {
      for (const sim::Payload& message : channel.messages) text += message.text({});
    }
  });
  admin_ = &world.add_node("desk");
  world.start(admin_->id());
  for (const sim::NodeId node : cluster_.nodes) world.start(node);
}

void Processes::run_with_faults(const sim::RandomFaults& faults, sim::Duration span,
                                sim::Duration recovery) {
  sim::FaultDriver driver(world, cluster_.nodes,
                          sim::draw_faults(world.decisions(), names_, {faults}, span));
  driver.arm();
  world.run_for(span);
  driver.end_all();
  for (const sim::NodeId node : cluster_.nodes) world.resume(node);
  world.run_for(recovery);
  error_message();
  world.end();
}

std::string Processes::error_message() {
  if (!std::exchange(finished_, true)) {
    properties_->check_liveness();
    properties_->finish();
  }
  return violation_message_of(world, *properties_);
}

const protocols::Property& Processes::property(const std::string& name) {
  error_message();
  for (const protocols::Property& property : properties_->all()) {
    if (property.name == name) return property;
  }
  throw std::invalid_argument(name);
}

sim::NetworkOptions links(sim::Duration least, sim::Duration greatest, bool fifo) {
  sim::NetworkOptions network;
  network.latency = sim::Distribution::uniform(least, greatest);
  network.fifo = fifo;
  return network;
}

}  // namespace ordeal::tests::chandy_lamport
