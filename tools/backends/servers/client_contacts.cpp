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

struct ServerUse {
  std::vector<sim::NodeId> servers;
  std::set<sim::NodeId> reached;
};

ServerUse server_use(sim::World& world, const Deployment& deployment,
                     const ContactGraph& contacts) {
  ServerUse use;
  for (sim::NodeId id{0}; id.value < world.node_count(); ++id.value) {
    const sim::process::Host* host = sim::process::Host::of(world.node(id));
    if (id.value >= deployment.server_count() || world.node(id).name() == kTestRunner) {
      use.reached.merge(contacts.reachable_from(id));
    } else if (host != nullptr && (!host->listened_ports().empty() ||
                                   host->has_bound_udp_socket() || contacts.has_sent(id))) {
      use.servers.push_back(id);
    }
  }
  return use;
}

// Returns true if a placeholder of `client` names `group` or one of its nodes.
bool is_named_by(const ClientProgram& client, const NodeGroup& group) {
  const std::string text = joined(client.command, " ") + joined(client.urls, " ") +
                           joined(client.environment, " ", &Variables::value_type::second);
  const auto is_named = [&](const std::string& name) { return text.contains('{' + name + '.'); };
  return is_named(group.name) || std::ranges::any_of(group.nodes, is_named);
}

}  // namespace

std::vector<std::string> unused_groups(sim::World& world, const Deployment& deployment,
                                       const ContactGraph& contacts) {
  const auto [servers, reached] = server_use(world, deployment, contacts);
  std::vector<std::string> names;
  for (const NodeGroup& group : deployment.groups) {
    const auto is_member = [&](sim::NodeId id) {
      return std::ranges::contains(group.nodes, world.node(id).name());
    };
    if (!group.runs_once && std::ranges::any_of(servers, is_member) &&
        std::ranges::none_of(reached, is_member))
      names.push_back(group.name);
  }
  return names;
}

std::optional<std::string> missing_client_contact(sim::World& world, const Deployment& deployment,
                                                  const ContactGraph& contacts,
                                                  const sim::FaultDriver* faults) {
  const auto [servers, reached] = server_use(world, deployment, contacts);
  std::vector<sim::NodeId> twins, originals, victims, named;
  const bool needs_named = faults != nullptr && faults->records().empty();
  const std::vector<std::string> unused = unused_groups(world, deployment, contacts);
  for (const sim::NodeId id : servers) {
    const NodeGroup& group = deployment.group_of(id.value);
    if (deployment.twin)
      (std::ranges::contains(deployment.twin->groups, group.name) ? twins : originals)
          .push_back(id);
    if (needs_named && std::ranges::contains(unused, group.name) &&
        is_named_by(deployment.client, group))
      named.push_back(id);
  }
  if (faults != nullptr) victims = victims_among(servers, deployment, *faults);
  for (const auto& [nodes, name] : {std::pair(&servers, "any server"),
                                    {&twins, "the twin"},
                                    {&originals, "the original"},
                                    {&victims, "a server that had a fault"},
                                    {&named, "a group that their placeholders name"}}) {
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
