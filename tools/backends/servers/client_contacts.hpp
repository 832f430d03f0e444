#pragma once
// Decides whether the clients have used the servers under test. A client with a wrong address, or
// one that falls back to a mock, gives valid responses without them.

#include <optional>
#include <string>
#include <vector>

#include "sim/faults/plan.hpp"
#include "tools/backends/servers/contact_graph.hpp"

namespace ordeal::tools {

/// Returns the groups of servers with which neither clients nor tests have exchanged data, not even
/// through other servers. A node is a server if it has opened a port or has tried to reach another.
std::vector<std::string> unused_groups(sim::World& world, const Deployment& deployment,
                                       const ContactGraph& contacts);

/// Returns why the responses of the clients say nothing about the servers, about one system of a
/// twin run, or about the victims of `faults`. If there are no faults, they must reach each group
/// that their placeholders name instead. A contact of the tests also suffices. `faults` may be
/// null.
std::optional<std::string> missing_client_contact(sim::World& world, const Deployment& deployment,
                                                  const ContactGraph& contacts,
                                                  const sim::FaultDriver* faults);

}  // namespace ordeal::tools
