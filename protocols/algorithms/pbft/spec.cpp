#include "protocols/algorithms/pbft/spec.hpp"

#include "protocols/algorithms/pbft/client.hpp"
#include "protocols/algorithms/pbft/properties.hpp"
#include "protocols/api/settings.hpp"
#include "protocols/api/variant.hpp"
#include "protocols/lib/state_cell.hpp"

namespace ordeal::protocols::pbft {
namespace {

const std::vector<Variant<Rules>>& variants() {
  static const std::vector<Variant<Rules>> all = {
      {{"quorum_of_2f_plus_1",
        "a quorum is 2f + 1 even with more than 3f + 1 replicas: two quorums may share no correct "
        "replica"},
       &Rules::quorums_share_correct_replica},
      {{"unchecked_signatures",
        "the signatures of replicas are not verified: one replica can vote in all names"},
       &Rules::checks_signatures},
      {{"unchecked_request",
        "a backup does not verify the client's signature in a proposal: the primary invents "
        "requests"},
       &Rules::checks_requests},
      {{"second_pre_prepare",
        "a backup accepts conflicting pre-prepares: two requests commit at one sequence number"},
       &Rules::accepts_one_pre_prepare},
      {{"no_commit_phase",
        "a replica executes a request once it is prepared: the next view may not know of it"},
       &Rules::has_commit_phase},
      {{"vote_without_sync",
        "a replica votes before its log is synced: after a crash it contradicts its votes"},
       &Rules::syncs_before_sending},
      {{"new_view_drops_prepared",
        "a new view does not propose the prepared requests again: it reuses their sequence "
        "numbers"},
       &Rules::new_view_keeps_prepared},
      {{"new_view_takes_oldest",
        "a new view proposes the request that was prepared first instead of last: it replaces a "
        "committed request"},
       &Rules::new_view_prefers_latest},
      {{"unchecked_view_change",
        "the certificates in a view change are not verified: one replica can replace a committed "
        "request"},
       &Rules::checks_view_changes},
      {{"unchecked_new_view",
        "a backup does not count the view changes in a new view: its primary can drop committed "
        "requests"},
       &Rules::checks_new_views},
      {{"unchecked_snapshot",
        "a transferred snapshot is not compared with its signed digest: one replica can plant any "
        "state"},
       &Rules::checks_snapshots},
      {{"client_trusts_one_reply",
        "a client accepts the first reply instead of f + 1 equal ones: it believes a liar"},
       &Rules::client_compares_replies},
  };
  return all;
}

std::vector<Setting> settings(Options& options) {
  return {
      Setting::timeout("view_timeout", options.view_timeout,
                       "a replica starts a view change when a request has waited this long"),
      Setting::timeout("retransmit", options.retransmit,
                       "the interval at which replicas check timeouts and ask for lost messages"),
      Setting::count("checkpoint_every", options.checkpoint_every,
                     "the number of requests between checkpoints; the log holds twice as many"),
  };
}

Options options_of(const Cluster& cluster) {
  Options options = parse_settings(settings, cluster.settings);
  options.replicas = cluster.nodes;
  options.rules = rules_of(variants(), cluster.variant);
  return options;
}

std::vector<StateRow> state_of(const Replica& replica) {
  StateRow log{"log", {}, 0};
  if (replica.stable() > 0) log.cells.push_back("checkpoint " + std::to_string(replica.stable()));
  log.settled = log.cells.size() + replica.executed() - replica.stable();
  for (const auto& [sequence, slot] : replica.log()) {
    if (!slot.committed && !slot.accepted) continue;
    const Proposal& proposal = slot.committed ? slot.committed->proposal : *slot.accepted;
    log.cells.push_back(std::to_string(sequence) + ": " + request_text(proposal.request));
  }
  StateRow store{"store", {}, 0};
  for (const auto& [key, value] : replica.values()) store.cells.push_back(state_cell(key, {value}));
  return {log, store};
}

void watch_states(sim::World& world, const StateCallback& report_state) {
  const auto report = [report_state](const auto&, sim::Node& node) {
    if (const auto* replica = node.program<Replica>()) report_state(node, state_of(*replica));
  };
  world.watch<Executed>(report);
  world.watch<CheckpointStable>(report);
}

}  // namespace

ProtocolSpec spec() {
  ProtocolSpec spec;
  spec.name = "pbft";
  spec.needs_node_per_client = true;
  spec.paper = "M. Castro, B. Liskov: Practical Byzantine Fault Tolerance, 1999";
  spec.variants = variant_specs(variants());
  spec.settings = setting_specs(settings);
  spec.workloads = {"register"};
  spec.messages = {"Request",    "Reply",      "PrePrepare", "Prepare", "Commit",
                   "Checkpoint", "ViewChange", "NewView",    "Status",  "Transfer"};
  spec.failpoints = {sim::kMisbehaving};
  spec.roles = std::vector<std::string>{"primary", "backup", "changing"};
  spec.role_number = "view";
  spec.validate_settings = [](const Settings&, std::size_t nodes) -> std::string {
    return nodes >= 4 ? "" : "PBFT needs at least 4 replicas to tolerate a Byzantine one";
  };
  spec.min_healthy_nodes = [](const Settings&, std::size_t nodes) { return quorum_of(nodes); };
  spec.leader_condition = [](const Settings&) { return LeaderCondition{{"primary"}}; };
  spec.fuzz = fuzz_spec;
  spec.boot = [](const Cluster& cluster, sim::NodeId) {
    return sim::runs<Replica>(options_of(cluster), sim::ByzantineNodes::watch(cluster.world));
  };
  spec.client = [](const Cluster& cluster, sim::Node& machine, ProcessNumber,
                   const ClientOptions& client) -> std::unique_ptr<Client> {
    return std::make_unique<QuorumClient>(machine, options_of(cluster), client);
  };
  spec.properties = [](const Cluster& cluster) -> std::unique_ptr<Properties> {
    return std::make_unique<PbftProperties>(cluster.world, options_of(cluster));
  };
  spec.watch_states = watch_states;
  return spec;
}

}  // namespace ordeal::protocols::pbft
