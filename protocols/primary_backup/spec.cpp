#include "protocols/primary_backup/spec.hpp"

#include <memory>

#include "protocols/api/settings.hpp"
#include "protocols/api/variant.hpp"
#include "protocols/primary_backup/client.hpp"
#include "protocols/primary_backup/properties.hpp"
#include "protocols/primary_backup/view_service.hpp"

namespace ordeal::protocols::primary_backup {
namespace {

const std::vector<Variant<Rules>>& variants() {
  static const std::vector<Variant<Rules>> rows = {
      {{"update_without_sync",
        "a server acknowledges an update before syncing it: a crash may lose the update"},
       &Rules::update_is_synced},
      {{"retry_applies_twice",
        "a retried command is applied twice: it undoes the commands in between"},
       &Rules::retry_applies_once},
      {{"accept_deposed_leader",
        "backups keep accepting updates from a deposed leader: the updates that it acknowledges "
        "are lost"},
       &Rules::old_view_is_refused},
      {{"restart_in_old_view",
        "a restarted server stays in its old view, although it has forgotten what it sent in that "
        "view"},
       &Rules::new_incarnation_needs_view},
      {{"skip_unresponsive_backup",
        "a leader stops waiting for an unresponsive backup that is still in the view: that backup "
        "may lead the next view without acknowledged updates"},
       &Rules::wait_until_backup_removed},
      {{"ignore_joining_replica",
        "a leader waits for a joining server only after the view service confirms the join: that "
        "server may already lead, without acknowledged updates"},
       &Rules::wait_for_joining_backup},
      {{"promote_non_member",
        "any server may lead the next view, even one that was not in the previous view and lacks "
        "its updates"},
       &Rules::primary_from_last_view},
      {{"promote_first_backup",
        "the first backup becomes leader instead of the most up-to-date one: with one "
        "acknowledgment it may lack the update"},
       &Rules::promote_most_up_to_date},
  };
  return rows;
}

std::vector<Setting> settings(Options& options) {
  return {
      Setting::choice("shape", options.is_chain, {{"star", false}, {"chain", true}},
                      "the leader sends updates to all backups (primary-backup), or each server "
                      "forwards them to the next (chain replication)"),
      Setting::choice("acknowledged_by", options.acknowledged_by,
                      {{"all", AcknowledgedBy::all},
                       {"one", AcknowledgedBy::one},
                       {"none", AcknowledgedBy::none}},
                      "the backups that must have a command before the client gets a reply"),
      Setting::choice("reads", options.reads,
                      {{"in_order", Reads::in_order}, {"tail", Reads::tail}, {"any", Reads::any}},
                      "reads are ordered with the updates, or served from the local state of "
                      "the chain's tail or of any server"),
      Setting::choice("failover", options.fails_over, {{"automatic", true}, {"manual", false}},
                      "failover is automatic, or waits for an operator to promote a server"),
      Setting::timeout("heartbeat", options.heartbeat,
                       "interval between a server's heartbeats to the view service"),
      Setting::timeout("round_timeout", options.round_timeout,
                       "an update is resent to a backup after this timeout; must exceed a round "
                       "trip and a sync (in a chain, per server)"),
      Setting::timeout("failure_timeout", options.failure_timeout,
                       "a server that is silent for this long is replaced"),
  };
}

std::string validate_settings(const Settings& values, std::size_t) {
  const Options options = parse_settings(settings, values);
  if (options.is_chain && options.acknowledged_by != AcknowledgedBy::all) {
    return "acknowledged_by needs shape: star; a chain replies when its tail has the command";
  }
  if (!options.is_chain && options.reads == Reads::tail) {
    return "reads: tail needs shape: chain";
  }
  const bool survives_a_lost_message = options.failure_timeout > 2 * options.round_timeout;
  return survives_a_lost_message
             ? ""
             : "failure_timeout must be longer than two round_timeouts, or one lost message causes "
               "a failover";
}

std::string run_command(const Cluster& cluster, sim::Node& admin,
                        const protocols::Command& command) {
  const std::string& name = command.args.at("server");
  const sim::NodeId service = options_of(cluster).view_service;
  const Promote order{cluster.world.find(name)->id()};
  const auto promoted = admin.call(service, order, std::chrono::seconds(1));
  return promoted && promoted->is_done ? "" : name + " cannot lead";
}

// Reports each server's update count, view number and stored values, for diagrams.
void watch_states(sim::World& world, const StateCallback& report_state) {
  const auto report = [report_state](const auto&, sim::Node& node) {
    const Server* server = node.program<Server>();
    if (server == nullptr) return;
    std::vector<StateRow> rows = {
        {"updates", {std::to_string(server->store().position())}},
        {"view", {std::to_string(server->view().number)}},
    };
    for (const auto& [key, value] : server->store().snapshot().values) {
      rows.push_back({key, {std::to_string(value)}});
    }
    report_state(node, rows);
  };
  world.watch<CommandApplied>(report);
  world.watch<BackupUpdated>(report);
}

}  // namespace

Options options_of(const Cluster& cluster) {
  Options options = parse_settings(settings, cluster.settings);
  options.rules = rules_of(variants(), cluster.variant);
  options.servers = cluster.nodes;
  // The view service is the first node after the servers; `ProtocolSpec::add_auxiliary_nodes` adds
  // it.
  options.view_service = sim::NodeId{static_cast<std::uint32_t>(cluster.nodes.size())};
  return options;
}

ProtocolSpec spec() {
  ProtocolSpec spec;
  spec.name = "primary_backup";
  spec.about = "primary-backup or chain replication: synchronous, semi-synchronous or asynchronous";
  spec.paper =
      "N. Budhiraja, K. Marzullo, F. Schneider, S. Toueg: The Primary-Backup Approach, 1993; R. "
      "van Renesse, F. Schneider: Chain Replication, 2004";
  spec.variants = variant_specs(variants());
  spec.settings = setting_specs(settings);
  spec.workloads = {"register"};
  spec.commands = {{"promote",
                    "makes the given server the leader in place of the current one",
                    "{operator: promote, server: n2}",
                    {{"server", "node"}}}};
  spec.messages = {"Command", "ClientReply", "Copy",    "Update",   "Held", "Alive",
                   "View",    "Propose",     "Promote", "Promoted", "Stop", "Standing"};
  spec.roles = {{"leader", "backup", "outsider"}};
  spec.failpoints = {"update_synced", "awaiting_acks"};
  spec.role_number = "view";
  spec.validate_settings = validate_settings;
  spec.fuzz = fuzz_spec;
  spec.boot = [](const Cluster& cluster, sim::NodeId) {
    return sim::runs<Server>(options_of(cluster));
  };
  spec.add_auxiliary_nodes = [](const Cluster& cluster) {
    const auto boot = sim::runs<ViewService>(options_of(cluster));
    cluster.world.start(cluster.world.add_node("views", boot).id());
  };
  spec.client = [](const Cluster& cluster, sim::Node& machine, int process,
                   const ClientOptions& client) -> std::unique_ptr<Client> {
    return std::make_unique<PrimaryBackupClient>(cluster, machine, process, options_of(cluster),
                                                 client);
  };
  spec.run_command = run_command;
  spec.properties = [](const Cluster& cluster) -> std::unique_ptr<Properties> {
    return std::make_unique<PrimaryBackupProperties>(cluster.world, cluster.nodes.size());
  };
  spec.watch_states = watch_states;
  return spec;
}

}  // namespace ordeal::protocols::primary_backup
