#include "tools/backends/servers/client_contacts.hpp"

#include <algorithm>

#include "tools/backends/servers/script_source.hpp"
#include "tools/backends/servers/script_source_patterns.hpp"
#include "tools/backends/supervisor/shell_utilities.hpp"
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

std::vector<std::string> groups_without_use(sim::World& world, const Deployment& deployment,
                                            const ServerUse& use) {
  const auto& [servers, reached] = use;
  std::vector<std::string> names;
  for (const NodeGroup& group : deployment.groups) {
    const auto is_member = [&](sim::NodeId id) {
      return std::ranges::contains(group.nodes, world.node(id).name());
    };
    if (!group.runs_once && !group.is_auxiliary && std::ranges::any_of(servers, is_member) &&
        std::ranges::none_of(reached, is_member))
      names.push_back(group.name);
  }
  return names;
}

// Returns true if a placeholder of `client` names `group` or one of its nodes.
bool is_named_by(const ClientProgram& client, const NodeGroup& group) {
  const std::string text = joined(client.command, " ") + joined(client.urls, " ") +
                           joined(client.environment, " ", &Variables::value_type::second);
  const auto is_named = [&](const std::string& name) { return text.contains('{' + name + '.'); };
  return is_named(group.name) || std::ranges::any_of(group.nodes, is_named);
}

bool is_named_like_mock(const std::string& name) {
  static const LogPattern mock("mock|exporter|(^|[^a-z])(stub|fake|prism)s?([^a-z]|$)");
  return mock.match(lower_case(name)).has_value();
}

bool is_auxiliary(const NodeGroup& group) {
  static const LogPattern support(
      "proxy|mail(hog|pit|catcher|dev)|adminer|pgadmin|sidecar|prometheus|grafana|jaeger|zipkin|"
      "nginx|envoy|traefik|caddy|statsd|(^|[^a-z])otel|"
      "^(cache|memcached|metrics|gateway|lb|docs|swagger|dashboard|admin|console|ui)$");
  if (group.stated.contains("auxiliary")) return group.is_auxiliary;
  return !group.replicas &&
         (is_named_like_mock(group.name) || support.match(lower_case(group.name)));
}

bool is_named_like_application(const NodeGroup& group) {
  static const LogPattern name("^(api|app|application|backend|server|service)$");
  return name.match(lower_case(group.name)).has_value();
}

// Returns the file name of the program or of its script.
std::string program_name(const sim::process::ExecutedProgram& program) {
  return first_word(step_name(program));
}

}  // namespace

void NodePrograms::on_program_start(const sim::process::ExecutedProgram& program, int process) {
  others_.erase(process);
  if (!has_other_sender_ && !is_shell_utility(program.name) &&
      !is_named_like_mock(program_name(program)))
    others_.insert(process);
}

void NodePrograms::on_network_use(sim::process::Host& host, int process) {
  if (has_other_sender_) return;
  const auto sender = host.find_process(process).value_or(sim::process::RunningProcess{});
  const std::string name = program_name({sender.name, sender.arguments});
  has_other_sender_ = !is_named_like_mock(name);
  mock_ = name;
}

std::optional<std::string> missing_system_contact(
    sim::World& world, const Deployment& deployment, const ContactGraph& contacts,
    const std::map<sim::NodeId, NodePrograms>& programs) {
  const ServerUse use = server_use(world, deployment, contacts);
  const auto& [servers, reached] = use;
  const std::vector<std::string> unused = groups_without_use(world, deployment, use);
  for (const NodeGroup& group : deployment.groups) {
    const auto is_reached = [&](const auto& name) {
      return reached.contains(world.find(name)->id());
    };
    if (group.stated.contains("auxiliary") && !group.is_auxiliary &&
        std::ranges::none_of(group.nodes, is_reached)) {
      return "no test or client exchanged data with " + group.name +
             ", which has `auxiliary: false`; check the addresses that they use";
    }
  }
  // Beside an idle application, a group with any other name may only support it.
  const bool has_idle_application = std::ranges::any_of(deployment.groups, [&](const auto& group) {
    return is_named_like_application(group) && !is_auxiliary(group) && !group.replicas &&
           std::ranges::contains(unused, group.name);
  });
  std::optional<std::string> helper, idle;
  bool has_used_system = false;
  for (const sim::NodeId id : servers) {
    const NodeGroup& group = deployment.group_of(id.value);
    const bool is_stated = group.stated.contains("auxiliary");
    const bool is_unused = std::ranges::contains(unused, group.name);
    const sim::process::Host* host = sim::process::Host::of(world.node(id));
    const bool has_several_ports = host != nullptr && host->listened_ports().size() > 1;
    const auto mock = has_several_ports && !is_stated && programs.contains(id)
                          ? programs.at(id).only_sender()
                          : std::nullopt;
    if (is_auxiliary(group) || (has_idle_application && !is_stated && !is_unused &&
                                !group.replicas && !is_named_like_application(group))) {
      if (reached.contains(id)) helper = group.name;
    } else if (is_unused && !group.replicas) {
      idle = group.name;
    } else if (reached.contains(id) && mock) {
      helper = *mock;
      idle = "the server of " + group.name;
    } else {
      has_used_system |= reached.contains(id);
    }
  }
  if (has_used_system || !helper || !idle) return std::nullopt;
  return "the tests and clients exchanged data with " + *helper + ", but not with " + *idle +
         "; check the addresses that they use, or give the group under test `auxiliary: false`";
}

std::optional<std::string> missing_test_contact(sim::World& world, const Deployment& deployment,
                                                const ContactGraph& contacts) {
  const TestPlan& plan = *deployment.tests;
  const ServerUse use = server_use(world, deployment, contacts);
  const std::vector<std::string> unused = groups_without_use(world, deployment, use);
  if (!use.reached.empty() || unused.empty() ||
      (plan.parallel.empty() && plan.once.empty() && plan.finally.empty()))
    return std::nullopt;
  return "no test exchanged data with " + joined(unused, " or ") +
         "; check the tests' addresses, and whether they were skipped. Give a group that they do "
         "not need `auxiliary: true`";
}

std::vector<std::string> unused_groups(sim::World& world, const Deployment& deployment,
                                       const ContactGraph& contacts) {
  return groups_without_use(world, deployment, server_use(world, deployment, contacts));
}

std::optional<std::string> missing_client_contact(sim::World& world, const Deployment& deployment,
                                                  const ContactGraph& contacts,
                                                  const sim::FaultDriver* faults) {
  const ServerUse use = server_use(world, deployment, contacts);
  const auto& [servers, reached] = use;
  std::vector<sim::NodeId> twins, originals, victims, named;
  const bool needs_named = faults != nullptr && faults->records().empty();
  const std::vector<std::string> unused = groups_without_use(world, deployment, use);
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
