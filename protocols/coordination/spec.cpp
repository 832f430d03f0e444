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
        "an epoch is promised before it is on disk: after a crash the server follows an older one"},
       &Rules::promise_is_synced},
      {{"count_without_epoch",
        "whoever has counted furthest leads, whatever epoch that was in: what was decided since is "
        "lost"},
       &Rules::epoch_comes_first},
      {{"keep_the_tail",
        "a follower keeps what its new leader does not have: its order is another one"},
       &Rules::tail_is_cut},
      {{"epoch_before_history",
        "a follower is in the new epoch before it has the history: after a crash it is taken for "
        "the one who knows most (ZOOKEEPER-4643)"},
       &Rules::history_comes_with_epoch},
      {{"acknowledge_without_sync",
        "a transaction is acknowledged before it is on disk: after a crash nobody may know it"},
       &Rules::ack_is_synced},
      {{"sync_with_the_leader_alone",
        "a sync asks the leader how far it is, and nobody else, as ZooKeeper's does: one that was "
        "replaced answers with what is old"},
       &Rules::sync_takes_its_place},
      {{"forget_what_was_seen",
        "a server answers with what it knows, and the client may have seen more: time goes back"},
       &Rules::client_is_not_ahead},
      {{"end_session_at_the_leader",
        "the leader alone removes what a session leaves: whoever waits for it elsewhere waits on"},
       &Rules::session_ends_everywhere},
      {{"gone_means_mine",
        "who waits for a lock has it when the one before it is gone, although that one did not "
        "have it: two do"},
       &Rules::waiter_looks_again},
      {{"writes_without_fence",
        "files take every token: a holder that was paused overwrites what its successor wrote"},
       &Rules::writes_are_fenced},
      {{"reader_follows_reader",
        "a reader has the lock when the one before it reads, too: that one may be waiting for a "
        "writer"},
       &Rules::reader_minds_all_writers},
      {{"barrier_only_counts",
        "everybody counts who is at a barrier: the first to pass leaves, and a slow one waits for "
        "ever"},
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
    return "answer_timeout is not longer than heartbeat: followers would not wait for their leader";
  }
  return silence > answer ? "" : "silence is not longer than answer_timeout: nobody asks twice";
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
  spec.about = "znodes as ZooKeeper has them: changes in one order by Zab, reads at any server";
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
       "what a read sees: what its server knows, as with ZooKeeper, or, after a sync, whatever was "
       "over before it"},
      {"heartbeat", "timeout", "50ms", "a leader without news answers its followers after so long"},
      {"answer_timeout", "timeout", "100ms",
       "a question that was not answered for so long is asked again"},
      {"silence", "timeout", "300ms",
       "who hears nothing of its leader, or of a majority of followers, for so long elects a new "
       "leader"},
      {"session_timeout", "timeout", "1s",
       "a client that is not heard for so long loses its locks"},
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
