#include "protocols/paxos/spec.hpp"

#include <algorithm>
#include <memory>

#include "protocols/api/settings.hpp"
#include "protocols/api/variant.hpp"
#include "protocols/paxos/client.hpp"
#include "protocols/paxos/properties.hpp"

namespace ordeal::protocols::paxos {
namespace {

const std::vector<Variant<Rules>>& variants() {
  static const std::vector<Variant<Rules>> rows = {
      {{"break_promises",
        "an acceptor accepts whatever it is asked to: an old proposer still gets its value chosen "
        "after a later one has had another"},
       &Rules::promise_is_kept},
      {{"promise_without_sync",
        "a promise is told before it is on disk: after a crash the acceptor does not keep it"},
       &Rules::promise_is_synced},
      {{"vote_without_sync",
        "an acceptor says that it has accepted what is not on its disk: after a crash nobody may "
        "know what was chosen"},
       &Rules::vote_is_synced},
      {{"shared_ballots",
        "proposers count without their names: two of them use one ballot, and each gets promises "
        "for it"},
       &Rules::ballot_is_own},
      {{"own_value_first",
        "a proposer proposes its own value, whatever has been accepted: two values are chosen"},
       &Rules::accepted_is_taken},
      {{"any_accepted_value",
        "a proposer takes the first accepted value that it hears of, not that of the highest "
        "ballot: an older one replaces what was chosen"},
       &Rules::latest_is_taken},
      {{"quorums_miss_each_other",
        "one promise too few is enough: a new proposer may hear nothing of what is chosen"},
       &Rules::quorums_meet},
      {{"duel_without_pause",
        "a proposer that was outranked tries again at once: two of them can go on for ever"},
       &Rules::loser_pauses},
      {{"gaps_stay_open",
        "a new leader proposes nothing where nothing was accepted: all later commands wait for it"},
       &Rules::gap_is_filled},
      {{"retry_applies_twice",
        "a command that was chosen for two instances is applied for both: what came between them "
        "is undone"},
       &Rules::retry_applies_once},
      {{"read_without_quorum",
        "a leader answers reads from its own state without a lease, and asks nobody: one that was "
        "replaced answers "
        "with what has been overwritten"},
       &Rules::read_needs_quorum},
      {{"promise_during_lease",
        "servers help a new leader while the old one has their lease: it reads what is old"},
       &Rules::lease_is_kept},
      {{"restart_forgets_lease",
        "a server that restarts helps a new leader at once, although it has granted a lease"},
       &Rules::lease_is_feared},
  };
  return rows;
}

/// The quorum sizes for phase 1 and phase 2, chosen so that the two always intersect.
struct Quorums {
  std::size_t prepare;
  std::size_t accept;
};

Quorums quorums_of(const Settings& settings, std::size_t nodes) {
  const std::string accept = SettingsReader(settings).word("accept_quorum", "majority");
  if (accept == "majority") return {nodes / 2 + 1, nodes / 2 + 1};
  const std::size_t count = std::stoul(accept);
  return {nodes + 1 - std::min(count, nodes), count};
}

std::string object(const Settings& given, std::size_t nodes) {
  const SettingsReader settings(given);
  const std::size_t quorum = quorums_of(given, nodes).accept;
  if (quorum > nodes) {
    return "accept_quorum is " + std::to_string(quorum) + ", and there are " +
           std::to_string(nodes) + (nodes == 1 ? " node" : " nodes");
  }
  const Options defaults;
  const sim::Duration lease = settings.duration("lease", defaults.lease);
  const sim::Duration heartbeat = settings.duration("heartbeat", defaults.heartbeat);
  if (lease == sim::Duration::zero() || lease > 2 * heartbeat) return "";
  return "lease is not longer than two heartbeats: it would be over before it is renewed";
}

// Returns the accepted ballots of the last instances for display, with applied instances marked as
// settled.
std::vector<StateRow> state_of(const Paxos& server) {
  constexpr Instance kShown = 16;
  const Instance applied = server.learner().applied();
  const Instance first = applied < kShown ? 1 : applied - kShown + 2;
  StateRow row{first == 1 ? "accepted" : "accepted from " + std::to_string(first), {}, 0};
  for (Instance i = first; i <= applied || server.acceptor().accepted(i) != nullptr; ++i) {
    const Proposal* accepted = server.acceptor().accepted(i);
    row.cells.push_back(accepted == nullptr ? "-" : std::to_string(accepted->ballot.number));
    if (i <= applied) row.settled = row.cells.size();
  }
  return {row};
}

void watch_states(sim::World& world, const StateCallback& report_state) {
  const auto look = [report_state](const auto&, sim::Node& node) {
    if (const Paxos* server = node.program<Paxos>()) report_state(node, state_of(*server));
  };
  world.watch<Voted>(look);
  world.watch<Applied>(look);
}

}  // namespace

Options options_of(const Cluster& cluster) {
  const SettingsReader settings(cluster.settings);
  Options options;
  options.rules = rules_of(variants(), cluster.variant);
  options.servers = cluster.nodes;
  const Quorums quorums = quorums_of(cluster.settings, cluster.nodes.size());
  options.prepare_quorum = quorums.prepare - (options.rules.quorums_meet ? 0 : 1);
  options.accept_quorum = quorums.accept;
  options.any_node_proposes = settings.word("proposers", "leader") == "anybody";
  options.leader_timeout = settings.durations("leader_timeout", options.leader_timeout);
  options.heartbeat = settings.duration("heartbeat", options.heartbeat);
  options.round_timeout = settings.duration("round_timeout", options.round_timeout);
  // A request to a leader takes two round trips: client to leader, and leader to acceptors. Dueling
  // proposers need more.
  options.response_timeout = (options.any_node_proposes ? 10 : 2) * options.round_timeout;
  options.pause = settings.durations("pause", options.pause);
  options.lease = settings.duration("lease", options.lease);
  return options;
}

ProtocolSpec spec() {
  ProtocolSpec spec;
  spec.name = "paxos";
  spec.about = "a replicated key-value store: each command is chosen by two quorums that meet";
  spec.paper = "L. Lamport: Paxos Made Simple, 2001";
  spec.variants = rows_of(variants());
  spec.prerequisites = {
      {{"pause", "duel_without_pause"}, "proposers", "anybody"},
      {{"promise_during_lease", "restart_forgets_lease"}, "lease", "!0s"},
  };
  spec.settings = {
      {"proposers", "leader|anybody", "leader",
       "who proposes: one distinguished server, or whoever a client turns to"},
      {"accept_quorum", "majority|1|2|3|4|5|6|7|8|9", "majority",
       "servers that must accept a value; so many must promise that the two meet"},
      {"leader_timeout", "timeouts", "250ms..500ms",
       "without a leader's word for so long, a server tries to lead; drawn anew for each"},
      {"heartbeat", "timeout", "100ms", "a leader tells the others this often what is chosen"},
      {"round_timeout", "timeout", "50ms",
       "a question that no quorum answered for so long is asked again; more than a round trip and "
       "a sync"},
      {"pause", "durations", "0ms..50ms",
       "with proposers: anybody, who was outranked tries again after so long"},
      {"lease", "duration", "0ms", "for so long a leader answers reads by itself; 0ms: never"},
  };
  spec.workloads = {"register"};
  spec.messages = {"Prepare", "Promise", "Accept",  "Accepted",
                   "Learn",   "Learned", "Command", "ClientReply"};
  spec.roles = {{"acceptor", "proposer", "leader"}};
  spec.failpoints = {"promise_unsynced", "vote_unsynced", "chosen"};
  spec.role_number = "ballot";
  spec.object = object;
  spec.leader_condition = [](const Settings&) { return LeaderCondition{{"proposer", "leader"}}; };
  spec.serves_with = [](const Settings& given, std::size_t nodes) {
    const Quorums quorums = quorums_of(given, nodes);
    return std::max(quorums.prepare, quorums.accept);
  };
  spec.boot = [](const Cluster& cluster, sim::NodeId) {
    return sim::runs<Paxos>(options_of(cluster));
  };
  spec.client = [](const Cluster& cluster, sim::Node& machine, int process,
                   const ClientOptions& client) -> std::unique_ptr<Client> {
    const sim::Duration response_timeout = options_of(cluster).response_timeout;
    return std::make_unique<PaxosClient>(cluster, machine, process, client, response_timeout);
  };
  spec.properties = [](const Cluster& cluster) -> std::unique_ptr<Properties> {
    return std::make_unique<PaxosProperties>(cluster.world, options_of(cluster).accept_quorum);
  };
  spec.watch_states = watch_states;
  return spec;
}

}  // namespace ordeal::protocols::paxos
