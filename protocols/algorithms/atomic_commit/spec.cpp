#include "protocols/algorithms/atomic_commit/spec.hpp"

#include <algorithm>
#include <memory>

#include "protocols/algorithms/atomic_commit/coordinator.hpp"
#include "protocols/algorithms/atomic_commit/properties.hpp"
#include "protocols/algorithms/atomic_commit/site.hpp"
#include "protocols/api/settings.hpp"
#include "protocols/api/variant.hpp"
#include "protocols/lib/state_cell.hpp"

namespace ordeal::protocols::atomic_commit {
namespace {

const std::vector<Variant<Rules>>& variants() {
  static const std::vector<Variant<Rules>> rows = {
      {{"timeout_is_yes",
        "the coordinator counts a timeout as a yes vote: the participant may have nothing to "
        "commit"},
       &Rules::timeout_is_no},
      {{"vote_after_no",
        "a participant forgets that it aborted a transaction and votes yes when the request is "
        "repeated"},
       &Rules::abort_is_final},
      {{"state_without_sync",
        "a participant reports its state before syncing it: after a crash it is in a different "
        "state"},
       &Rules::state_is_synced},
      {{"skip_prepare_to_commit",
        "the coordinator commits as soon as all votes are yes: participants that miss the decision "
        "take over and abort"},
       &Rules::all_prepare_first},
      {{"trust_restarted_state",
        "in three-phase commit, a restarted participant's stale state determines the outcome, "
        "which may contradict the earlier one"},
       &Rules::survivors_decide},
      {{"disjoint_quorums",
        "the abort quorum is one participant too small: one side commits and the other aborts"},
       &Rules::quorums_intersect},
      {{"prepare_both_outcomes",
        "a participant that is prepared to commit also prepares to abort, and counts in both "
        "quorums"},
       &Rules::prepares_one_outcome},
      {{"abort_unprepared",
        "a backup coordinator aborts without a prepare-to-abort round: another coordinator may "
        "commit"},
       &Rules::abort_is_prepared},
      {{"break_promises",
        "an acceptor accepts an old leader's proposal after promising a higher ballot"},
       &Rules::promise_is_kept},
      {{"share_ballots",
        "an acceptor promises the same ballot to two leaders: they get different votes chosen"},
       &Rules::ballot_is_unique},
      {{"ignore_accepted_votes",
        "a new leader proposes abort without checking which votes were accepted"},
       &Rules::adopts_accepted_votes},
      {{"presume_yes", "a new leader counts a vote that no acceptor reports as a yes"},
       &Rules::unreported_vote_is_no},
      {{"accept_without_sync", "an acceptor acknowledges votes before syncing them"},
       &Rules::acceptor_is_synced},
  };
  return rows;
}

std::vector<Setting> settings(Options& options) {
  return {
      Setting::choice("protocol", options.protocol,
                      {{"three_phase", Protocol::three_phase},
                       {"quorum", Protocol::quorum},
                       {"consensus", Protocol::consensus},
                       {"paxos_commit", Protocol::paxos_commit}},
                      "the commit protocol, which determines how participants finish without "
                      "their coordinator"),
      Setting::count("acceptors", options.acceptor_count,
                     "number of nodes (the last ones) that store the votes of paxos_commit and "
                     "the decisions of consensus; 1: two-phase commit"),
      Setting::choice("commit_quorum", options.commit_quorum,
                      {{"one", CommitQuorum::one},
                       {"majority", CommitQuorum::majority},
                       {"all", CommitQuorum::all}},
                      "number of prepared participants in a commit quorum; an abort quorum "
                      "intersects every commit quorum"),
      Setting::timeout("rpc_timeout", options.rpc_timeout,
                       "timeout for a reply; must exceed two round trips and two syncs"),
      Setting::timeout("takeover_timeout", options.takeover_timeout,
                       "the first participant takes over after this long without progress, the "
                       "second after twice as long, and so on; must exceed three times "
                       "rpc_timeout"),
  };
}

std::string validate_settings(const Settings& values, std::size_t nodes) {
  const std::size_t acceptors = parse_settings(settings, values).acceptor_count;
  if (acceptors <= nodes || !values.contains("acceptors")) return "";
  return "acceptors is " + std::to_string(acceptors) + ", and there are " + std::to_string(nodes) +
         (nodes == 1 ? " node" : " nodes");
}

std::vector<StateRow> state_of(const sim::World& world, const Site& site) {
  StateRow stored{"stored", {}, site.store().size()};
  for (const auto& [key, value] : site.store()) stored.cells.push_back(state_cell(key, value));
  StateRow doubt{"in doubt", {}, 0};
  for (const TransactionId& transaction : site.in_doubt()) {
    doubt.cells.push_back(transaction_name(world, transaction));
  }
  return {stored, doubt};
}

void watch_states(sim::World& world, const StateCallback& report_state) {
  const auto report_node = [report_state, &world](const auto&, sim::Node& node) {
    if (const Site* site = node.program<Site>()) report_state(node, state_of(world, *site));
  };
  world.watch<VotedYes>(report_node);
  world.watch<Resolved>(report_node);
  world.watch<Recovered>(report_node);
}

// Groups the events that end one transaction on all nodes, for diagrams.
void watch_cuts(sim::World& world, const CutCallback& report_state) {
  const auto report_node = [report_state, &world](const auto& event, const sim::Node&) {
    report_state(transaction_name(world, event.transaction), event.commit ? "commits" : "aborts");
  };
  world.watch<Decided>(report_node);
  world.watch<Resolved>(report_node);
}

std::vector<Prerequisite> prerequisites() {
  return {
      {{"acceptors", "break_promises", "share_ballots", "ignore_accepted_votes", "presume_yes",
        "accept_without_sync"},
       "protocol",
       "consensus|paxos_commit"},
      {{"skip_prepare_to_commit"}, "protocol", "three_phase|quorum"},
      {{"trust_restarted_state"}, "protocol", "three_phase"},
      {{"commit_quorum", "disjoint_quorums", "prepare_both_outcomes", "abort_unprepared"},
       "protocol",
       "quorum"},
  };
}

}  // namespace

Options options_of(const Cluster& cluster) {
  Options options = parse_settings(settings, cluster.settings);
  options.nodes = cluster.nodes;
  const std::size_t acceptors = std::min(options.acceptor_count, cluster.nodes.size());
  options.acceptors.assign(cluster.nodes.end() - static_cast<std::ptrdiff_t>(acceptors),
                           cluster.nodes.end());
  options.rules = rules_of(variants(), cluster.variant);
  return options;
}

ProtocolSpec spec() {
  ProtocolSpec spec;
  spec.name = "atomic_commit";
  spec.needs_node_per_client = true;
  spec.paper =
      "D. Skeen: Nonblocking Commit Protocols, 1981, and A Quorum-Based Commit Protocol, 1982; "
      "J. Gray, L. Lamport: Consensus on Transaction Commit, 2006";
  spec.variants = variant_specs(variants());
  spec.prerequisites = prerequisites();
  spec.settings = setting_specs(settings);
  spec.workloads = {"list-append", "rw-register", "bank"};
  spec.messages = {"Prepare", "Vote",  "Inquire", "Standing", "PrepareToCommit", "PrepareToAbort",
                   "Commit",  "Abort", "Phase1a", "Phase1b",  "Phase2a",         "Phase2b"};
  spec.roles = {{"participant"}};
  spec.failpoints = {"voted_yes", "all_voted_yes"};
  spec.validate_settings = validate_settings;
  spec.fuzz = fuzz_spec;
  spec.boot = [](const Cluster& cluster, sim::NodeId) {
    return sim::runs<Site>(options_of(cluster));
  };
  spec.client = [](const Cluster& cluster, sim::Node& machine, ProcessNumber process,
                   const ClientOptions& client) -> std::unique_ptr<Client> {
    return std::make_unique<Coordinator>(machine, process, client, options_of(cluster));
  };
  spec.properties = [](const Cluster& cluster) -> std::unique_ptr<Properties> {
    return std::make_unique<CommitProperties>(cluster.world);
  };
  spec.watch_states = watch_states;
  spec.watch_cuts = watch_cuts;
  return spec;
}

}  // namespace ordeal::protocols::atomic_commit
