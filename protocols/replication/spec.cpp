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
        "a server says that it has what is not on its disk: after a crash nobody may have it"},
       &Rules::update_is_synced},
      {{"retry_applies_twice",
        "a command that its client sends again is applied again: what came in between is undone"},
       &Rules::retry_applies_once},
      {{"obey_old_leader",
        "backups go on helping a leader that was replaced: what it acknowledges is lost"},
       &Rules::old_view_is_refused},
      {{"restart_in_old_view",
        "who restarts goes on in the view that it was in, and has forgotten what it told the "
        "others in it"},
       &Rules::new_incarnation_needs_view},
      {{"skip_the_silent",
        "a leader does not wait for a backup that keeps silent, though it is still in the view and "
        "can lead the next: it lacks what was acknowledged"},
       &Rules::removal_comes_first},
      {{"joiner_counts_late",
        "a leader asks to let a server in, and answers clients without it until it hears that it "
        "is in: it may lead by then"},
       &Rules::joiner_counts_at_once},
      {{"outsider_leads",
        "any server may lead the next view, also one that was not in the last and lacks what was "
        "done there"},
       &Rules::member_leads},
      {{"first_in_line_leads",
        "the first backup leads, not the most advanced: with one acknowledgment that is the one "
        "that lacks it"},
       &Rules::most_advanced_leads},
  };
  return rows;
}

std::string object(const Settings& given, std::size_t) {
  const SettingsReader settings(given);
  const bool is_chain = settings.word("shape", "star") == "chain";
  if (is_chain && settings.word("acknowledged_by", "all") != "all") {
    return "acknowledged_by is for a star: a chain answers when its tail has the command";
  }
  if (!is_chain && settings.word("reads", "in_order") == "tail") {
    return "reads: tail needs shape: chain";
  }
  const Options defaults;
  const bool is_patient = settings.duration("patience", defaults.failure_timeout) >
                          2 * settings.duration("round_timeout", defaults.round_timeout);
  return is_patient ? ""
                    : "patience is not longer than two round_timeouts: one lost message ends it";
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
  spec.about = "one leader and its backups, or a chain: acknowledged by all, by one or by none";
  spec.paper =
      "N. Budhiraja, K. Marzullo, F. Schneider, S. Toueg: The Primary-Backup Approach, 1993; R. "
      "van Renesse, F. Schneider: Chain Replication, 2004";
  spec.variants = rows_of(variants());
  spec.settings = {
      {"shape", "star|chain", "star",
       "the leader tells all backups, or each server tells the next"},
      {"acknowledged_by", "all|one|none", "all",
       "the backups that must have a command before its client is answered"},
      {"reads", "in_order|tail|anybody", "in_order",
       "a read takes its place among the updates; or the tail of a chain, or whoever is asked, "
       "answers from what it has"},
      {"failover", "automatic|manual", "automatic",
       "a silent leader is replaced, or waits for an operator to promote another"},
      {"heartbeat", "timeout", "50ms", "servers tell the view service this often that they live"},
      {"round_timeout", "timeout", "100ms",
       "a backup that did not answer for so long is told again; more than a round trip and a sync, "
       "in a chain for each server"},
      {"patience", "timeout", "400ms", "who was silent for so long is replaced"},
  };
  spec.workloads = {"register"};
  spec.commands = {{"promote",
                    "lets that server lead, and replaces the leader there is",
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
