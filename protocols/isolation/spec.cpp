#include "protocols/isolation/spec.hpp"

#include <algorithm>
#include <memory>

#include "protocols/api/settings.hpp"
#include "protocols/api/variant.hpp"
#include "protocols/isolation/client.hpp"
#include "protocols/isolation/properties.hpp"
#include "protocols/isolation/store.hpp"
#include "protocols/lib/state_cell.hpp"

namespace ordeal::protocols::isolation {
namespace {

const std::vector<Variant<Rules>>& variants() {
  static const std::vector<Variant<Rules>> rows = {
      {{"unlock_after_write",
        "a write lock is released right after the write: two transactions overwrite each other on "
        "different keys (dirty write)"},
       &Rules::writes_stay_locked},
      {{"wait_in_a_circle",
        "deadlocks are not detected: the transactions wait until one of them times out"},
       &Rules::circles_are_broken},
      {{"snapshot_moves",
        "a read sees the latest commit instead of the transaction's snapshot: two reads see "
        "different states"},
       &Rules::snapshot_is_kept},
      {{"snapshot_of_the_client",
        "the snapshot is the last state that the client knew: serializable, but stale"},
       &Rules::snapshot_is_latest},
      {{"last_committer_wins",
        "two concurrent transactions may overwrite the same version: the first update is lost"},
       &Rules::first_committer_wins},
      {{"forget_past_conflicts",
        "only the committing transaction is checked for being a pivot: a pivot that has already "
        "committed is missed"},
       &Rules::past_conflicts_count},
      {{"compare_beginnings",
        "a transaction is validated only against those that began after it: one that began earlier "
        "and committed meanwhile is missed"},
       &Rules::finish_counts},
      {{"validate_then_commit",
        "validation and commit are not atomic: a commit between them invalidates the transaction"},
       &Rules::validation_is_commit},
      {{"repeat_steps", "a duplicated write request is executed again"}, &Rules::step_is_done_once},
      {{"wait_for_the_silent",
        "a transaction whose client is gone never times out and keeps its locks"},
       &Rules::silence_ends},
      {{"forget_outcomes",
        "a client that asks again for the outcome of a committed transaction is told that it "
        "aborted"},
       &Rules::outcome_is_remembered},
      {{"commit_without_sync", "a commit is acknowledged before it is synced: a crash undoes it"},
       &Rules::commit_is_synced},
      {{"reader_trusts_memory",
        "a read-only transaction does not wait for the sync: a crash undoes data that it has read"},
       &Rules::reader_waits_for_disk},
  };
  return rows;
}

std::string names_of_isolations() {
  std::string names;
  for (const Isolation& isolation : kIsolations) {
    names += (names.empty() ? "" : "|") + std::string(isolation.name);
  }
  return names;
}

// Returns the diagram rows: the committed values, and the pending writes of each active
// transaction.
std::vector<StateRow> state_of(const Store& store) {
  StateRow stored{"stored", {}, 0};
  for (const auto& [key, versions] : store.versions().all()) {
    const Version* last = store.versions().as_of(key, kUncommitted - 1);
    if (last != nullptr) stored.cells.push_back(state_cell(key, last->value));
  }
  stored.settled = stored.cells.size();
  std::vector<StateRow> rows{stored};
  for (const auto& [id, transaction] : store.active()) {
    StateRow row{"writes of " + std::to_string(id.life) + '.' + std::to_string(id.number), {}, 0};
    for (const auto& [key, value] : transaction.writes) row.cells.push_back(state_cell(key, value));
    if (!row.cells.empty()) rows.push_back(row);
  }
  return rows;
}

void watch_states(sim::World& world, const StateCallback& report_state) {
  const auto look = [report_state](const auto&, sim::Node& node) {
    if (const Store* store = node.program<Store>()) report_state(node, state_of(*store));
  };
  world.watch<Committed>(look);
  world.watch<Aborted>(look);
  world.watch<Blocked>(look);
}

std::vector<Prerequisite> prerequisites() {
  return {
      {{"lock_patience", "unlock_after_write", "wait_in_a_circle"},
       "isolation",
       "read_uncommitted|read_committed|repeatable_read|two_phase_locking"},
      {{"snapshot_moves", "last_committer_wins"}, "isolation", "snapshot|serializable_snapshot"},
      {{"snapshot_of_the_client"},
       "isolation",
       "optimistic_by_time|snapshot|serializable_snapshot"},
      {{"forget_past_conflicts"}, "isolation", "serializable_snapshot"},
      {{"compare_beginnings"}, "isolation", "optimistic_by_time"},
      {{"validate_then_commit"},
       "isolation",
       "optimistic_by_version|optimistic_by_time|snapshot|serializable_snapshot"},
  };
}

}  // namespace

Options options_of(const Cluster& cluster) {
  const SettingsReader settings(cluster.settings);
  Options options;
  const std::string isolation = settings.word("isolation", std::string(kDefaultIsolation.name));
  options.isolation = *std::ranges::find(kIsolations, isolation, &Isolation::name);
  options.lock_patience = settings.duration("lock_patience", options.lock_patience);
  options.silence_max = settings.duration("silence_max", options.silence_max);
  options.answer_timeout = settings.duration("answer_timeout", options.answer_timeout);
  options.rules = rules_of(variants(), cluster.variant);
  return options;
}

ProtocolSpec spec() {
  ProtocolSpec spec;
  spec.name = "isolation";
  spec.about =
      "a single-node transactional store: isolation by locking, MVCC or optimistic validation";
  spec.paper =
      "K. Eswaran and others, 1976; H. Kung, J. Robinson, 1981; H. Berenson and others, 1995; M. "
      "Cahill, U. Roehm, A. Fekete, 2008";
  spec.variants = rows_of(variants());
  spec.prerequisites = prerequisites();
  spec.settings = {
      {"isolation", names_of_isolations(), std::string(kDefaultIsolation.name),
       "concurrency control: locking, with locks held longer at stricter levels, or lock-free "
       "execution with validation at commit"},
      {"lock_patience", "duration", "20ms",
       "after this long the store replies that a transaction is still waiting for a lock"},
      {"silence_max", "timeout", "1s",
       "a transaction is aborted when its client has been silent for this long"},
      {"answer_timeout", "timeout", "100ms",
       "a client retries after this timeout; must exceed lock_patience plus a round trip and a "
       "sync"},
  };
  spec.workloads = {"list-append", "rw-register", "bank"};
  spec.messages = {"Begin", "TransactionId", "Read", "Write", "Commit", "Answer", "Rollback"};
  spec.roles = std::vector<std::string>{};
  spec.object = [](const Settings&, std::size_t nodes) {
    return nodes == 1 ? ""
                      : "the store needs exactly one node, but there are " + std::to_string(nodes);
  };
  spec.boot = [](const Cluster& cluster, sim::NodeId) {
    return sim::runs<Store>(options_of(cluster));
  };
  spec.client = [](const Cluster& cluster, sim::Node& machine, int,
                   const ClientOptions& client) -> std::unique_ptr<Client> {
    return std::make_unique<TransactionClient>(cluster, machine, client,
                                               options_of(cluster).answer_timeout);
  };
  spec.properties = [](const Cluster& cluster) -> std::unique_ptr<Properties> {
    return std::make_unique<IsolationProperties>(cluster.world, options_of(cluster));
  };
  spec.watch_states = watch_states;
  return spec;
}

}  // namespace ordeal::protocols::isolation
