#include "protocols/coordination/spec.hpp"

#include <memory>

#include "protocols/api/settings.hpp"
#include "protocols/api/variant.hpp"
#include "protocols/coordination/client.hpp"
#include "protocols/coordination/files.hpp"
#include "protocols/coordination/properties.hpp"

namespace ordeal::protocols::coordination {
namespace {

const std::vector<Variant<Rules>>& variants() {
  static const std::vector<Variant<Rules>> rows = {
      {{"promise_without_sync",
        "a server promises an epoch before syncing it: after a crash it follows an older epoch"},
       &Rules::promise_is_synced},
      {{"count_without_epoch",
        "the election compares transaction counters and ignores epochs: transactions committed in "
        "later epochs are lost"},
       &Rules::epoch_comes_first},
      {{"keep_the_tail",
        "a follower does not truncate transactions that its new leader lacks: their histories "
        "diverge"},
       &Rules::tail_is_cut},
      {{"epoch_before_history",
        "a follower stores the new epoch before the history: after a crash it appears to be the "
        "most up to date (ZOOKEEPER-4643)"},
       &Rules::history_comes_with_epoch},
      {{"acknowledge_without_sync",
        "a server acknowledges a transaction before syncing it: a crash may lose it"},
       &Rules::ack_is_synced},
      {{"sync_with_the_leader_alone",
        "sync contacts only the leader, not a quorum, as in ZooKeeper: a deposed leader causes a "
        "stale read"},
       &Rules::sync_takes_its_place},
      {{"forget_what_was_seen",
        "a server answers a client that has already seen a newer state: reads are not monotonic"},
       &Rules::client_is_not_ahead},
      {{"end_session_at_the_leader",
        "only the leader removes an ended session's ephemeral znodes: clients waiting at other "
        "servers wait forever"},
       &Rules::session_ends_everywhere},
      {{"gone_means_mine",
        "a waiter takes the lock when its predecessor disappears, even if the predecessor was only "
        "waiting: two clients hold the lock"},
       &Rules::waiter_looks_again},
      {{"writes_without_fence",
        "files accept any fencing token: a paused lock holder overwrites its successor's write"},
       &Rules::writes_are_fenced},
      {{"reader_follows_reader",
        "a reader takes the lock if its predecessor is a reader, although that reader may be "
        "waiting for a writer"},
       &Rules::reader_minds_all_writers},
      {{"barrier_only_counts",
        "each client only counts the clients at a barrier: the first to pass leaves, and a slow "
        "client waits forever"},
       &Rules::barrier_stays_open},
  };
  return rows;
}

std::string object(const Settings& given, std::size_t) {
  const SettingsReader settings(given);
  const Options defaults;
  const sim::Duration heartbeat = settings.duration("heartbeat", defaults.heartbeat);
  const sim::Duration answer = settings.duration("answer_timeout", defaults.answer_timeout);
  const sim::Duration silence = settings.duration("silence", defaults.silence);
  if (answer <= heartbeat) {
    return "answer_timeout must be longer than heartbeat, or followers time out on an idle leader";
  }
  return silence > answer
             ? ""
             : "silence must be longer than answer_timeout, or no request is ever retried";
}

// Returns the diagram row for a server: the epochs of its most recent transactions, with the
// delivered transactions marked as `settled`.
std::vector<StateRow> state_of(const Server& server) {
  constexpr std::uint64_t kShown = 16;
  const std::uint64_t delivered = server.delivered();
  const std::uint64_t first = delivered < kShown ? 1 : delivered - kShown + 2;
  StateRow row{first == 1 ? "history" : "history from " + std::to_string(first), {}, 0};
  for (std::uint64_t place = first; place <= server.history().size(); ++place) {
    row.cells.push_back(std::to_string(server.history().end(place).epoch));
    if (place <= delivered) row.settled = row.cells.size();
  }
  return {row};
}

void watch_states(sim::World& world, const StateCallback& report_state) {
  const auto look = [report_state](const auto&, sim::Node& node) {
    if (const Server* server = node.program<Server>()) report_state(node, state_of(*server));
  };
  world.watch<Told>(look);
  world.watch<Delivered>(look);
}

}  // namespace

Options options_of(const Cluster& cluster) {
  const SettingsReader settings(cluster.settings);
  Options options;
  options.rules = rules_of(variants(), cluster.variant);
  options.servers = cluster.nodes;
  // The storage node is the first node after the servers; `ProtocolSpec::add_auxiliary_nodes` adds
  // it.
  options.files = sim::NodeId{static_cast<std::uint32_t>(cluster.nodes.size())};
  options.heartbeat = settings.duration("heartbeat", options.heartbeat);
  options.answer_timeout = settings.duration("answer_timeout", options.answer_timeout);
  options.silence = settings.duration("silence", options.silence);
  options.session_timeout = settings.duration("session_timeout", options.session_timeout);
  options.reads_sync = settings.word("reads", "sync") == "sync";
  return options;
}

ProtocolSpec spec() {
  ProtocolSpec spec;
  spec.name = "coordination";
  spec.about = "ZooKeeper: znodes with updates ordered by Zab and reads served by any server";
  spec.paper =
      "F. Junqueira, B. Reed, M. Serafini: Zab: High-performance broadcast for primary-backup "
      "systems, 2011";
  spec.variants = rows_of(variants());
  spec.prerequisites = {
      {{"sync_with_the_leader_alone"}, "reads", "sync"},
      {{"session_timeout", "end_session_at_the_leader", "gone_means_mine", "writes_without_fence"},
       kNeedsWorkload,
       "lock|recipes"},
      {{"reader_follows_reader", "barrier_only_counts"}, kNeedsWorkload, "recipes"},
  };
  spec.settings = {
      {"reads", "local|sync", "sync",
       "a read returns its server's local state, as in ZooKeeper, or syncs first and sees every "
       "update completed before it"},
      {"heartbeat", "timeout", "50ms", "an idle leader replies to its followers after this long"},
      {"answer_timeout", "timeout", "100ms", "a request is retried after this timeout"},
      {"silence", "timeout", "300ms",
       "a server starts an election after this long without contact with its leader or, as leader, "
       "with a majority"},
      {"session_timeout", "timeout", "1s",
       "the session of a client that is silent for this long expires, and its locks are released"},
  };
  spec.workloads = {"register", "lock", "recipes"};
  spec.messages = {"Vote",   "FollowerInfo", "NewEpoch",  "AckEpoch", "NewLeader",
                   "Ack",    "Proposals",    "Forward",   "Place",    "Request",
                   "Answer", "Ping",         "WriteFile", "Written"};
  spec.roles = {{"looking", "follower", "prospective", "leader"}};
  spec.failpoints = {"promise_unsynced", "history_unsynced", "proposal_unsynced"};
  spec.role_number = "epoch";
  spec.object = object;
  spec.serves_with = [](const Settings&, std::size_t nodes) { return nodes / 2 + 1; };
  // A looking server with the newest history attracts the votes, however bad its links are.
  spec.leader_condition = [](const Settings&) {
    return LeaderCondition{.roles = {"looking", "prospective", "leader"},
                           .tolerates_partial_cuts = true};
  };
  spec.add_auxiliary_nodes = [](const Cluster& cluster) {
    const auto boot = sim::runs<Files>(options_of(cluster));
    cluster.world.start(cluster.world.add_node("files", boot).id());
  };
  spec.boot = [](const Cluster& cluster, sim::NodeId) {
    return sim::runs<Server>(options_of(cluster));
  };
  spec.client = [](const Cluster& cluster, sim::Node& machine, int process,
                   const ClientOptions& client) -> std::unique_ptr<Client> {
    return std::make_unique<CoordinationClient>(machine, process, options_of(cluster), client);
  };
  spec.properties = [](const Cluster& cluster) -> std::unique_ptr<Properties> {
    return std::make_unique<ZabProperties>(cluster.world);
  };
  spec.watch_states = watch_states;
  return spec;
}

}  // namespace ordeal::protocols::coordination
