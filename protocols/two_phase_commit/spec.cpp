#include "protocols/two_phase_commit/spec.hpp"

#include <algorithm>
#include <memory>

#include "protocols/api/settings.hpp"
#include "protocols/api/variant.hpp"
#include "protocols/lib/state_cell.hpp"
#include "protocols/two_phase_commit/blocking.hpp"
#include "protocols/two_phase_commit/client.hpp"
#include "protocols/two_phase_commit/properties.hpp"
#include "protocols/two_phase_commit/site.hpp"

namespace ordeal::protocols::two_phase_commit {
namespace {

const std::vector<Variant<Rules>>& variants() {
  static const std::vector<Variant<Rules>> rows = {
      {{"execute_twice",
        "a delayed duplicate of a transaction is executed as a new one: its money moves twice"},
       &Rules::executes_once},
      {{"silence_is_yes",
        "the coordinator counts a timeout as a yes vote: the participant may have nothing to "
        "commit"},
       &Rules::silence_is_no},
      {{"decision_without_sync",
        "a commit is announced before its record is durable: after a crash the coordinator "
        "presumes abort and tells other participants so"},
       &Rules::decision_is_synced},
      {{"forget_at_once",
        "the coordinator sends a commit once and forgets it: a participant that missed it is later "
        "told to abort"},
       &Rules::remembers_until_done},
      {{"remember_for_ever",
        "the coordinator remembers a commit after every writer has acknowledged it: its memory and "
        "log eventually fill up"},
       &Rules::forgets_when_done},
      {{"presume_commit",
        "the coordinator presumes that unknown transactions committed, although it does not log "
        "aborts"},
       &Rules::unknown_was_aborted},
      {{"keep_places",
        "log space reserved for a commit decision is not released on abort: reservations fill the "
        "disk"},
       &Rules::places_are_returned},
      {{"read_without_lock",
        "reads take no locks: a transaction sees one account before a transfer and the other after "
        "it (read skew)"},
       &Rules::reads_are_locked},
      {{"vote_for_an_echo",
        "a participant votes yes on any state that it has for a transaction, even state rebuilt "
        "from a duplicate message after a crash lost the original"},
       &Rules::branch_is_numbered},
      {{"vote_without_sync",
        "a yes vote is sent before its record is durable: after a crash the participant forgets "
        "that it prepared"},
       &Rules::vote_is_synced},
      {{"done_without_sync",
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
      {{"abort_alone_in_doubt", "a participant that voted yes aborts unilaterally after a timeout"},
       &Rules::yes_is_kept},
      {{"take_over_by_guess",
        "in-doubt participants abort when the coordinator is unreachable and no reachable peer "
        "knows the outcome: an unreachable peer may have committed"},
       &Rules::peers_must_know},
      {{"wait_for_ever", "deadlocks are never detected"}, &Rules::deadlocks_are_broken},
  };
  return rows;
}

std::vector<SettingSpec> settings() {
  return {
      {"roles", "all|apart", "all",
       "every node coordinates and stores keys, or the first node coordinates and the others store "
       "keys"},
      {"deadlocks", "detection|wound_wait|ordered", "detection",
       "deadlock handling: detect cycles in the wait-for graph and abort the youngest transaction; "
       "wound-wait; or acquire locks in key order"},
      {"asks", "everybody|coordinator", "everybody",
       "the nodes that an in-doubt participant asks for the outcome while the coordinator is "
       "unresponsive"},
      {"answer_timeout", "timeout", "100ms",
       "timeout for a reply; must exceed lock_patience plus a round trip and a sync"},
      {"lock_patience", "duration", "20ms",
       "after this long a participant replies that a transaction is still waiting for a lock"},
      {"deadlock_interval", "timeout", "50ms", "how often a participant runs deadlock detection"},
      {"inquiry_interval", "timeout", "200ms",
       "a participant asks for a transaction's outcome after this long without a message about it"},
      {"log_max", "count", "1000000000", "records that fit on a node's disk"},
  };
}

// Runs an operator command such as `{operator: decide, at: n2, outcome: abort}`. Returns an error
// message, or an empty string on success.
std::string operate(const Cluster& cluster, sim::Node& admin, const Command& command) {
  const auto word = [&](const char* name) {
    const auto found = command.words.find(name);
    return found == command.words.end() ? std::string() : found->second;
  };
  const sim::Node* node = cluster.world.find(word("at"));
  const std::string outcome = word("outcome");
  if (node == nullptr || (outcome != "commit" && outcome != "abort")) {
    return "decide needs a node and an outcome: {operator: decide, at: n2, outcome: abort}";
  }
  const auto forced = admin.call(node->id(), Force{outcome == "commit"}, std::chrono::seconds(1));
  return forced ? "" : node->name() + " does not answer";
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
      const auto place = is_exclusive ? locked.cells.begin() : locked.cells.end();
      locked.cells.insert(place, cell);
      if (is_exclusive) ++locked.settled;
    }
  }
  return {stored, doubt, locked};
}

void watch_states(sim::World& world, const StateCallback& report_state) {
  const auto look = [report_state, &world](const auto&, sim::Node& node) {
    if (const Site* site = node.program<Site>()) report_state(node, state_of(world, *site));
  };
  world.watch<Locked>(look);
  world.watch<Unlocked>(look);
  world.watch<Voted>(look);
  world.watch<Concluded>(look);
  world.watch<Recovered>(look);
}

// Groups the events that end one transaction on all nodes, for diagrams.
void watch_cuts(sim::World& world, const CutCallback& report_state) {
  const auto look = [report_state, &world](const auto& fact, const sim::Node&) {
    report_state(transaction_name(world, fact.transaction), fact.commit ? "commits" : "aborts");
  };
  world.watch<Decided>(look);
  world.watch<Concluded>(look);
}

}  // namespace

Options options_of(const Cluster& cluster) {
  const SettingsReader settings(cluster.settings);
  Options options;
  options.coordinators = options.participants = cluster.nodes;
  if (settings.word("roles", "all") == "apart") {
    sim::require(cluster.nodes.size() > 1, "roles apart need two nodes");
    options.coordinators.resize(1);
    options.participants.erase(options.participants.begin());
  }
  const std::string deadlocks = settings.word("deadlocks", "detection");
  options.deadlocks = deadlocks == "wound_wait" ? Deadlocks::wound_wait
                      : deadlocks == "ordered"  ? Deadlocks::ordered
                                                : Deadlocks::detection;
  options.asks_peers = settings.word("asks", "everybody") == "everybody";
  options.answer_timeout = settings.duration("answer_timeout", options.answer_timeout);
  options.lock_patience = settings.duration("lock_patience", options.lock_patience);
  options.deadlock_interval = settings.duration("deadlock_interval", options.deadlock_interval);
  options.inquiry_interval = settings.duration("inquiry_interval", options.inquiry_interval);
  options.log_max = settings.count("log_max", options.log_max);
  options.rules = rules_of(variants(), cluster.variant);
  return options;
}

ProtocolSpec spec() {
  ProtocolSpec spec;
  spec.name = "two_phase_commit";
  spec.about =
      "a sharded transactional key-value store with two-phase commit and two-phase locking";
  spec.paper =
      "J. Gray: Notes on Data Base Operating Systems, 1978; presumed abort: C. Mohan, "
      "B. Lindsay, R. Obermarck, 1986";
  spec.variants = rows_of(variants());
  spec.prerequisites = {
      {{"deadlock_interval", "wait_for_ever"}, "deadlocks", "detection"},
      {{"take_over_by_guess"}, "asks", "everybody"},
      {{"disk_full_at_commit"}, "log_max", ""},
  };
  spec.settings = settings();
  spec.workloads = {"bank", "list-append", "rw-register"};
  spec.commands = {{"decide",
                    "forces an outcome on a node's in-doubt transactions without the coordinator "
                    "(a heuristic decision)",
                    "{operator: decide, at: n2, outcome: abort}",
                    {{"at", "node"}, {"outcome", "commit|abort"}}}};
  spec.messages = {"Begin",    "TransactionId", "Execute", "Executed", "Work",   "Worked",
                   "WhoWaits", "Waits",         "Prepare", "Vote",     "Commit", "Acknowledged",
                   "Abort",    "Inquire",       "Known",   "Force",    "Forced"};
  spec.rare = {{{"WhoWaits", "Waits"}, "deadlocks", "detection"}, {{"Force", "Forced"}, "", ""}};
  spec.roles = {{"coordinator", "participant"}};
  spec.failpoints = {"voted_yes", "all_voted_yes", "decided", "committed"};
  spec.boot = [](const Cluster& cluster, sim::NodeId) {
    return sim::runs<Site>(options_of(cluster));
  };
  spec.client = [](const Cluster& cluster, sim::Node& machine, int process,
                   const ClientOptions& client) -> std::unique_ptr<Client> {
    const Options options = options_of(cluster);
    return std::make_unique<TransactionClient>(cluster, machine, process, options.coordinators,
                                               options.answer_timeout, client);
  };
  spec.object = [](const Settings& settings, std::size_t nodes) -> std::string {
    const bool are_apart = SettingsReader(settings).word("roles", "all") == "apart";
    return are_apart && nodes < 2
               ? "roles: apart needs at least two nodes, a coordinator and a participant"
               : "";
  };
  spec.operate = operate;
  spec.properties = [](const Cluster& cluster) -> std::unique_ptr<Properties> {
    return std::make_unique<CommitProperties>(cluster, options_of(cluster));
  };
  spec.watch_states = watch_states;
  spec.watch_cuts = watch_cuts;
  return spec;
}

}  // namespace ordeal::protocols::two_phase_commit
