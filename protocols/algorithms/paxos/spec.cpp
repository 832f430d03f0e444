#include "protocols/algorithms/paxos/spec.hpp"

#include <algorithm>
#include <memory>

#include "protocols/algorithms/paxos/api.hpp"
#include "protocols/api/factories.hpp"
#include "protocols/api/variant.hpp"
#include "protocols/lib/key_value.hpp"

namespace ordeal::protocols::paxos {
namespace {

std::vector<Variant> consensus_variants(Options& options) {
  return {
      Variant("break_promises", options.rules.promise_is_kept,
              "an acceptor ignores its promises: an old proposer gets its value chosen after a "
              "different value was chosen"),
      Variant("promise_without_sync", options.rules.promise_is_synced,
              "an acceptor sends a promise before syncing it: after a crash it breaks the promise"),
      Variant("vote_without_sync", options.rules.vote_is_synced,
              "an acceptor acknowledges a proposal before syncing it: a crash may lose the chosen "
              "value"),
      Variant("shared_ballots", options.rules.ballot_is_unique,
              "ballots do not include the proposer's ID: two proposers get promises for the same "
              "ballot"),
      Variant("ignore_accepted_values", options.rules.adopts_accepted_value,
              "a proposer proposes its own value and ignores accepted values: two values are "
              "chosen"),
      Variant("any_accepted_value", options.rules.adopts_highest_ballot,
              "a proposer adopts the first accepted value reported instead of the one with the "
              "highest ballot: an older value replaces the chosen one"),
      Variant("disjoint_quorums", options.rules.quorums_intersect,
              "the phase 1 quorum is one too small: a new proposer may miss the chosen value"),
      Variant("duel_without_backoff", options.rules.preempted_backs_off,
              "a preempted proposer retries without backoff: two proposers can duel forever "
              "(livelock)")
          .needs(options.any_node_proposes),
      Variant("gaps_not_filled", options.rules.gap_is_filled,
              "a new leader does not fill gaps with no-ops: all later commands are blocked"),
      Variant("retry_applies_twice", options.rules.retry_applies_once,
              "a command chosen for two instances is applied twice: it undoes the commands between "
              "them"),
      Variant("read_without_quorum", options.rules.read_needs_quorum,
              "a leader serves reads locally without a lease or a quorum: a deposed leader returns "
              "stale values"),
      Variant("promise_during_lease", options.rules.lease_is_kept,
              "servers promise to a new leader while the old leader's lease is valid: the old "
              "leader returns stale values")
          .needs_nonzero(options.lease),
      Variant("restart_forgets_lease", options.rules.restart_waits_for_lease,
              "a restarted server forgets the lease that it granted and promises to a new leader "
              "immediately")
          .needs_nonzero(options.lease),
      Variant("grant_replaces_lease", options.rules.earlier_grant_is_kept,
              "a deposed leader's late heartbeat cancels the lease granted to its successor: the "
              "successor returns stale values")
          .needs_nonzero(options.lease),
  };
}

std::vector<Variant> variants(Options& options) {
  constexpr std::string_view kAnyChange = "add|remove|replace";
  std::vector<Variant> all = consensus_variants(options);
  all.insert(
      all.end(),
      {Variant("promise_for_compacted", options.rules.compacted_prepare_is_refused,
               "an acceptor makes a promise for instances whose votes it has discarded: a lagging "
               "leader fills them again")
           .needs_non_default(options.snapshot_every),
       Variant("compact_without_sync", options.rules.snapshot_is_synced,
               "an acceptor deletes its votes before syncing the snapshot: a crash loses both")
           .needs_non_default(options.snapshot_every),
       Variant("propose_beyond_alpha", options.rules.proposes_within_alpha,
               "a leader proposes more than alpha instances ahead: the old members decide an "
               "instance that belongs to the new ones"),
       Variant("ballot_outlives_members", options.rules.ballot_ends_with_configuration,
               "a leader keeps its ballot and its acceptors after a change of members: both "
               "configurations serve clients")
           .needs_command(kAnyChange),
       Variant("quorums_not_resized", options.rules.quorums_are_resized,
               "quorums keep their initial sizes when members are added: they no longer intersect")
           .needs_command("add|remove"),
       Variant("lease_from_learners", options.rules.lease_needs_members,
               "a leader counts lease grants from servers that are not members: the members elect "
               "another leader during the lease")
           .needs_nonzero(options.lease),
       Variant("change_acknowledged_early", options.rules.change_waits_for_state,
               "a change is acknowledged before the new members have stored the state: shutting "
               "down the old members loses it")
           .needs_command(kAnyChange)});
  return all;
}

std::vector<Setting> settings(Options& options) {
  return {
      Setting::choice("proposers", options.any_node_proposes, {{"leader", false}, {"any", true}},
                      "which server proposes: a distinguished leader, or any server that a "
                      "client contacts"),
      Setting::choice("accept_quorum", options.accept_quorum,
                      {{"majority", kMajority},
                       {"1", 1},
                       {"2", 2},
                       {"3", 3},
                       {"4", 4},
                       {"5", 5},
                       {"6", 6},
                       {"7", 7},
                       {"8", 8},
                       {"9", 9}},
                      "size of the phase 2 (accept) quorum; the phase 1 quorum is sized to "
                      "intersect it"),
      Setting::timeout_range("leader_timeout", options.leader_timeout,
                             "a server tries to become leader after this long without hearing from "
                             "one; randomized each time"),
      Setting::timeout("heartbeat", options.heartbeat,
                       "interval between the leader's heartbeats, which announce the chosen "
                       "instances"),
      Setting::timeout("round_timeout", options.round_timeout,
                       "a request is retried if no quorum replies within this time; must exceed "
                       "a round trip and a sync"),
      Setting::duration_range(
          "backoff", options.backoff,
          "with proposers: any, the backoff before a preempted proposer retries")
          .needs(options.any_node_proposes),
      Setting::duration("lease", options.lease,
                        "duration of the lease under which the leader serves reads locally; 0ms: "
                        "no lease")
          .fixed(),
      Setting::count("snapshot_every", options.snapshot_every,
                     "a server replaces its votes with a snapshot after applying this many "
                     "instances; by default only when the members change")
          .tunable(),
      Setting::count("members", options.member_count,
                     "at most this many nodes (the first) are initially acceptors; the rest are "
                     "learners and can be added"),
      Setting::count("alpha", options.alpha,
                     "a change of members takes effect this many instances after its own; also the "
                     "maximum number of instances in progress"),
  };
}

constexpr std::uint64_t kAlphaMax = 100'000;

std::string validate_settings(const Settings& values, std::size_t nodes) {
  const Options options = parse_settings(settings, values);
  const std::size_t quorum = options.accept_quorum;
  if (quorum > nodes) {
    return "accept_quorum is " + std::to_string(quorum) + ", and there are " +
           std::to_string(nodes) + (nodes == 1 ? " node" : " nodes");
  }
  if (quorum > options.member_count) {
    return "accept_quorum is " + std::to_string(quorum) + ", and members is only " +
           std::to_string(options.member_count);
  }
  if (options.alpha > kAlphaMax)
    return "alpha must be at most " + std::to_string(kAlphaMax) +
           ", because a change of members proposes that many no-ops";
  const sim::Duration lease = options.lease;
  const sim::Duration heartbeat = options.heartbeat;
  if (lease == sim::Duration::zero() || lease > 2 * heartbeat) return "";
  return "lease must be longer than two heartbeats, or it expires before it is renewed";
}

// Returns the smallest number of healthy nodes that always includes both quorums of the members.
std::size_t min_healthy_nodes(const Settings& values, std::size_t nodes) {
  const Options options = parse_settings(settings, values);
  const std::size_t members = options.initial_members(nodes);
  const Quorums quorums = quorums_of(options.accept_quorum, members);
  return nodes - members + std::max(quorums.prepare, quorums.accept);
}

std::vector<CommandSpec> commands() {
  std::vector<CommandSpec> all = {{"add",
                                   "promotes a learner to a member",
                                   "{operator: add, server: n4}",
                                   {{"server", "node"}}},
                                  {"remove",
                                   "demotes a member to a learner",
                                   "{operator: remove, server: n1}",
                                   {{"server", "node"}}},
                                  {"replace",
                                   "replaces a member with a learner",
                                   "{operator: replace, server: n1, by: n4}",
                                   {{"server", "node"}, {"by", "node"}}}};
  for (CommandSpec& command : all) command.is_remote = true;
  return all;
}

ChangeMembers change_of(const Cluster& cluster, const protocols::Command& command) {
  const auto server = [&](const char* argument) {
    return cluster.world.find(command.args.at(argument))->id();
  };
  ChangeMembers change;
  (command.name == "add" ? change.added : change.removed) = server("server");
  if (command.name == "replace") change.added = server("by");
  return change;
}

// Sends the change to each server in turn, since the leader is unknown, until one gives a final
// response. The deadline allows for an election in each of the two configurations.
CommandStatus run_command(const Cluster& cluster, sim::Node& admin,
                          const protocols::Command& command) {
  const Options options = parse_settings(settings, cluster.settings);
  const ChangeMembers change = change_of(cluster, command);
  const sim::Time deadline = cluster.world.now() + std::chrono::seconds(5) +
                             2 * (options.lease + options.leader_timeout.high);
  while (cluster.world.now() < deadline) {
    for (const sim::NodeId server : cluster.nodes) {
      const sim::Time sent_at = cluster.world.now();
      const auto reply = admin.call(server, change, 4 * options.round_timeout);
      if (!reply || reply->status == ChangeStatus::retry) continue;
      const bool is_done = reply->status == ChangeStatus::done;
      admin.emit(ChangeAnswered{change, is_done, cluster.world.now() - sent_at});
      if (is_done) return {};
      return change.added ? "replace needs one member and one learner"
                          : "the remaining members could not form a quorum";
    }
    admin.sleep(options.heartbeat);
  }
  return "no leader completed the command: " + command.name;
}

}  // namespace

Options options_of(const Cluster& cluster) {
  Options options = parse_options(settings, variants, cluster);
  options.servers = cluster.nodes;
  // A request to a leader takes two round trips: client to leader, and leader to acceptors. Dueling
  // proposers need more.
  options.response_timeout = (options.any_node_proposes ? 10 : 2) * options.round_timeout;
  return options;
}

ProtocolSpec spec() {
  ProtocolSpec spec;
  spec.name = "paxos";
  spec.paper = "L. Lamport: Paxos Made Simple, 2001";
  declare_options(spec, settings, variants);
  spec.clients.workloads = {"register"};
  spec.vocabulary.messages = messages_of<Paxos, key_value::Store, rsm::RegisterClient>();
  spec.vocabulary.roles = {{"acceptor", "proposer", "leader"}};
  spec.vocabulary.failpoints = {"promise_unsynced", "vote_unsynced", "chosen", "snapshot_taken"};
  spec.vocabulary.conditional_names = {
      {{"InstallSnapshot", "snapshot_taken"}, "snapshot_every"},
      {messages_of<ChangeMembers, FetchSnapshot>(), kNeedsAnyCommand},
      {messages_of<rsm::RegisterClient>(), kNeedsManyClients}};
  spec.admin.commands = commands();
  spec.admin.run_command = run_command;
  spec.vocabulary.role_number = "ballot";
  spec.validate_settings = validate_settings;
  spec.availability.leader_condition = [](const Settings&) {
    return LeaderCondition{{"proposer", "leader"}};
  };
  spec.availability.min_healthy_nodes = min_healthy_nodes;
  spec.fuzz = fuzz_spec;
  spec.boot = [](const Cluster& cluster, sim::NodeId) {
    return key_value::server(replica_options(options_of(cluster)));
  };
  spec.client = [](const Cluster& cluster, sim::Node& machine, ProcessNumber process,
                   const ClientOptions& client) -> std::unique_ptr<Client> {
    const rsm::RetryPolicy policy{client.timeout, options_of(cluster).response_timeout,
                                  std::chrono::milliseconds(10), client.retries};
    return std::make_unique<key_value::StoreClient>(
        rsm::ServiceClient(machine, cluster.nodes, policy, process), "ballot");
  };
  spec.properties = properties_factory<PaxosProperties>(options_of);
  spec.diagrams.watch_states = watch_states;
  return spec;
}

}  // namespace ordeal::protocols::paxos
