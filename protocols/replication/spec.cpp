#include "protocols/replication/spec.hpp"

#include <memory>

#include "protocols/api/settings.hpp"
#include "protocols/api/variant.hpp"
#include "protocols/replication/client.hpp"
#include "protocols/replication/properties.hpp"
#include "protocols/replication/view_service.hpp"

namespace ordeal::protocols::replication {
namespace {

const std::vector<Variant<Rules>>& variants() {
  static const std::vector<Variant<Rules>> rows = {
      {{"update_without_sync",
        "a server acknowledges an update before syncing it: a crash may lose the update"},
       &Rules::update_is_synced},
      {{"retry_applies_twice",
        "a retried command is applied twice: it undoes the commands in between"},
       &Rules::retry_applies_once},
      {{"obey_old_leader",
        "backups keep accepting updates from a deposed leader: the updates that it acknowledges "
        "are lost"},
       &Rules::old_view_is_refused},
      {{"restart_in_old_view",
        "a restarted server stays in its old view, although it has forgotten what it sent in that "
        "view"},
       &Rules::new_incarnation_needs_view},
      {{"skip_the_silent",
        "a leader stops waiting for an unresponsive backup that is still in the view: that backup "
        "may lead the next view without acknowledged updates"},
       &Rules::removal_comes_first},
      {{"joiner_counts_late",
        "a leader waits for a joining server only after the view service confirms the join: that "
        "server may already lead, without acknowledged updates"},
       &Rules::joiner_counts_at_once},
      {{"outsider_leads",
        "any server may lead the next view, even one that was not in the previous view and lacks "
        "its updates"},
       &Rules::member_leads},
      {{"first_in_line_leads",
        "the first backup becomes leader instead of the most up-to-date one: with one "
        "acknowledgment it may lack the update"},
       &Rules::most_advanced_leads},
  };
  return rows;
}

std::string object(const Settings& given, std::size_t) {
  const SettingsReader settings(given);
  const bool is_chain = settings.word("shape", "star") == "chain";
  if (is_chain && settings.word("acknowledged_by", "all") != "all") {
    return "acknowledged_by needs shape: star; a chain replies when its tail has the command";
  }
  if (!is_chain && settings.word("reads", "in_order") == "tail") {
    return "reads: tail needs shape: chain";
  }
  const Options defaults;
  const bool is_patient = settings.duration("patience", defaults.failure_timeout) >
                          2 * settings.duration("round_timeout", defaults.round_timeout);
  return is_patient ? ""
                    : "patience must be longer than two round_timeouts, or one lost message causes "
                      "a failover";
}

std::string operate(const Cluster& cluster, sim::Node& admin, const protocols::Command& command) {
  const std::string& name = command.words.at("server");
  const sim::NodeId service = options_of(cluster).view_service;
  const Promote order{cluster.world.find(name)->id()};
  const auto promoted = admin.call(service, order, std::chrono::seconds(1));
  return promoted && promoted->is_done ? "" : name + " cannot lead";
}

// Reports each server's update count, view number and stored values, for diagrams.
void watch_states(sim::World& world, const StateCallback& report_state) {
  const auto look = [report_state](const auto&, sim::Node& node) {
    const Server* server = node.program<Server>();
    if (server == nullptr) return;
    std::vector<StateRow> rows = {
        {"updates", {std::to_string(server->store().position())}},
        {"view", {std::to_string(server->view().number)}},
    };
    for (const auto& [key, value] : server->store().contents().values) {
      rows.push_back({key, {std::to_string(value)}});
    }
    report_state(node, rows);
  };
  world.watch<Wrote>(look);
  world.watch<Followed>(look);
}

}  // namespace

Options options_of(const Cluster& cluster) {
  const SettingsReader settings(cluster.settings);
  Options options;
  options.rules = rules_of(variants(), cluster.variant);
  options.servers = cluster.nodes;
  // The view service is the first node after the servers; `ProtocolSpec::add_auxiliary_nodes` adds
  // it.
  options.view_service = sim::NodeId{static_cast<std::uint32_t>(cluster.nodes.size())};
  options.is_chain = settings.word("shape", "star") == "chain";
  const std::string by = settings.word("acknowledged_by", "all");
  options.acknowledged_by = by == "all"   ? AcknowledgedBy::all
                            : by == "one" ? AcknowledgedBy::one
                                          : AcknowledgedBy::none;
  const std::string reads = settings.word("reads", "in_order");
  options.reads = reads == "in_order" ? Reads::in_order
                  : reads == "tail"   ? Reads::tail
                                      : Reads::anybody;
  options.fails_over = settings.word("failover", "automatic") == "automatic";
  options.heartbeat = settings.duration("heartbeat", options.heartbeat);
  options.round_timeout = settings.duration("round_timeout", options.round_timeout);
  options.failure_timeout = settings.duration("patience", options.failure_timeout);
  return options;
}

ProtocolSpec spec() {
  ProtocolSpec spec;
  spec.name = "replication";
  spec.about = "primary-backup or chain replication: synchronous, semi-synchronous or asynchronous";
  spec.paper =
      "N. Budhiraja, K. Marzullo, F. Schneider, S. Toueg: The Primary-Backup Approach, 1993; R. "
      "van Renesse, F. Schneider: Chain Replication, 2004";
  spec.variants = rows_of(variants());
  spec.settings = {
      {"shape", "star|chain", "star",
       "the leader sends updates to all backups (primary-backup), or each server forwards them to "
       "the next (chain replication)"},
      {"acknowledged_by", "all|one|none", "all",
       "the backups that must have a command before the client gets a reply"},
      {"reads", "in_order|tail|anybody", "in_order",
       "reads are ordered with the updates, or served from the local state of the chain's tail or "
       "of any server"},
      {"failover", "automatic|manual", "automatic",
       "failover is automatic, or waits for an operator to promote a server"},
      {"heartbeat", "timeout", "50ms",
       "interval between a server's heartbeats to the view service"},
      {"round_timeout", "timeout", "100ms",
       "an update is resent to a backup after this timeout; must exceed a round trip and a sync "
       "(in a chain, per server)"},
      {"patience", "timeout", "400ms", "a server that is silent for this long is replaced"},
  };
  spec.workloads = {"register"};
  spec.commands = {{"promote",
                    "makes the given server the leader in place of the current one",
                    "{operator: promote, server: n2}",
                    {{"server", "node"}}}};
  spec.messages = {"Command", "ClientReply", "Copy",    "Update",   "Held", "Alive",
                   "View",    "Propose",     "Promote", "Promoted", "Stop", "Standing"};
  spec.roles = {{"leader", "backup", "outsider"}};
  spec.failpoints = {"held", "waits"};
  spec.role_number = "view";
  spec.object = object;
  spec.boot = [](const Cluster& cluster, sim::NodeId) {
    return sim::runs<Server>(options_of(cluster));
  };
  spec.add_auxiliary_nodes = [](const Cluster& cluster) {
    const auto boot = sim::runs<ViewService>(options_of(cluster));
    cluster.world.start(cluster.world.add_node("views", boot).id());
  };
  spec.client = [](const Cluster& cluster, sim::Node& machine, int process,
                   const ClientOptions& client) -> std::unique_ptr<Client> {
    return std::make_unique<ReplicationClient>(cluster, machine, process, options_of(cluster),
                                               client);
  };
  spec.operate = operate;
  spec.properties = [](const Cluster& cluster) -> std::unique_ptr<Properties> {
    return std::make_unique<ReplicationProperties>(cluster.world, cluster.nodes.size());
  };
  spec.watch_states = watch_states;
  return spec;
}

}  // namespace ordeal::protocols::replication
