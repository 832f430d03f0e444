#include "protocols/raft/spec.hpp"

#include <algorithm>
#include <memory>

#include "protocols/api/settings.hpp"
#include "protocols/raft/client.hpp"
#include "protocols/raft/properties.hpp"
#include "protocols/raft/variants.hpp"

namespace ordeal::protocols::raft {
namespace {

// Returns the terms of the last log entries for display, with committed entries marked as settled.
std::vector<StateRow> state_of(const Raft& server) {
  constexpr LogIndex kShown = 16;
  const Log& log = server.log();
  const LogIndex shown = log.last_index() < kShown ? 1 : log.last_index() - kShown + 1;
  const LogIndex first = std::max(shown, log.before_first() + 1);
  StateRow row{first == 1 ? "log" : "log from " + std::to_string(first), {}, 0};
  for (LogIndex i = first; i <= log.last_index(); ++i) {
    row.cells.push_back(std::to_string(log.term_at(i)));
    if (i <= server.commit_index()) row.settled = row.cells.size();
  }
  return {row};
}

void watch_states(sim::World& world, const StateCallback& report_state) {
  const auto look = [report_state](const auto&, sim::Node& node) {
    if (const Raft* server = node.program<Raft>()) report_state(node, state_of(*server));
  };
  world.watch<Appended>(look);
  world.watch<Truncated>(look);
  world.watch<Committed>(look);
}

// Sends the admin request `admin_request` to each server in turn, since the leader is unknown.
// Returns true on the first `ok`, or false after five rounds.
template <class AdminRequest>
bool ask_leader(const Cluster& cluster, sim::Node& admin, const AdminRequest& admin_request) {
  for (int attempt = 0; attempt < 5; ++attempt) {
    for (const sim::NodeId server : cluster.nodes) {
      const auto reply = admin.call(server, admin_request, std::chrono::seconds(1));
      if (reply && reply->status == Status::ok) return true;
    }
    admin.sleep(std::chrono::milliseconds(100));
  }
  return false;
}

// Replaces `server` with `by`, either by joint consensus or by two single-server changes.
bool replace(const Cluster& cluster, sim::Node& admin, sim::NodeId server, sim::NodeId by) {
  const bool is_joint = SettingsReader(cluster.settings).word("replacement", "joint") == "joint";
  if (is_joint) return ask_leader(cluster, admin, ReplaceMember{server, by});
  return ask_leader(cluster, admin, ChangeMembers{Function::add, by}) &&
         ask_leader(cluster, admin, ChangeMembers{Function::remove, server});
}

std::string operate(const Cluster& cluster, sim::Node& admin, const protocols::Command& command) {
  const auto server = [&](const char* word) {
    return cluster.world.find(command.words.at(word))->id();
  };
  bool is_done = false;
  if (command.name == "transfer") {
    is_done = ask_leader(cluster, admin, TransferLeadership{server("to")});
  } else if (command.name == "replace") {
    is_done = replace(cluster, admin, server("server"), server("by"));
  } else {
    const Function change = command.name == "add" ? Function::add : Function::remove;
    is_done = ask_leader(cluster, admin, ChangeMembers{change, server("server")});
  }
  return is_done ? "" : "no leader completed the command: " + command.name;
}

std::vector<SettingSpec> settings() {
  return {
      {"election_timeout", "timeouts", "150ms..300ms",
       "a server starts an election after this long without hearing from a leader; randomized each "
       "time"},
      {"heartbeat", "timeout", "50ms", "interval between an idle leader's heartbeats"},
      {"rpc_timeout", "timeout", "50ms",
       "a request is retried after this timeout; must exceed a round trip and a sync"},
      {"batch_max", "count", "64", "maximum log entries per message"},
      {"pipeline", "count", "1",
       "maximum AppendEntries messages in flight to an up-to-date follower (pipelining)"},
      {"snapshot_every", "count", "1000000000",
       "a server takes a snapshot after applying this many entries since the last one, and "
       "discards the entries before that one; by default never"},
      {"piece_max", "count", "65536", "maximum snapshot bytes per message"},
      {"members", "count", "1000",
       "number of nodes (the first ones) that are initially voters; the rest are learners and can "
       "be added"},
      {"replacement", "joint|one_by_one", "joint",
       "the replace command uses joint consensus, or adds one member and then removes one"},
      {"pre_vote", "off|on", "off",
       "PreVote: a server starts an election only if a majority has not heard from a leader"},
      {"check_quorum", "off|on", "off",
       "CheckQuorum: a leader steps down if no majority replies within an election timeout"},
      {"follower_reads", "off|on", "off",
       "followers serve reads after getting a read index from the leader"},
      {"leases", "off|on", "off",
       "a leader serves reads locally while its lease guarantees that no other leader exists"},
      {"drift_max", "count", "1000", "with leases: maximum clock drift in parts per million"},
  };
}

// Returns the smallest number of healthy nodes that always includes a majority of the members.
std::size_t serves_with(const Settings& given, std::size_t nodes) {
  const std::uint64_t members = SettingsReader(given).count("members", nodes);
  return nodes - (std::min<std::uint64_t>(members, nodes) - 1) / 2;
}

// Without pre-vote, a candidate that cannot win still deposes every leader. Partial connectivity
// needs check-quorum as well (Howard and Abraham, "Raft does not Guarantee Liveness in the face of
// Network Faults", 2020).
LeaderCondition leader_condition(const Settings& given) {
  const SettingsReader settings(given);
  if (settings.word("pre_vote", "off") == "off") return {{"candidate", "leader"}};
  return {{"leader"}, settings.word("check_quorum", "off") == "on"};
}

std::vector<CommandSpec> commands() {
  return {{"transfer",
           "transfers leadership to another server",
           "{operator: transfer, to: n2}",
           {{"to", "node"}}},
          {"add",
           "promotes a learner to a voting member",
           "{operator: add, server: n4}",
           {{"server", "node"}}},
          {"remove",
           "demotes a voting member to a learner",
           "{operator: remove, server: n1}",
           {{"server", "node"}}},
          {"replace",
           "replaces a voting member with a learner",
           "{operator: replace, server: n1, by: n4}",
           {{"server", "node"}, {"by", "node"}}}};
}

std::vector<std::string> messages() {
  return {"RequestVote",     "Vote",
          "RequestPreVote",  "RequestVoteByOrder",
          "TimeoutNow",      "TransferLeadership",
          "ChangeMembers",   "ReplaceMember",
          "AppendEntries",   "AppendEntriesReply",
          "InstallSnapshot", "InstallSnapshotReply",
          "ReadIndex",       "ReadIndexReply",
          "Command",         "Read",
          "ClientReply"};
}

std::unique_ptr<Client> client_of(const Cluster& cluster, sim::Node& machine, int process,
                                  const ClientOptions& client) {
  const Options options = options_of(cluster);
  // A request takes two round trips: client to leader, and leader to followers.
  const RaftClient::RetryPolicy retry_policy{2 * options.rpc_timeout, options.heartbeat,
                                             options.follower_reads};
  return std::make_unique<RaftClient>(cluster, machine, process, client, retry_policy);
}

std::vector<Prerequisite> prerequisites() {
  return {
      {{"piece_max", "snapshot_forgets_sessions", "snapshot_cuts_newer_entries",
        "forgotten_is_a_conflict"},
       "snapshot_every",
       ""},
      {{"pre_vote_despite_leader"}, "pre_vote", "on"},
      {{"leader_without_majority"}, "check_quorum", "on"},
      {{"drift_max", "lease_ignores_restart", "lease_by_wall_clock", "lease_kept_in_transfer"},
       "leases",
       "on"},
      {{"lease_kept_in_transfer"}, kNeedsCommand, "transfer"},
      {{"members_change_before_own_commit"}, kNeedsCommand, "add|remove|replace"},
      {{"replacement", "replacement_at_once", "joint_change_ends_uncommitted"},
       kNeedsCommand,
       "replace"},
      {{"replacement_at_once", "joint_change_ends_uncommitted"}, "replacement", "joint"},
  };
}

}  // namespace

Options options_of(const Cluster& cluster) {
  const SettingsReader settings(cluster.settings);
  Options options;
  options.servers = cluster.nodes;
  const std::uint64_t members = settings.count("members", cluster.nodes.size());
  const auto count = std::min<std::uint64_t>(members, cluster.nodes.size());
  options.members.assign(cluster.nodes.begin(),
                         cluster.nodes.begin() + static_cast<std::ptrdiff_t>(count));
  options.election_timeout = settings.durations("election_timeout", options.election_timeout);
  options.heartbeat = settings.duration("heartbeat", options.heartbeat);
  options.rpc_timeout = settings.duration("rpc_timeout", options.rpc_timeout);
  options.batch_max = settings.count("batch_max", options.batch_max);
  options.pipeline = settings.count("pipeline", options.pipeline);
  options.snapshot_every = settings.count("snapshot_every", options.snapshot_every);
  options.piece_max = settings.count("piece_max", options.piece_max);
  options.pre_vote = settings.word("pre_vote", "off") == "on";
  options.check_quorum = settings.word("check_quorum", "off") == "on";
  options.follower_reads = settings.word("follower_reads", "off") == "on";
  options.leases = settings.word("leases", "off") == "on";
  options.drift_max = settings.count("drift_max", options.drift_max);
  options.rules = rules_of(variants(), cluster.variant);
  return options;
}

ProtocolSpec spec() {
  ProtocolSpec spec;
  spec.name = "raft";
  spec.about =
      "Raft: a replicated key-value store with an elected leader and a log on every server";
  spec.paper = "D. Ongaro, J. Ousterhout: In Search of an Understandable Consensus Algorithm, 2014";
  spec.variants = rows_of(variants());
  spec.prerequisites = prerequisites();
  spec.settings = settings();
  spec.workloads = {"register"};
  spec.messages = messages();
  spec.roles = {{"follower", "candidate", "leader"}};
  spec.failpoints = {"entry_appended_unsynced", "committed_before_reply",
                     "vote_cast_unsynced",      "vote_granted",
                     "snapshot_taken",          "leadership_offered"};
  spec.rare = {
      {{"RequestPreVote"}, "pre_vote", "on"},
      {{"InstallSnapshot", "InstallSnapshotReply", "snapshot_taken"}, "snapshot_every", ""},
      {{"ReadIndex", "ReadIndexReply"}, "follower_reads", "on"},
      {{"RequestVoteByOrder", "TimeoutNow", "TransferLeadership", "leadership_offered"}, "", ""},
      {{"ChangeMembers", "ReplaceMember"}, "", ""},
  };
  spec.commands = commands();
  spec.role_number = "term";
  spec.serves_with = serves_with;
  spec.leader_condition = leader_condition;
  spec.boot = [](const Cluster& cluster, sim::NodeId) {
    return sim::runs<Raft>(options_of(cluster));
  };
  spec.client = client_of;
  spec.operate = operate;
  spec.properties = [](const Cluster& cluster) -> std::unique_ptr<Properties> {
    return std::make_unique<RaftProperties>(cluster.world, options_of(cluster));
  };
  spec.watch_states = watch_states;
  return spec;
}

}  // namespace ordeal::protocols::raft
