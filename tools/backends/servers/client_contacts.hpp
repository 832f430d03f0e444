#pragma once
// Decides whether the clients have used the servers under test. A client with a wrong address, or
// one that falls back to a mock, gives valid responses without them.

#include <optional>
#include <string>

#include "sim/faults/plan.hpp"
#include "tools/backends/servers/contact_graph.hpp"

namespace ordeal::tools {

/// Returns why the responses of the clients say nothing about the servers, about one system of a
/// twin run, or about the victims of `faults`, which may be null. A node counts only if it has
/// opened a port or has tried to reach another node. A contact of the tests also suffices.
std::optional<std::string> missing_client_contact(sim::World& world, const Deployment& deployment,
                                                  const ContactGraph& contacts,
                                                  const sim::FaultDriver* faults);

}  // namespace ordeal::tools
