#include "protocols/algorithms/two_phase_commit/spec.hpp"

#include "protocols/algorithms/two_phase_commit/blocking.hpp"
#include "protocols/algorithms/two_phase_commit/client.hpp"
#include "protocols/algorithms/two_phase_commit/properties.hpp"
#include "protocols/algorithms/two_phase_commit/site.hpp"
#include "protocols/api/factories.hpp"
#include "protocols/api/variant.hpp"
#include "protocols/lib/state_cell.hpp"

namespace ordeal::protocols::two_phase_commit {
namespace {

std::vector<Variant> basic_variants(Options& options) {
  return {
      Variant("execute_twice", options.rules.executes_once,
              "a delayed duplicate of a transaction is executed as a new one: its money moves "
              "twice"),
      Variant("timeout_is_yes", options.rules.timeout_is_no,
              "the coordinator counts a timeout as a yes vote: the participant may have nothing to "
              "commit"),
      Variant("decision_without_sync", options.rules.decision_is_synced,
              "a commit is announced before its record is durable: after a crash the coordinator "
              "presumes abort and reports that to other participants"),
      Variant("forget_before_ack", options.rules.remembers_until_acked,
              "the coordinator sends a commit once and forgets it: a participant that missed it is "
              "later instructed to abort"),
      Variant("never_forget_commits", options.rules.forgets_when_acked,
              "the coordinator remembers a commit after every writer has acknowledged it: its "
              "memory and log eventually fill up"),
      Variant("presume_commit", options.rules.presumes_abort,
              "the coordinator presumes that unknown transactions committed, although it does not "
              "log aborts"),
      Variant("leak_log_space", options.rules.abort_releases_log_space,
              "log space reserved for a commit decision is not released on abort: reservations "
              "fill the disk"),
      Variant("read_without_lock", options.rules.reads_are_locked,
              "reads take no locks: a transaction sees one account before a transfer and the other "
              "after it (read skew)"),
      Variant("vote_for_duplicate_branch", options.rules.branch_is_numbered,
              "a participant votes yes on any state that it has for a transaction, even state "
              "rebuilt from a duplicate message after a crash lost the original"),
      Variant("vote_without_sync", options.rules.vote_is_synced,
              "a yes vote is sent before its record is durable: after a crash the participant "
              "forgets that it prepared"),
      Variant("commit_ack_without_sync", options.rules.commit_is_synced,
              "a commit is acknowledged before its record is durable: after a crash the "
              "participant asks a coordinator that has forgotten the transaction"),
      Variant("unlock_at_vote", options.rules.in_doubt_keeps_locks,
              "write locks are released at the vote: other transactions read and overwrite "
              "uncommitted data"),
      Variant("unlock_at_restart", options.rules.restart_keeps_locks,
              "a restarted participant does not reacquire the locks of its in-doubt transactions"),
      Variant("disk_full_at_commit", options.rules.space_is_reserved,
              "a yes vote reserves no disk space for the outcome record: a prepared participant "
              "may be unable to commit")
          .needs_non_default(options.log_max),
      Variant("unilateral_abort_in_doubt", options.rules.no_unilateral_abort,
              "a participant that voted yes aborts unilaterally after a timeout"),
      Variant("take_over_by_guess", options.rules.blocks_if_peers_in_doubt,
              "in-doubt participants abort when the coordinator is unreachable and no reachable "
              "peer knows the outcome: an unreachable peer may have committed")
          .needs(options.uses_cooperative_termination),
      Variant("no_deadlock_detection", options.rules.deadlocks_are_broken,
              "deadlocks are never detected")
          .needs(options.deadlocks, Deadlocks::detection),
  };
}

// Returns the variants of checkpoints and of the one-phase optimization.
std::vector<Variant> extension_variants(Options& options) {
  return {
      Variant("checkpoint_without_sync", options.rules.checkpoint_is_synced,
              "the old log is deleted before the checkpoint is durable: a crash loses both")
          .needs_nonzero(options.checkpoint_interval),
      Variant("checkpoint_drops_prepared", options.rules.checkpoint_keeps_prepared,
              "a checkpoint omits in-doubt transactions: after a crash the participant cannot "
              "commit them")
          .needs_nonzero(options.checkpoint_interval),
      Variant("checkpoint_drops_decision", options.rules.checkpoint_keeps_deciding,
              "a checkpoint omits a decision that is still being synced: after a crash the "
              "coordinator presumes abort")
          .needs_nonzero(options.checkpoint_interval),
      Variant("checkpoint_drops_outcomes", options.rules.checkpoint_keeps_outcomes,
              "a checkpoint omits the outcomes of finished transactions: after a crash the "
              "participant reports a commit as aborted")
          .needs_nonzero(options.checkpoint_interval),
      Variant("one_phase_without_sync", options.rules.one_phase_is_synced,
              "a one-phase commit is reported before its record is durable: a crash undoes it")
          .needs(options.uses_one_phase),
      Variant("one_phase_timeout_aborts", options.rules.one_phase_awaits_outcome,
              "the coordinator reports an abort when a one-phase commit times out: the participant "
              "may have committed")
          .needs(options.uses_one_phase),
      Variant("one_phase_refuses_retry", options.rules.one_phase_repeats_outcome,
              "a repeated one-phase request is refused because its branch has ended, even if it "
              "committed")
          .needs(options.uses_one_phase),
      Variant("one_phase_ignores_readers", options.rules.one_phase_counts_readers,
              "a single writer commits without the votes of read-only participants, which may have "
              "lost their locks")
          .needs(options.uses_one_phase),
  };
}

std::vector<Variant> variants(Options& options) {
  std::vector<Variant> all = basic_variants(options);
  for (Variant& variant : extension_variants(options)) all.push_back(std::move(variant));
  return all;
}

std::vector<Setting> settings(Options& options) {
  return {
      Setting::choice("roles", options.has_dedicated_coordinator,
                      {{"all", false}, {"separate", true}},
                      "every node coordinates and stores keys, or the first node coordinates "
                      "and the others store keys"),
      Setting::choice("deadlocks", options.deadlocks,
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
                       "how often a participant runs deadlock detection")
          .needs(options.deadlocks, Deadlocks::detection),
      Setting::timeout("inquiry_interval", options.inquiry_interval,
                       "a participant asks for a transaction's outcome after this long without a "
                       "message about it"),
      Setting::count("log_max", options.log_max, "records that fit on a node's disk"),
      Setting::duration("checkpoint_interval", options.checkpoint_interval,
                        "how often a node replaces its log with a checkpoint; 0s: never"),
      Setting::on_off("one_phase", options.uses_one_phase,
                      "a transaction with a single participant commits there without a vote"),
  };
}

// With a small `log_max`, no number of nodes guarantees service unless checkpoints soon free enough
// space for a transaction.
std::size_t min_healthy_nodes(const Settings& values, std::size_t nodes) {
  constexpr std::uint64_t kRecordsPerTransaction = 4;  // two for each role
  const Options options = parse_settings(settings, values);
  const bool frees_space = options.takes_checkpoints() &&
                           options.checkpoint_interval <= std::chrono::seconds(1) &&
                           options.log_max >= kRecordsPerTransaction;
  return options.log_max < Options().log_max && !frees_space ? nodes + 1 : nodes;
}

// Runs an operator command such as `{operator: decide, at: n2, outcome: abort}`.
CommandStatus run_command(const Cluster& cluster, sim::Node& admin, const Command& command) {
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
  return forced ? CommandStatus() : node->name() + " did not reply";
}

// Returns the node's stored values, in-doubt transactions and lock holders for display.
std::vector<StateRow> state_of(const Site& site, const sim::World& world) {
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
  Options options = parse_options(settings, variants, cluster);
  options.coordinators = options.participants = cluster.nodes;
  if (options.has_dedicated_coordinator) {
    sim::require(cluster.nodes.size() > 1, "separate roles need two nodes");
    options.coordinators.resize(1);
    options.participants.erase(options.participants.begin());
  }
  return options;
}

ProtocolSpec spec() {
  ProtocolSpec spec;
  spec.name = "two_phase_commit";
  spec.paper =
      "J. Gray: Notes on Data Base Operating Systems, 1978; presumed abort: C. Mohan, "
      "B. Lindsay, R. Obermarck, 1986";
  declare_options(spec, settings, variants);
  spec.clients.workloads = {"bank", "list-append", "rw-register"};
  spec.admin.commands = {
      {"decide",
       "forces an outcome on a node's in-doubt transactions without the coordinator "
       "(a heuristic decision)",
       "{operator: decide, at: n2, outcome: abort}",
       {{"at", "node"}, {"outcome", "commit|abort"}}}};
  spec.vocabulary.messages = messages_of<Site>();
  spec.vocabulary.conditional_names = {
      {messages_of<WhoWaits>(), "deadlocks", "detection"},
      {messages_of<Force>(), kNeedsAnyCommand},
      {messages_of<CommitOnePhase>(), "one_phase", "on"},
      {{"checkpoint_unsynced", "old_log_deleted"}, "checkpoint_interval"}};
  spec.vocabulary.roles = {{"coordinator", "participant"}};
  spec.vocabulary.failpoints = {"voted_yes", "all_voted_yes",       "decided",
                                "committed", "checkpoint_unsynced", "old_log_deleted"};
  spec.availability.min_healthy_nodes = min_healthy_nodes;
  spec.fuzz = fuzz_spec;
  spec.boot = program_factory<Site>(options_of);
  spec.client = client_factory<TransactionClient>(options_of);
  spec.validate_settings = [](const Settings& values, std::size_t nodes) -> std::string {
    return parse_settings(settings, values).has_dedicated_coordinator && nodes < 2
               ? "roles: separate needs at least two nodes, a coordinator and a participant"
               : "";
  };
  spec.admin.run_command = run_command;
  spec.properties = properties_factory<CommitProperties>(options_of);
  spec.diagrams.watch_states = states_after<Locked, Unlocked, Voted, Resolved, Recovered>(state_of);
  spec.diagrams.watch_cuts = watch_cuts;
  return spec;
}

}  // namespace ordeal::protocols::two_phase_commit
