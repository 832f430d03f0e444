#include "protocols/systems/zookeeper/spec.hpp"

#include <memory>

#include "protocols/api/factories.hpp"
#include "protocols/api/variant.hpp"
#include "protocols/lib/fenced_files.hpp"
#include "protocols/systems/zookeeper/api.hpp"
#include "protocols/systems/zookeeper/client.hpp"
#include "protocols/systems/zookeeper/properties.hpp"

namespace ordeal::protocols::zookeeper {
namespace {

std::vector<Variant> variants(Options& options) {
  return {
      Variant("promise_without_sync", options.rules.promise_is_synced,
              "a server promises an epoch before syncing it: after a crash it follows an older "
              "epoch"),
      Variant("election_ignores_epoch", options.rules.compare_epoch_first,
              "the election compares transaction counters and ignores epochs: transactions "
              "committed in later epochs are lost"),
      Variant("skip_truncation", options.rules.truncate_divergent_tail,
              "a follower does not truncate transactions that its new leader lacks: their "
              "histories diverge"),
      Variant("epoch_before_history", options.rules.store_epoch_with_history,
              "a follower stores the new epoch before the history: after a crash it appears to be "
              "the most up to date (ZOOKEEPER-4643)"),
      Variant("acknowledge_without_sync", options.rules.ack_is_synced,
              "a server acknowledges a transaction before syncing it: a crash may lose it"),
      Variant("sync_without_quorum", options.rules.sync_needs_quorum,
              "sync contacts only the leader, not a quorum, as in ZooKeeper: a deposed leader "
              "causes a stale read")
          .needs(options.reads_sync),
      Variant("ignore_client_zxid", options.rules.catch_up_to_client,
              "a server answers a client that has already seen a newer state: reads are not "
              "monotonic"),
      Variant("unreplicated_session_expiry", options.rules.replicate_session_expiry,
              "only the leader removes an ended session's ephemeral znodes: clients waiting at "
              "other servers wait forever")
          .needs_workload("lock|recipes"),
      Variant("lock_without_recheck", options.rules.recheck_lock_queue,
              "a waiter takes the lock when its predecessor disappears, even if the predecessor "
              "was only waiting: two clients hold the lock")
          .needs_workload("lock|recipes"),
      Variant("writes_without_fence", options.rules.writes_are_fenced,
              "files accept any fencing token: a paused lock holder overwrites its successor's "
              "write")
          .needs_workload("lock|recipes"),
      Variant("reader_checks_only_predecessor", options.rules.reader_waits_for_all_writers,
              "a reader takes the lock if its predecessor is a reader, although that reader may be "
              "waiting for a writer")
          .needs_workload("recipes"),
      Variant("barrier_without_ready_znode", options.rules.barrier_stays_open,
              "each client only counts the clients at a barrier: the first to pass leaves, and a "
              "slow client waits forever")
          .needs_workload("recipes"),
  };
}

std::vector<Setting> settings(Options& options) {
  return {
      Setting::choice("reads", options.reads_sync, {{"local", false}, {"sync", true}},
                      "a read returns its server's local state, as in ZooKeeper, or syncs first "
                      "and sees every update completed before it"),
      Setting::timeout("heartbeat", options.heartbeat,
                       "an idle leader replies to its followers after this long"),
      Setting::timeout("rpc_timeout", options.rpc_timeout,
                       "a request is retried after this timeout"),
      Setting::timeout("election_timeout", options.election_timeout,
                       "a server starts an election after this long without contact with its "
                       "leader or, as leader, with a majority"),
      Setting::timeout("session_timeout", options.session_timeout,
                       "the session of a client that is silent for this long expires, and its "
                       "locks are released")
          .fixed()
          .needs_workload("lock|recipes"),
  };
}

std::string validate_settings(const Settings& values, std::size_t) {
  const Options options = parse_settings(settings, values);
  const sim::Duration heartbeat = options.heartbeat;
  const sim::Duration rpc = options.rpc_timeout;
  const sim::Duration election = options.election_timeout;
  if (rpc <= heartbeat) {
    return "rpc_timeout must be longer than heartbeat, or followers time out on an idle leader";
  }
  return election > rpc
             ? ""
             : "election_timeout must be longer than rpc_timeout, or no request is ever retried";
}

// Returns the diagram row for a server: the epochs of its most recent transactions, with the
// delivered transactions marked as `settled`.
std::vector<StateRow> state_of(const Server& server) {
  constexpr std::uint64_t kMaxDisplayed = 16;
  const std::uint64_t delivered = server.delivered();
  const std::uint64_t first = delivered < kMaxDisplayed ? 1 : delivered - kMaxDisplayed + 2;
  StateRow row{first == 1 ? "history" : "history from " + std::to_string(first), {}, 0};
  for (std::uint64_t position = first; position <= server.history().size(); ++position) {
    row.cells.push_back(std::to_string(server.history().end(position).epoch));
    if (position <= delivered) row.settled = row.cells.size();
  }
  return {row};
}

}  // namespace

Options options_of(const Cluster& cluster) {
  Options options = parse_options(settings, variants, cluster);
  options.servers = cluster.nodes;
  return options;
}

ProtocolSpec spec() {
  ProtocolSpec spec;
  spec.name = "zookeeper";
  spec.paper =
      "F. Junqueira, B. Reed, M. Serafini: Zab: High-performance broadcast for primary-backup "
      "systems, 2011";
  spec.groups = {{.name = "server", .about = "the ZooKeeper ensemble"},
                 {.name = "files",
                  .about = "the storage that the locks protect, which checks fencing tokens",
                  .default_count = 1,
                  .count_max = 1}};
  declare_options(spec, settings, variants);
  spec.clients.workloads = {"register", "lock", "recipes"};
  add_to_spec(spec);
  spec.vocabulary.add_messages(messages_of<fenced_files::WriteFile>());
  spec.vocabulary.role_number = "epoch";
  spec.validate_settings = validate_settings;
  spec.availability.min_healthy_nodes = majority_of;
  // A looking server with the newest history attracts the votes, however bad its links are,
  // and even if it fails again before it can lead.
  spec.availability.leader_condition = [](const Settings&) {
    return LeaderCondition{.roles = {"looking", "prospective", "leader"},
                           .tolerates_partial_cuts = true,
                           .tolerates_flapping = false};
  };
  spec.fuzz = fuzz_spec;
  spec.boot = [](const Cluster& cluster,
                 sim::NodeId node) -> std::shared_ptr<const sim::ProgramFactory> {
    const Options options = options_of(cluster);
    if (!cluster.is_in("files", node)) return server(options);
    return sim::runs<fenced_files::FileServer>(
        fenced_files::Rules{.writes_are_fenced = options.rules.writes_are_fenced});
  };
  spec.client = [](const Cluster& cluster, sim::Node& machine, ProcessNumber process,
                   const ClientOptions& client) -> std::unique_ptr<Client> {
    Options options = options_of(cluster);
    options.files = cluster.group("files").front();
    return std::make_unique<ZooKeeperClient>(machine, process, options, client);
  };
  spec.properties = [](const Cluster& cluster) -> std::unique_ptr<Properties> {
    return std::make_unique<ZabProperties>(cluster.world);
  };
  spec.diagrams.watch_states = states_after<HistoryReported, Delivered>(state_of);
  return spec;
}

}  // namespace ordeal::protocols::zookeeper
