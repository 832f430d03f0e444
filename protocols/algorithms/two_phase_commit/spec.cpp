#include "protocols/algorithms/two_phase_commit/spec.hpp"

#include <algorithm>
#include <memory>

#include "protocols/algorithms/two_phase_commit/blocking.hpp"
#include "protocols/algorithms/two_phase_commit/client.hpp"
#include "protocols/algorithms/two_phase_commit/properties.hpp"
#include "protocols/algorithms/two_phase_commit/site.hpp"
#include "protocols/api/settings.hpp"
#include "protocols/api/variant.hpp"
#include "protocols/lib/state_cell.hpp"

namespace ordeal::protocols::two_phase_commit {
namespace {

const std::vector<Variant<Rules>>& variants() {
  static const std::vector<Variant<Rules>> rows = {
      {{"execute_twice",
        "a delayed duplicate of a transaction is executed as a new one: its money moves twice"},
       &Rules::executes_once},
      {{"timeout_is_yes",
        "the coordinator counts a timeout as a yes vote: the participant may have nothing to "
        "commit"},
       &Rules::timeout_is_no},
      {{"decision_without_sync",
        "a commit is announced before its record is durable: after a crash the coordinator "
        "presumes abort and reports that to other participants"},
       &Rules::decision_is_synced},
      {{"forget_before_ack",
        "the coordinator sends a commit once and forgets it: a participant that missed it is later "
        "instructed to abort"},
       &Rules::remembers_until_acked},
      {{"never_forget_commits",
        "the coordinator remembers a commit after every writer has acknowledged it: its memory and "
        "log eventually fill up"},
       &Rules::forgets_when_acked},
      {{"presume_commit",
        "the coordinator presumes that unknown transactions committed, although it does not log "
        "aborts"},
       &Rules::presumes_abort},
      {{"leak_log_space",
        "log space reserved for a commit decision is not released on abort: reservations fill the "
        "disk"},
       &Rules::abort_releases_log_space},
      {{"read_without_lock",
        "reads take no locks: a transaction sees one account before a transfer and the other after "
        "it (read skew)"},
       &Rules::reads_are_locked},
      {{"vote_for_duplicate_branch",
        "a participant votes yes on any state that it has for a transaction, even state rebuilt "
        "from a duplicate message after a crash lost the original"},
       &Rules::branch_is_numbered},
      {{"vote_without_sync",
        "a yes vote is sent before its record is durable: after a crash the participant forgets "
        "that it prepared"},
       &Rules::vote_is_synced},
      {{"commit_ack_without_sync",
        "a commit is acknowledged before its record is durable: after a crash the participant asks "
        "a coordinator that has forgotten the transaction"},
       &Rules::commit_is_synced},
      {{"unlock_at_vote",
        "write locks are released at the vote: other transactions read and overwrite uncommitted "
        "data"},
       &Rules::in_doubt_keeps_locks},
      {{"unlock_at_restart",
        "a restarted participant does not reacquire the locks of its in-doubt transactions"},
       &Rules::restart_keeps_locks},
      {{"disk_full_at_commit",
        "a yes vote reserves no disk space for the outcome record: a prepared participant may be "
        "unable to commit"},
       &Rules::space_is_reserved},
      {{"unilateral_abort_in_doubt",
        "a participant that voted yes aborts unilaterally after a timeout"},
       &Rules::no_unilateral_abort},
      {{"take_over_by_guess",
        "in-doubt participants abort when the coordinator is unreachable and no reachable peer "
        "knows the outcome: an unreachable peer may have committed"},
       &Rules::blocks_if_peers_in_doubt},
      {{"no_deadlock_detection", "deadlocks are never detected"}, &Rules::deadlocks_are_broken},
  };
  return rows;
}

std::vector<Setting> settings(Options& options) {
  return {
      Setting::choice("roles", options.has_dedicated_coordinator,
                      {{"all", false}, {"separate", true}},
                      "every node coordinates and stores keys, or the first node coordinates "
                      "and the others store keys"),
      Setting::choice("deadlocks", options.deadlocks,
                      {{"detection", Deadlocks::detection},
                       {"wound_wait", Deadlocks::wound_wait},
                       {"ordered", Deadlocks::ordered}},
                      "deadlock handling: detect cycles in the wait-for graph and abort the "
                      "youngest transaction; wound-wait; or acquire locks in key order"),
      Setting::choice("termination", options.uses_cooperative_termination,
                      {{"cooperative", true}, {"coordinator", false}},
                      "the nodes that an in-doubt participant asks for the outcome while the "
                      "coordinator is unresponsive"),
      Setting::timeout("rpc_timeout", options.rpc_timeout,
                       "timeout for a reply; must exceed lock_poll_timeout plus a round trip and a "
                       "sync"),
      Setting::duration("lock_poll_timeout", options.lock_poll_timeout,
                        "after this long a participant replies that a transaction is still "
                        "waiting for a lock"),
      Setting::timeout("deadlock_interval", options.deadlock_interval,
                       "how often a participant runs deadlock detection"),
      Setting::timeout("inquiry_interval", options.inquiry_interval,
                       "a participant asks for a transaction's outcome after this long without a "
                       "message about it"),
      Setting::count("log_max", options.log_max, "records that fit on a node's disk"),
  };
}

// Runs an operator command such as `{operator: decide, at: n2, outcome: abort}`. Returns an error
// message, or an empty string on success.
std::string run_command(const Cluster& cluster, sim::Node& admin, const Command& command) {
  const auto argument = [&](const char* name) {
    const auto found = command.args.find(name);
    return found == command.args.end() ? std::string() : found->second;
  };
  const sim::Node* node = cluster.world.find(argument("at"));
  const std::string outcome = argument("outcome");
  if (node == nullptr || (outcome != "commit" && outcome != "abort")) {
    return "decide needs a node and an outcome: {operator: decide, at: n2, outcome: abort}";
  }
  const auto forced = admin.call(node->id(), Force{outcome == "commit"}, std::chrono::seconds(1));
  return forced ? "" : node->name() + " did not reply";
}

// Returns the node's stored values, in-doubt transactions and lock holders for display.
std::vector<StateRow> state_of(const sim::World& world, const Site& site) {
  StateRow stored{"stored", {}, site.store().size()};
  for (const auto& [key, value] : site.store()) {
    stored.cells.push_back(state_cell(key, value));
  }
  StateRow doubt{"in doubt", {}, 0};
  for (const TransactionId& transaction : site.in_doubt()) {
    doubt.cells.push_back(transaction_name(world, transaction));
  }
  StateRow locked{"locked", {}, 0};  // only exclusive locks are shown as settled
  for (const auto& [key, holders] : site.locks().held()) {
    for (const auto& [holder, is_exclusive] : holders) {
      const std::string cell = key + ':' + transaction_name(world, holder);
      const auto position = is_exclusive ? locked.cells.begin() : locked.cells.end();
      locked.cells.insert(position, cell);
      if (is_exclusive) ++locked.settled;
    }
  }
  return {stored, doubt, locked};
}

void watch_states(sim::World& world, const StateCallback& report_state) {
  const auto report_node = [report_state, &world](const auto&, sim::Node& node) {
    if (const Site* site = node.program<Site>()) report_state(node, state_of(world, *site));
  };
  world.watch<Locked>(report_node);
  world.watch<Unlocked>(report_node);
  world.watch<Voted>(report_node);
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

}  // namespace

Options options_of(const Cluster& cluster) {
  Options options = parse_settings(settings, cluster.settings);
  options.coordinators = options.participants = cluster.nodes;
  if (options.has_dedicated_coordinator) {
    sim::require(cluster.nodes.size() > 1, "separate roles need two nodes");
    options.coordinators.resize(1);
    options.participants.erase(options.participants.begin());
  }
  options.rules = rules_of(variants(), cluster.variant);
  return options;
}

ProtocolSpec spec() {
  ProtocolSpec spec;
  spec.name = "two_phase_commit";
  spec.paper =
      "J. Gray: Notes on Data Base Operating Systems, 1978; presumed abort: C. Mohan, "
      "B. Lindsay, R. Obermarck, 1986";
  spec.variants = variant_specs(variants());
  spec.prerequisites = {
      {{"deadlock_interval", "no_deadlock_detection"}, "deadlocks", "detection"},
      {{"take_over_by_guess"}, "termination", "cooperative"},
      {{"disk_full_at_commit"}, "log_max", ""},
  };
  spec.settings = setting_specs(settings);
  spec.workloads = {"bank", "list-append", "rw-register"};
  spec.commands = {{"decide",
                    "forces an outcome on a node's in-doubt transactions without the coordinator "
                    "(a heuristic decision)",
                    "{operator: decide, at: n2, outcome: abort}",
                    {{"at", "node"}, {"outcome", "commit|abort"}}}};
  spec.messages = {"Begin",    "TransactionId", "Execute", "Executed", "Work",   "Worked",
                   "WhoWaits", "Waits",         "Prepare", "Vote",     "Commit", "Acknowledged",
                   "Abort",    "Inquire",       "Known",   "Force",    "Forced"};
  spec.conditional_names = {{{"WhoWaits", "Waits"}, "deadlocks", "detection"},
                            {{"Force", "Forced"}, "", ""}};
  spec.roles = {{"coordinator", "participant"}};
  spec.failpoints = {"voted_yes", "all_voted_yes", "decided", "committed"};
  // The log is never compacted, so with a small `log_max`, no number of nodes guarantees service.
  spec.min_healthy_nodes = [](const Settings& values, std::size_t nodes) {
    return parse_settings(settings, values).log_max < Options().log_max ? nodes + 1 : nodes;
  };
  spec.fuzz = fuzz_spec;
  spec.boot = [](const Cluster& cluster, sim::NodeId) {
    return sim::runs<Site>(options_of(cluster));
  };
  spec.client = [](const Cluster& cluster, sim::Node& machine, ProcessNumber process,
                   const ClientOptions& client) -> std::unique_ptr<Client> {
    const Options options = options_of(cluster);
    return std::make_unique<TransactionClient>(cluster, machine, process, options.coordinators,
                                               options.rpc_timeout, client);
  };
  spec.validate_settings = [](const Settings& values, std::size_t nodes) -> std::string {
    return parse_settings(settings, values).has_dedicated_coordinator && nodes < 2
               ? "roles: separate needs at least two nodes, a coordinator and a participant"
               : "";
  };
  spec.run_command = run_command;
  spec.properties = [](const Cluster& cluster) -> std::unique_ptr<Properties> {
    return std::make_unique<CommitProperties>(cluster, options_of(cluster));
  };
  spec.watch_states = watch_states;
  spec.watch_cuts = watch_cuts;
  return spec;
}

}  // namespace ordeal::protocols::two_phase_commit
