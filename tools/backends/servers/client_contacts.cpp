#include "tools/backends/servers/client_contacts.hpp"

#include <algorithm>

#include "sim/process/host.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

// Returns the victims of `faults`, or none if a fault can show its effect without a client: it has
// other victims than `servers`, or their states are compared.
std::vector<sim::NodeId> victims_among(const std::vector<sim::NodeId>& servers,
                                       const Deployment& deployment,
                                       const sim::FaultDriver& faults) {
  const auto needs_client = [&](sim::NodeId id) {
    return std::ranges::contains(servers, id) && !deployment.group_of(id.value).replicas;
  };
  std::vector<sim::NodeId> victims;
  for (const sim::FaultRecord& fault : faults.records()) {
    const std::vector<sim::NodeId>& nodes = fault.victims.nodes;
    if (!fault.affected_any_node) continue;
    if (nodes.empty() || !std::ranges::all_of(nodes, needs_client)) return {};
    victims.insert(victims.end(), nodes.begin(), nodes.end());
  }
  return victims;
}

}  // namespace

std::optional<std::string> missing_client_contact(sim::World& world, const Deployment& deployment,
                                                  const ContactGraph& contacts,
                                                  const sim::FaultDriver* faults) {
  std::set<sim::NodeId> reached;
  std::vector<sim::NodeId> servers, twins, originals, victims;
  for (sim::NodeId id{0}; id.value < world.node_count(); ++id.value) {
    const sim::process::Host* host = sim::process::Host::of(world.node(id));
    if (id.value >= deployment.server_count() || world.node(id).name() == kTestRunner) {
      reached.merge(contacts.reachable_from(id));
    } else if (host != nullptr && (!host->listened_ports().empty() ||
                                   host->has_bound_udp_socket() || contacts.has_sent(id))) {
      servers.push_back(id);
      const std::string& group = deployment.group_of(id.value).name;
      if (deployment.twin)
        (contains(deployment.twin->groups, group) ? twins : originals).push_back(id);
    }
  }
  if (faults != nullptr) victims = victims_among(servers, deployment, *faults);
  for (const auto& [nodes, name] : {std::pair(&servers, "any server"),
                                    {&twins, "the twin"},
                                    {&originals, "the original"},
                                    {&victims, "a server that had a fault"}}) {
    if (nodes->empty() ||
        std::ranges::any_of(*nodes, [&](auto id) { return reached.contains(id); }))
      continue;
    return std::string("no client exchanged data with ") + name + " (such as " +
           world.node(nodes->front()).name() +
           "), not even through another server; check the addresses that the clients use";
  }
  return std::nullopt;
}

}  // namespace ordeal::tools
