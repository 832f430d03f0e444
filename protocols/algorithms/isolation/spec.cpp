#include "protocols/algorithms/isolation/spec.hpp"

#include "protocols/algorithms/isolation/client.hpp"
#include "protocols/algorithms/isolation/properties.hpp"
#include "protocols/algorithms/isolation/store.hpp"
#include "protocols/api/factories.hpp"
#include "protocols/api/variant.hpp"
#include "protocols/lib/state_cell.hpp"

namespace ordeal::protocols::isolation {
namespace {

std::vector<Variant> variants(Options& options) {
  return {
      Variant("unlock_after_write", options.rules.writes_stay_locked,
              "a write lock is released right after the write: two transactions overwrite each "
              "other on different keys (dirty write)")
          .needs_setting("isolation",
                         "read_uncommitted|read_committed|repeatable_read|two_phase_locking"),
      Variant("no_deadlock_detection", options.rules.resolve_deadlocks,
              "deadlocks are not detected: the transactions wait until one of them times out")
          .needs_setting("isolation",
                         "read_uncommitted|read_committed|repeatable_read|two_phase_locking"),
      Variant("snapshot_moves", options.rules.snapshot_is_fixed,
              "a read sees the latest commit instead of the transaction's snapshot: two reads see "
              "different states")
          .needs_setting("isolation", "snapshot|serializable_snapshot"),
      Variant("stale_client_snapshot", options.rules.snapshot_is_latest,
              "the snapshot is the last state that the client knew: serializable, but stale")
          .needs_setting("isolation", "optimistic_by_time|snapshot|serializable_snapshot"),
      Variant("last_committer_wins", options.rules.first_committer_wins,
              "two concurrent transactions may overwrite the same version: the first update is "
              "lost")
          .needs_setting("isolation", "snapshot|serializable_snapshot"),
      Variant("forget_past_conflicts", options.rules.detect_committed_pivots,
              "only the committing transaction is checked for being a pivot: a pivot that has "
              "already committed is missed")
          .needs_setting("isolation", "serializable_snapshot"),
      Variant("validate_by_start_time", options.rules.validate_by_commit_time,
              "a transaction is validated only against those that began after it: one that began "
              "earlier and committed meanwhile is missed")
          .needs_setting("isolation", "optimistic_by_time"),
      Variant("validate_then_commit", options.rules.atomic_validate_and_commit,
              "validation and commit are not atomic: a commit between them invalidates the "
              "transaction")
          .needs_setting("isolation",
                         "optimistic_by_version|optimistic_by_time|snapshot|serializable_snapshot"),
      Variant("apply_duplicate_statements", options.rules.deduplicate_statements,
              "a duplicated write request is executed again"),
      Variant("no_idle_timeout", options.rules.abort_idle_transactions,
              "a transaction whose client is gone never times out and keeps its locks"),
      Variant("forget_outcomes", options.rules.outcome_is_remembered,
              "a client that retries the commit of a committed transaction gets the response that "
              "it aborted"),
      Variant("commit_without_sync", options.rules.commit_is_synced,
              "a commit is acknowledged before it is synced: a crash undoes it"),
      Variant("read_only_skips_sync", options.rules.reader_waits_for_disk,
              "a read-only transaction does not wait for the sync: a crash undoes data that it has "
              "read"),
  };
}

std::vector<Alternative<Isolation>> isolation_levels() {
  std::vector<Alternative<Isolation>> levels;
  levels.reserve(kIsolations.size());
  for (const Isolation& level : kIsolations) levels.push_back({level.name, level});
  return levels;
}

std::vector<Setting> settings(Options& options) {
  return {
      Setting::choice("isolation", options.isolation, isolation_levels(),
                      "concurrency control: locking, with locks held longer at stricter levels, "
                      "or lock-free execution with validation at commit"),
      Setting::duration("lock_poll_timeout", options.lock_poll_timeout,
                        "after this long the store replies that a transaction is still waiting "
                        "for a lock")
          .needs_setting("isolation",
                         "read_uncommitted|read_committed|repeatable_read|two_phase_locking"),
      Setting::timeout("idle_timeout", options.idle_timeout,
                       "a transaction is aborted when its client has been silent for this long"),
      Setting::timeout("rpc_timeout", options.rpc_timeout,
                       "a client retries after this timeout; must exceed lock_poll_timeout plus a "
                       "round trip and a sync"),
  };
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
    StateRow row{
        "writes of " + std::to_string(id.incarnation) + '.' + std::to_string(id.number), {}, 0};
    for (const auto& [key, value] : transaction.writes) row.cells.push_back(state_cell(key, value));
    if (!row.cells.empty()) rows.push_back(row);
  }
  return rows;
}

}  // namespace

Options options_of(const Cluster& cluster) {
  Options options = parse_options(settings, variants, cluster);
  options.store = cluster.nodes.front();
  return options;
}

ProtocolSpec spec() {
  ProtocolSpec spec;
  spec.name = "isolation";
  spec.paper =
      "K. Eswaran and others, 1976; H. Kung, J. Robinson, 1981; H. Berenson and others, 1995; M. "
      "Cahill, U. Roehm, A. Fekete, 2008";
  declare_options(spec, settings, variants);
  spec.clients.workloads = {"list-append", "rw-register", "bank"};
  spec.vocabulary.messages = messages_of<Store>();
  spec.vocabulary.roles = std::vector<std::string>{};
  spec.validate_settings = [](const Settings&, std::size_t nodes) {
    return nodes == 1 ? ""
                      : "the store needs exactly one node, but there are " + std::to_string(nodes);
  };
  spec.fuzz = fuzz_spec;
  spec.boot = program_factory<Store>(options_of);
  spec.client = client_factory<TransactionClient>(options_of);
  spec.properties = properties_factory<IsolationProperties>(options_of);
  spec.diagrams.watch_states = states_after<Committed, Aborted, Blocked>(state_of);
  return spec;
}

}  // namespace ordeal::protocols::isolation
