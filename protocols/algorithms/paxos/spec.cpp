#include "protocols/algorithms/paxos/spec.hpp"

#include <algorithm>
#include <memory>

#include "protocols/algorithms/paxos/api.hpp"
#include "protocols/api/factories.hpp"
#include "protocols/api/variant.hpp"
#include "protocols/lib/key_value.hpp"

namespace ordeal::protocols::paxos {
namespace {

std::vector<Variant> variants(Options& options) {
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
  };
}

// The value of Options::accept_quorum that stands for a majority until options_of() resolves it.
constexpr std::size_t kMajority = 0;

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
  };
}

/// The quorum sizes for phase 1 and phase 2, chosen so that the two always intersect.
struct Quorums {
  std::size_t prepare;
  std::size_t accept;
};

Quorums quorums_of(const Settings& values, std::size_t nodes) {
  const std::size_t count = parse_settings(settings, values).accept_quorum;
  if (count == kMajority) return {nodes / 2 + 1, nodes / 2 + 1};
  return {nodes + 1 - std::min(count, nodes), count};
}

std::string validate_settings(const Settings& values, std::size_t nodes) {
  const Options options = parse_settings(settings, values);
  const std::size_t quorum = quorums_of(values, nodes).accept;
  if (quorum > nodes) {
    return "accept_quorum is " + std::to_string(quorum) + ", and there are " +
           std::to_string(nodes) + (nodes == 1 ? " node" : " nodes");
  }
  const sim::Duration lease = options.lease;
  const sim::Duration heartbeat = options.heartbeat;
  if (lease == sim::Duration::zero() || lease > 2 * heartbeat) return "";
  return "lease must be longer than two heartbeats, or it expires before it is renewed";
}

}  // namespace

Options options_of(const Cluster& cluster) {
  Options options = parse_options(settings, variants, cluster);
  options.servers = cluster.nodes;
  const Quorums quorums = quorums_of(cluster.settings, cluster.nodes.size());
  options.prepare_quorum = quorums.prepare - (options.rules.quorums_intersect ? 0 : 1);
  options.accept_quorum = quorums.accept;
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
  spec.vocabulary.messages = messages_of<Paxos, key_value::Store>();
  spec.vocabulary.roles = {{"acceptor", "proposer", "leader"}};
  spec.vocabulary.failpoints = {"promise_unsynced", "vote_unsynced", "chosen"};
  spec.vocabulary.role_number = "ballot";
  spec.validate_settings = validate_settings;
  spec.availability.leader_condition = [](const Settings&) {
    return LeaderCondition{{"proposer", "leader"}};
  };
  spec.availability.min_healthy_nodes = [](const Settings& values, std::size_t nodes) {
    const Quorums quorums = quorums_of(values, nodes);
    return std::max(quorums.prepare, quorums.accept);
  };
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
