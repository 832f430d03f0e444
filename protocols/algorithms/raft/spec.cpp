#include "protocols/algorithms/raft/spec.hpp"

#include <algorithm>
#include <memory>

#include "protocols/algorithms/raft/api.hpp"
#include "protocols/algorithms/raft/variants.hpp"
#include "protocols/api/factories.hpp"
#include "protocols/api/settings.hpp"
#include "protocols/lib/key_value.hpp"

namespace ordeal::protocols::raft {
namespace {

std::vector<Setting> consensus_settings(Options& options) {
  return {
      Setting::timeout_range("election_timeout", options.election_timeout,
                             "a server starts an election after this long without hearing from a "
                             "leader; randomized each time"),
      Setting::timeout("heartbeat", options.heartbeat,
                       "interval between an idle leader's heartbeats"),
      Setting::timeout("rpc_timeout", options.rpc_timeout,
                       "timeout before a request is retried; must exceed a round trip and a sync"),
      Setting::count("batch_max", options.batch_max, "maximum log entries per message").tunable(),
      Setting::count("pipeline", options.pipeline,
                     "maximum AppendEntries messages in flight to an up-to-date follower "
                     "(pipelining)")
          .tunable(),
      Setting::count("snapshot_every", options.snapshot_every,
                     "a server takes a snapshot after applying this many entries since the "
                     "last one, and discards the entries before that one; by default never")
          .tunable(),
      Setting::count("snapshot_chunk_max", options.snapshot_chunk_max,
                     "maximum snapshot bytes per message")
          .tunable()
          .needs_non_default(options.snapshot_every),
      Setting::count("members", options.member_count,
                     "at most this many nodes (the first) are initially voters; the rest are "
                     "learners and can be added"),
      Setting::choice("replacement", options.uses_joint_consensus,
                      {{"joint", true}, {"one_by_one", false}},
                      "the replace command uses joint consensus, or adds one member and then "
                      "removes one")
          .tunable()
          .needs_command("replace"),
  };
}

std::vector<Setting> settings(Options& options) {
  std::vector<Setting> all = consensus_settings(options);
  all.insert(
      all.end(),
      {Setting::on_off("pre_vote", options.pre_vote,
                       "PreVote: a server starts an election only if a majority has not heard "
                       "from a leader")
           .tunable(),
       Setting::on_off("check_quorum", options.check_quorum,
                       "CheckQuorum: a leader steps down if no majority replies within an "
                       "election timeout")
           .tunable(),
       Setting::on_off("follower_reads", options.follower_reads,
                       "followers serve reads after getting a read index from the leader")
           .tunable(),
       Setting::on_off("leases", options.leases,
                       "a leader serves reads locally while its lease guarantees that no other "
                       "leader exists"),
       Setting::count("drift_max", options.drift_max,
                      "with leases: maximum clock drift in parts per million")
           .needs(options.leases),
       Setting::choice("sessions", options.preassigns_sessions,
                       {{"preassigned", true}, {"registered", false}},
                       "the first 256 simulated client processes have a session from the start, or "
                       "each registers one before its first write, as real clients always do")
           .tunable(),
       Setting::count("sessions_max", options.sessions_max,
                      "maximum registered sessions; a new one expires the least recently used")
           .tunable()});
  return all;
}

// Sends the admin request `admin_request` to each server in turn, since the leader is unknown.
// Returns true on the first `ok`, or false after five rounds. `change` is its effect, if any.
template <class AdminRequest>
bool call_leader(const Cluster& cluster, sim::Node& admin, const AdminRequest& admin_request,
                 const std::optional<ConfigurationChange>& change = {}) {
  for (int attempt = 0; attempt < 5; ++attempt) {
    for (const sim::NodeId server : cluster.nodes) {
      const sim::Time sent_at = cluster.world.now();
      const auto reply = admin.call(server, admin_request, std::chrono::seconds(1));
      const bool is_done = reply && reply->status == Status::ok;
      if (change && (is_done || (reply && reply->status == Status::mismatch)))
        admin.emit(ChangeAnswered{*change, is_done, cluster.world.now() - sent_at});
      if (is_done) return true;
    }
    admin.sleep(std::chrono::milliseconds(100));
  }
  return false;
}

bool change_members(const Cluster& cluster, sim::Node& admin, bool adds, sim::NodeId server) {
  ConfigurationChange change;
  (adds ? change.added : change.removed) = server;
  return call_leader(cluster, admin, ChangeMembers{adds, server}, change);
}

// Replaces `server` with `by`, either by joint consensus or by two single-server changes.
bool replace(const Cluster& cluster, sim::Node& admin, sim::NodeId server, sim::NodeId by) {
  const bool is_joint = parse_settings(settings, cluster.settings).uses_joint_consensus;
  if (is_joint) return call_leader(cluster, admin, ReplaceMember{server, by}, {{by, server}});
  return change_members(cluster, admin, true, by) && change_members(cluster, admin, false, server);
}

CommandStatus run_command(const Cluster& cluster, sim::Node& admin,
                          const protocols::Command& command) {
  const auto server = [&](const char* argument) {
    return cluster.world.find(command.args.at(argument))->id();
  };
  bool is_done = false;
  if (command.name == "transfer") {
    is_done = call_leader(cluster, admin, TransferLeadership{server("to")});
  } else if (command.name == "replace") {
    is_done = replace(cluster, admin, server("server"), server("by"));
  } else {
    is_done = change_members(cluster, admin, command.name == "add", server("server"));
  }
  return is_done ? CommandStatus() : "no leader completed the command: " + command.name;
}

// Returns the smallest number of healthy nodes that always includes a majority of the members.
std::size_t min_healthy_nodes(const Settings& values, std::size_t nodes) {
  const std::uint64_t members = parse_settings(settings, values).member_count;
  return nodes - (std::min<std::uint64_t>(members, nodes) - 1) / 2;
}

// Without pre-vote, a candidate that cannot win still deposes every leader. Partial connectivity
// needs check-quorum as well (Howard and Abraham, "Raft does not Guarantee Liveness in the face of
// Network Faults", 2020).
LeaderCondition leader_condition(const Settings& values) {
  const Options options = parse_settings(settings, values);
  if (!options.pre_vote) return {{"candidate", "leader"}};
  return {{"leader"}, options.check_quorum};
}

std::vector<CommandSpec> commands() {
  std::vector<CommandSpec> all = {{"transfer",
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
  for (CommandSpec& command : all) command.is_remote = true;
  return all;
}

// Another order would change the faults of every seed. `Raft` adds the remaining messages.
std::vector<std::string> messages() {
  return messages_of<RequestVote, Vote, RequestPreVote, RequestTransferVote, TimeoutNow,
                     TransferLeadership, ChangeMembers, ReplaceMember, AppendEntries,
                     InstallSnapshot, ReadIndex, key_value::Store, key_value::ClientReply,
                     rsm::RegisterClient, Raft>();
}

std::unique_ptr<Client> client_of(const Cluster& cluster, sim::Node& machine, ProcessNumber process,
                                  const ClientOptions& client) {
  const Options options = options_of(cluster);
  // A request takes two round trips: client to leader, and leader to followers.
  const rsm::RetryPolicy policy{client.timeout, 2 * options.rpc_timeout, options.heartbeat,
                                client.retries};
  if (!options.preassigns_sessions) process += ProcessNumber{rsm::kPreassignedSessions};
  return std::make_unique<key_value::StoreClient>(
      rsm::ServiceClient(machine, cluster.nodes, policy, process), "term", options.follower_reads);
}

std::vector<ConditionalNames> conditional_names() {
  return {
      {type_names<RequestPreVote>(), "pre_vote", "on"},
      {messages_of<rsm::RegisterClient>(), "sessions", "registered"},
      {messages_of<InstallSnapshot>(), "snapshot_every"},
      {{"snapshot_taken"}, "snapshot_every"},
      {messages_of<ReadIndex>(), "follower_reads", "on"},
      {type_names<RequestTransferVote, TimeoutNow, TransferLeadership, ChangeMembers,
                  ReplaceMember>(),
       kNeedsAnyCommand},
      {{"leadership_offered"}, kNeedsAnyCommand},
      {messages_of<FetchEntries, FetchSnapshot>(), kNeedsDamage},
  };
}

}  // namespace

Options options_of(const Cluster& cluster) {
  Options options = parse_options(settings, variants, cluster);
  options.servers = cluster.nodes;
  const auto count = std::min<std::uint64_t>(options.member_count, cluster.nodes.size());
  options.members.assign(cluster.nodes.begin(),
                         cluster.nodes.begin() + static_cast<std::ptrdiff_t>(count));
  return options;
}

ProtocolSpec spec() {
  ProtocolSpec spec;
  spec.name = "raft";
  spec.paper = "D. Ongaro, J. Ousterhout: In Search of an Understandable Consensus Algorithm, 2014";
  declare_options(spec, settings, variants);
  spec.clients.workloads = {"register"};
  spec.vocabulary.messages = messages();
  spec.vocabulary.roles = {{"follower", "candidate", "leader"}};
  spec.vocabulary.failpoints = {"entry_appended_unsynced", "committed_before_reply",
                                "vote_cast_unsynced",      "vote_granted",
                                "snapshot_taken",          "leadership_offered"};
  spec.vocabulary.conditional_names = conditional_names();
  spec.admin.commands = commands();
  spec.vocabulary.role_number = "term";
  spec.availability.min_healthy_nodes = min_healthy_nodes;
  spec.availability.leader_condition = leader_condition;
  spec.fuzz = fuzz_spec;
  spec.boot = [](const Cluster& cluster, sim::NodeId) {
    return key_value::server(replica_options(options_of(cluster)));
  };
  spec.client = client_of;
  spec.admin.run_command = run_command;
  spec.properties = properties_factory<RaftProperties>(options_of);
  spec.diagrams.watch_states = watch_states;
  return spec;
}

}  // namespace ordeal::protocols::raft
