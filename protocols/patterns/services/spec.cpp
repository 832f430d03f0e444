#include "protocols/patterns/services/spec.hpp"

#include <memory>

#include "protocols/api/variant.hpp"
#include "protocols/patterns/services/client.hpp"
#include "protocols/patterns/services/properties.hpp"
#include "protocols/patterns/services/server.hpp"

namespace ordeal::protocols::services {
namespace {

std::vector<Variant> variants(Rules& rules) {
  return {
      Variant(
          "retry_bypasses_breaker", rules.retries_ask_breaker,
          "only a call's first attempt asks the circuit breaker: retries pass while it is open"),
      Variant("retries_earn_budget", rules.only_first_attempts_earn,
              "retries count as calls that fill the retry budget: they exceed its ratio"),
      Variant("deadline_ignores_queue", rules.deadline_starts_on_arrival,
              "a deadline starts when a worker takes the request: its calls outlast the caller"),
  };
}

// The state of a run that outlives programs and Client objects.
struct RunState {
  Model model;
  std::map<sim::NodeId, ClientMachine> clients;
};

// Reads the graph only once for each run, because an open-loop workload creates very many clients.
std::shared_ptr<RunState> state_of(const Cluster& cluster) {
  std::shared_ptr<const void>& slot = cluster.shared_by_versions[sim::kNoNode];
  if (slot) return std::static_pointer_cast<RunState>(std::const_pointer_cast<void>(slot));
  const auto state = std::make_shared<RunState>();
  state->model = {read_graph(cluster.settings), {}};
  apply_variant(variants, cluster.variant, state->model.rules);
  std::vector<Service>& services = state->model.graph.services;
  if (declares_graph(cluster.settings)) {
    for (Service& service : services) service.replicas = cluster.group(service.name);
  } else {
    services.front().replicas = {cluster.nodes.front()};
    services.back().replicas.assign(cluster.nodes.begin() + 1, cluster.nodes.end());
  }
  slot = state;
  return state;
}

std::shared_ptr<const sim::ProgramFactory> boot(const Cluster& cluster, sim::NodeId node) {
  const std::shared_ptr<RunState> state = state_of(cluster);
  const auto has_node = [&](const Service& service) {
    return std::ranges::count(service.replicas, node);
  };
  return server_program({state, &state->model},
                        *std::ranges::find_if(state->model.graph.services, has_node));
}

// Reports each replica's busy workers and queue length, and the state of each circuit breaker.
void watch_states(sim::World& world, const StateCallback& report_state) {
  using Cells = std::map<std::string, std::string>;
  const auto machines = std::make_shared<std::map<sim::NodeId, Cells>>();
  const auto update = [machines, report_state](const sim::Node& node, const Cells& changed) {
    Cells& cells = (*machines)[node.id()];
    for (const auto& [name, text] : changed) cells[name] = text;
    std::vector<StateRow> rows;
    for (const auto& [name, text] : cells) rows.push_back({name, {text}});
    report_state(node, std::move(rows));
  };
  world.watch<LoadChanged>([update](const LoadChanged& load, sim::Node& node) {
    update(node, {{"busy", std::to_string(load.busy)}, {"queued", std::to_string(load.queued)}});
  });
  world.watch<BreakerChanged>([update](const BreakerChanged& event, sim::Node& node) {
    update(node, {{"breaker " + event.name, boost::describe::enum_to_string(event.state, "?")}});
  });
  world.watch_lifecycle([machines, &world](sim::NodeId id) {
    if (!world.is_up(id)) machines->erase(id);
  });
}

}  // namespace

ProtocolSpec spec() {
  ProtocolSpec spec;
  spec.name = "services";
  spec.paper = "N. Bronson and others: Metastable Failures in Distributed Systems, 2021";
  Rules rules;
  declare_options(spec, {}, variants(rules));
  spec.clients.workloads = {"requests"};
  spec.vocabulary.messages = messages_of<Call, Probe>();
  spec.vocabulary.roles = std::vector<std::string>{};
  spec.validate_settings = [](const Settings& settings, std::size_t nodes) {
    return declares_graph(settings) || nodes >= 2 ? "" : "the example graph needs two nodes";
  };
  spec.fuzz = fuzz_spec;
  spec.boot = boot;
  spec.client = [](const Cluster& cluster, sim::Node& machine, ProcessNumber,
                   const ClientOptions&) {
    RunState& state = *state_of(cluster);
    return std::make_unique<RequestClient>(machine, state.model, state.clients[machine.id()]);
  };
  spec.properties = [](const Cluster& cluster) {
    return std::make_unique<ServiceProperties>(cluster.world, state_of(cluster)->model.graph);
  };
  spec.diagrams.watch_states = watch_states;
  return spec;
}

}  // namespace ordeal::protocols::services
