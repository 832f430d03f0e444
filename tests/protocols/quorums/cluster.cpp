#include "tests/protocols/quorums/cluster.hpp"

#include <doctest/doctest.h>

#include <utility>

#include "tests/protocols/violation_message.hpp"

namespace ordeal::tests::quorums {
namespace {

constexpr int kProcesses = 3;

sim::WorldOptions world_options(const Setup& setup) {
  sim::WorldOptions options;
  options.seed = setup.seed;
  options.network = setup.network;
  options.disk = setup.disk;
  return options;
}

}  // namespace

Cluster::Cluster(const protocols::ProtocolSpec& spec, const Setup& setup)
    : world(world_options(setup)),
      spec_(spec),
      cluster_{world, {}, setup.variant, setup.settings},
      client_options_(setup.client) {
  const auto add = [&](const std::string& prefix, std::size_t count) {
    std::vector<sim::NodeId> ids;
    while (ids.size() < count) {
      ids.push_back(id(names_.size() + 1));
      names_.push_back(prefix + std::to_string(ids.size()));
    }
    return ids;
  };
  cluster_.nodes = add("n", setup.nodes);
  for (const protocols::NodeGroupSpec& group : spec_.groups) {
    const bool is_main = cluster_.groups.empty();
    cluster_.groups[group.name] = is_main ? cluster_.nodes : add(group.name, group.default_count);
  }
  for (const sim::NodeId node : cluster_.all_nodes()) {
    world.add_node(names_[node.value], spec_.boot(cluster_, node));
  }
  if (spec_.add_auxiliary_nodes) spec_.add_auxiliary_nodes(cluster_);
  properties_ =
      spec_.properties ? spec_.properties(cluster_) : std::make_unique<protocols::Properties>();
}

void Cluster::start() {
  for (const sim::NodeId node : cluster_.all_nodes()) world.start(node);
}

sim::Node& Cluster::client_machine(int process) {
  const std::string name = "c" + std::to_string(process + 1);
  if (sim::Node* machine = world.find(name)) return *machine;
  sim::Node& machine = world.add_node(name);
  world.start(machine.id());
  return machine;
}

bool Cluster::run_until(const std::function<bool()>& holds, sim::Duration span) {
  const sim::Time end = world.now() + span;
  while (!holds()) {
    if (world.now() >= end || !world.step()) return false;
  }
  return true;
}

std::uint32_t Cluster::cut(const sim::LinkSet& links) {
  sim::LinkRule rule;
  rule.name = "test";
  rule.links = links;
  rule.cut = true;
  return world.network().add_rule(rule);
}

std::shared_ptr<protocols::Outcome> Cluster::begin(int process,
                                                   const protocols::Operation& operation) {
  sim::Node& machine = client_machine(process);
  // Keep one client per process, because its session state must persist across operations.
  std::unique_ptr<protocols::Client>& client = clients_[process];
  if (!client) client = spec_.client(cluster_, machine, process, client_options_);
  auto outcome = std::make_shared<protocols::Outcome>();
  outcome->error = "pending";
  machine.spawn("client", [&client, operation, outcome] { *outcome = client->perform(operation); });
  return outcome;
}

protocols::Outcome Cluster::perform(int process, const protocols::Operation& operation) {
  const auto outcome = begin(process, operation);
  run_until([&] { return outcome->error != "pending"; }, 3600s);
  return *outcome;
}

std::string Cluster::operate(const protocols::Command& command) {
  sim::Node& admin = client_machine(99);
  std::optional<std::string> error_message;
  admin.spawn("operator",
              [&] { error_message = spec_.admin.run_command(cluster_, admin, command).error(); });
  run_until([&] { return error_message.has_value(); }, 3600s);
  return error_message.value_or("no end");
}

void Cluster::work(int process, const Next& next) {
  sim::Node& machine = client_machine(process);
  int number = process;  // as in Jepsen, a new process follows an `info` operation
  auto client = spec_.client(cluster_, machine, number, client_options_);
  for (std::int64_t i = 1; working_; ++i) {
    const auto outcome = client->perform(next(machine, (process + 1) * 1'000'000 + i));
    if (outcome.type == protocols::OutcomeType::ok) ++ok;
    if (outcome.type == protocols::OutcomeType::info) {
      number += kProcesses;
      client = spec_.client(cluster_, machine, number, client_options_);
    }
    machine.sleep(machine.draw("pause", sim::Distribution::uniform(0ms, 60ms)));
  }
}

void Cluster::run_with_faults(const sim::RandomFaults& faults, const Next& next, sim::Duration span,
                              sim::Duration recovery) {
  sim::FaultDriver driver(world, cluster_.all_nodes(),
                          sim::draw_faults(world.decisions(), names_, {faults}, span));
  driver.arm();
  start();
  for (int process = 0; process < kProcesses; ++process) {
    client_machine(process).spawn("process", [this, process, &next] { work(process, next); });
  }
  world.run_for(span);
  working_ = false;
  driver.end_all();
  for (const sim::NodeId node : cluster_.all_nodes()) {
    world.resume(node);
    world.start(node);
  }
  world.run_for(recovery);
  error_message();  // evaluates the final properties while the fault driver still exists
  world.end();
}

std::string Cluster::error_message() {
  if (!std::exchange(finished_, true)) {
    properties_->check_liveness();
    properties_->finish();
  }
  return violation_message_of(world, *properties_);
}

std::uint64_t Cluster::checks(const std::string& name) const {
  for (const protocols::Property& property : properties_->all()) {
    if (property.name == name) return property.checks;
  }
  return 0;
}

std::uint64_t Cluster::broken(const std::string& name) {
  error_message();
  for (const protocols::Property& property : properties_->all()) {
    if (property.name == name) return property.violations;
  }
  return 0;
}

sim::RandomFaults many_faults() {
  sim::RandomFaults faults;
  faults.id = "1";
  faults.every_min = 200ms;
  faults.every_max = 1s;
  faults.kinds = {"partition", "isolate", "one_way", "crash",     "pause",
                  "clock",     "slow",    "loss",    "duplicate", "reorder"};
  faults.lasts_min = 200ms;
  faults.lasts_max = 2s;
  return faults;
}

sim::NetworkOptions bad_network() {
  sim::NetworkOptions network;
  network.loss = sim::Probability::per_million(30'000);
  network.duplicate = sim::Probability::per_million(50'000);
  network.reorder = sim::Probability::per_million(50'000);
  network.reorder_by = sim::Distribution::uniform({}, 50ms);
  return network;
}

void expect_caught(const protocols::ProtocolSpec& spec, const BrokenVariant& broken_variant,
                   Setup (*setup_for)(std::uint64_t seed), const Cluster::Next& next,
                   sim::Duration recovery) {
  CAPTURE(broken_variant.variant);
  for (std::uint64_t seed = 1; seed <= broken_variant.within; ++seed) {
    Setup setup = setup_for(seed);
    setup.variant = broken_variant.variant;
    Cluster cluster(spec, setup);
    cluster.run_with_faults(many_faults(), next, 5s, recovery);
    if (cluster.broken(broken_variant.property) > 0) return;
  }
  FAIL("no seed up to ", broken_variant.within, " breaks ", broken_variant.property);
}

}  // namespace ordeal::tests::quorums
