#pragma once
// Creates the callbacks of a ProtocolSpec for the common cases. `options_of` is a function that
// returns the protocol's options for a Cluster:
//
//   spec.boot = program_factory<Server>(options_of);
//   spec.client = client_factory<StoreClient>(options_of);
//   spec.properties = properties_factory<StoreProperties>(options_of);
//   spec.diagrams.watch_states = states_after<Appended, Committed>(state_of);

#include "protocols/api/protocol_spec.hpp"

namespace ordeal::protocols {

/// Returns a ProtocolSpec::boot with which every node runs Program(node, options).
template <class Program>
auto program_factory(auto options_of) {
  return
      [=](const Cluster& cluster, sim::NodeId) { return sim::runs<Program>(options_of(cluster)); };
}

/// Returns a ProtocolSpec::client that calls make(machine, process, options, client_options).
auto client_factory(auto options_of, auto make) {
  return [=](const Cluster& cluster, sim::Node& machine, ProcessNumber process,
             const ClientOptions& client) {
    return make(machine, process, options_of(cluster), client);
  };
}
/// As above, but passes these arguments to the constructor of `C`.
template <class C>
auto client_factory(auto options_of) {
  return client_factory(options_of, [](auto&&... all) { return std::make_unique<C>(all...); });
}

/// Returns a ProtocolSpec::properties that creates P(world, options).
template <class P>
auto properties_factory(auto options_of) {
  return [=](const Cluster& cluster) {
    return std::make_unique<P>(cluster.world, options_of(cluster));
  };
}

/// Returns a Diagrams::watch_states that reports state_of(program), or state_of(program, world),
/// whenever a node that runs `Program` emits one of `Events`.
template <class... Events, class Program, class... World>
auto states_after(std::vector<StateRow> (*state_of)(const Program&, const World&...)) {
  return [state_of](sim::World& world, const StateCallback& report_state) {
    const auto report = [state_of, report_state](const auto&, sim::Node& node) {
      if (const Program* program = node.program<Program>())
        report_state(node, state_of(*program, static_cast<const World&>(node.world())...));
    };
    (world.watch<Events>(report), ...);
  };
}

/// Adds an observer after the one that `diagrams.watch_states` may already hold.
void add_states(Diagrams& diagrams, auto observer) {
  diagrams.watch_states = [earlier = diagrams.watch_states, observer](
                              sim::World& world, const StateCallback& report_state) {
    if (earlier) earlier(world, report_state);
    observer(world, report_state);
  };
}

}  // namespace ordeal::protocols
