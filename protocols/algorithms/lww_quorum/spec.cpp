#include "protocols/algorithms/lww_quorum/spec.hpp"

#include <algorithm>
#include <array>
#include <memory>
#include <string_view>
#include <utility>

#include "protocols/algorithms/lww_quorum/client.hpp"
#include "protocols/algorithms/lww_quorum/properties.hpp"
#include "protocols/api/settings.hpp"
#include "protocols/api/variant.hpp"

namespace ordeal::protocols::lww_quorum {
namespace {

const std::vector<Variant<Rules>>& variants() {
  static const std::vector<Variant<Rules>> rows = {
      {{"per_server_vectors",
        "versions have per-server version vectors without dots: the second of two concurrent "
        "writes replaces the first (Raptis, Distributed Systems for Practitioners, figure 44)"},
       &Rules::dot_is_separate},
      {{"repair_overwrites",
        "read repair overwrites without comparing versions: a newer version that arrived meanwhile "
        "is lost"},
       &Rules::repair_merges},
      {{"acknowledge_without_quorum",
        "a write is acknowledged as soon as the coordinator has it, regardless of W"},
       &Rules::acks_are_awaited},
      {{"store_without_sync",
        "a replica acknowledges a version before syncing it: a crash loses the version"},
       &Rules::replica_syncs_before_ack},
      {{"dot_without_sync",
        "a coordinator sends a version before syncing it: after a crash it reuses the dot, and the "
        "new write is mistaken for the old one"},
       &Rules::dot_is_synced},
      {{"purge_tombstones_early",
        "tombstones are dropped after the grace period even if a replica lacks them: that replica "
        "resurrects the deleted value"},
       &Rules::purge_waits_for_all},
      {{"hints_never_delivered",
        "hints are stored but never handed off: a replica that missed a write does not receive it"},
       &Rules::hints_are_delivered},
      {{"first_child_only",
        "anti-entropy descends only into the first child of a differing Merkle tree node: most "
        "differences remain"},
       &Rules::visit_all_children},
      {{"timestamp_ignores_read",
        "a Lamport timestamp ignores the versions that the client read: a write may be ordered "
        "before a write that it depends on"},
       &Rules::timestamp_exceeds_seen},
      {{"no_quorum_is_failure",
        "a client reports a write that reached fewer than W replicas as failed, although it may be "
        "read (Raptis, Distributed Systems for Practitioners, figure 61)"},
       &Rules::no_quorum_is_indeterminate},
  };
  return rows;
}

std::vector<Setting> settings(Options& options) {
  return {
      Setting::choice("order", options.order,
                      {{"wall", Order::wall},
                       {"lamport", Order::lamport},
                       {"siblings", Order::siblings},
                       {"clients", Order::clients}},
                      "conflict resolution: last writer wins, by wall clock or Lamport clock; "
                      "or a write replaces only the versions that it has seen, by dotted "
                      "version vectors or per-client version vectors"),
      Setting::count("n", options.replicas, "replicas of each key"),
      Setting::count("r", options.read_quorum, "replicas that must answer a read"),
      Setting::count("w", options.write_quorum,
                     "replicas that must have a write before it is acknowledged"),
      Setting::count("tokens", options.tokens, "virtual nodes per node on the hash ring"),
      Setting::choice("read_repair", options.read_repair,
                      {{"none", ReadRepair::none},
                       {"after", ReadRepair::after},
                       {"before", ReadRepair::before}},
                      "whether a read repairs stale replicas, and whether before or after it "
                      "replies")
          .tunable(),
      Setting::timeout("rpc_timeout", options.rpc_timeout,
                       "timeout for a replica's reply; must exceed a round trip and a sync"),
      Setting::duration("handoff", options.handoff,
                        "how often hinted handoff is attempted; 0s: no hints are stored"),
      Setting::duration("anti_entropy", options.anti_entropy,
                        "minimum interval between a node's anti-entropy rounds with all its "
                        "peers; 0s: never"),
      Setting::timeout("grace", options.grace,
                       "minimum time that tombstones are kept; must exceed the maximum message "
                       "delay"),
  };
}

// Returns an error message if R or W exceeds the number of replicas, or an empty string otherwise.
std::string validate_settings(const Settings& values, std::size_t nodes) {
  const Options options = parse_settings(settings, values);
  const std::uint64_t replicas = std::min<std::uint64_t>(options.replicas, nodes);
  for (const auto& [name, quorum] :
       {std::pair{"r", options.read_quorum}, std::pair{"w", options.write_quorum}}) {
    if (quorum <= replicas) continue;
    return std::string(name) + " is " + std::to_string(quorum) + ", and a key has " +
           std::to_string(replicas) + (replicas == 1 ? " replica" : " replicas");
  }
  return "";
}

// Runs `{operator: delete, key: x, through: n1}` with a temporary client, which reads the key and
// then deletes it. Returns an error message, or an empty string on success.
std::string run_command(const Cluster& cluster, sim::Node& admin, const Command& command) {
  const auto argument = [&](const char* name) {
    const auto found = command.args.find(name);
    return found == command.args.end() ? std::string() : found->second;
  };
  if (argument("key").empty()) return "delete needs a key: {operator: delete, key: x}";
  // The writer id must differ from those of the workload's clients, which are all below this value.
  static constexpr int kOperator = 1'000'000;
  const int serial = static_cast<int>(admin.kernel().trace().count() % kOperator);
  StoreClient client(cluster, admin, kOperator + serial, options_of(cluster),
                     {std::chrono::seconds(1), true});
  Operation report;
  report.key = argument("key");
  report.through = argument("through");
  client.perform(report);
  const Outcome outcome = client.remove(report.key, report.through);
  return outcome.type == OutcomeType::ok ? "" : "not deleted: " + outcome.error;
}

// Returns one display row per key, listing its siblings.
std::vector<StateRow> state_of(const Peer& peer) {
  constexpr std::size_t kMaxDisplayed = 8;
  std::vector<StateRow> rows;
  for (const auto& [key, siblings] : peer.store().all()) {
    StateRow& row = rows.emplace_back(StateRow{key, {}, siblings.size()});
    for (const Version& version : siblings) {
      std::string& cell = row.cells.emplace_back(version.deleted ? "deleted" : "");
      for (const std::int64_t element : version.elements) {
        cell += (cell.empty() ? "" : ",") + std::to_string(element);
      }
    }
    if (rows.size() == kMaxDisplayed) break;
  }
  return rows;
}

void watch_states(sim::World& world, const StateCallback& report_state) {
  const auto report = [report_state](const auto&, sim::Node& node) {
    if (const Peer* peer = node.program<Peer>()) report_state(node, state_of(*peer));
  };
  world.watch<VersionAdded>(report);
  world.watch<VersionReplaced>(report);
  world.watch<TombstonesPurged>(report);
}

std::vector<Prerequisite> prerequisites() {
  return {
      {{"per_server_vectors"}, "order", "siblings|clients"},
      {{"timestamp_ignores_read"}, "order", "lamport"},
      {{"repair_overwrites"}, "read_repair", "after|before"},
      {{"hints_never_delivered"}, "handoff", "!0s"},
      {{"first_child_only"}, "anti_entropy", "!0s"},
      {{"acknowledge_without_quorum"}, "w", "!1"},
  };
}

}  // namespace

Options options_of(const Cluster& cluster) {
  Options options = parse_settings(settings, cluster.settings);
  options.nodes = cluster.nodes;
  options.rules = rules_of(variants(), cluster.variant);
  return options;
}

ProtocolSpec spec() {
  ProtocolSpec spec;
  spec.name = "lww_quorum";
  spec.paper = "G. DeCandia and others: Dynamo: Amazon's Highly Available Key-value Store, 2007";
  spec.variants = variant_specs(variants());
  spec.prerequisites = prerequisites();
  spec.settings = setting_specs(settings);
  spec.workloads = {"register", "set"};
  spec.unsupported_functions = {"cas"};
  spec.validate_settings = validate_settings;
  spec.roles.emplace();  // the protocol has no roles
  spec.messages = {"Put",  "PutReply", "Get",       "GetReply", "Fetch",      "Fetched",     "Keep",
                   "Kept", "Forget",   "AskHashes", "Hashes",   "SyncRanges", "RangesSynced"};
  spec.failpoints = {"write_unsynced"};
  spec.commands = {{"delete",
                    "deletes a key, superseding its current versions",
                    "{operator: delete, key: x}",
                    {{"key"}, {"through", "node", false}},
                    true}};
  // The number of healthy nodes that guarantees max(R, W) healthy replicas for every key.
  spec.min_healthy_nodes = [](const Settings& values, std::size_t nodes) {
    const Options options = parse_settings(settings, values);
    const std::size_t quorum = std::max(options.read_quorum, options.write_quorum);
    return nodes + quorum - std::min(options.replicas, nodes);
  };
  spec.fuzz = fuzz_spec;
  spec.boot = [](const Cluster& cluster, sim::NodeId) {
    return sim::runs<Peer>(options_of(cluster));
  };
  spec.client = [](const Cluster& cluster, sim::Node& machine, ProcessNumber process,
                   const ClientOptions& client) -> std::unique_ptr<Client> {
    return std::make_unique<StoreClient>(cluster, machine, process, options_of(cluster), client);
  };
  spec.run_command = run_command;
  spec.properties = [](const Cluster& cluster) -> std::unique_ptr<Properties> {
    return std::make_unique<StoreProperties>(cluster, options_of(cluster));
  };
  spec.watch_states = watch_states;
  return spec;
}

}  // namespace ordeal::protocols::lww_quorum
