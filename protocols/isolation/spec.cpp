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
        "a lock for writing is given back with the write: two transactions write over each other, "
        "and each wins somewhere"},
       &Rules::writes_stay_locked},
      {{"wait_in_a_circle", "who waits for each other waits until one of them is given up"},
       &Rules::circles_are_broken},
      {{"snapshot_moves",
        "a read sees what was committed last, and not when its transaction began: two reads are of "
        "two moments"},
       &Rules::snapshot_is_kept},
      {{"snapshot_of_the_client",
        "a transaction sees what its client knew of: that is serializable, and old"},
       &Rules::snapshot_is_latest},
      {{"last_committer_wins",
        "two may replace the same value: what the first has written is lost"},
       &Rules::first_committer_wins},
      {{"forget_past_conflicts",
        "only who commits now may be a pivot: one that has committed already is found out too "
        "late"},
       &Rules::past_conflicts_count},
      {{"compare_beginnings",
        "a transaction is validated against those that began after it: one that began earlier and "
        "committed meanwhile is missed"},
       &Rules::finish_counts},
      {{"validate_then_commit",
        "others commit between a transaction's validation and its commit: it is valid no more"},
       &Rules::validation_is_commit},
      {{"repeat_steps", "a copy of a write is one more write"}, &Rules::step_is_done_once},
      {{"wait_for_the_silent",
        "a transaction whose client is gone goes on for ever, and so do its locks"},
       &Rules::silence_ends},
      {{"forget_outcomes",
        "who asks again how its transaction ended hears that it was aborted, though it committed"},
       &Rules::outcome_is_remembered},
      {{"commit_without_sync", "a commit is told before it is on disk: a crash takes it back"},
       &Rules::commit_is_synced},
      {{"reader_trusts_memory",
        "who has only read does not wait for the disk: a crash takes back what it has seen"},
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
  spec.about = "one transactional store, and many ways to isolate its transactions";
  spec.paper =
      "K. Eswaran and others, 1976; H. Kung, J. Robinson, 1981; H. Berenson and others, 1995; M. "
      "Cahill, U. Roehm, A. Fekete, 2008";
  spec.variants = rows_of(variants());
  spec.prerequisites = prerequisites();
  spec.settings = {
      {"isolation", names_of_isolations(), std::string(kDefaultIsolation.name),
       "locks that are held for longer and longer; or nobody waits, and a transaction is validated "
       "when it wants to commit"},
      {"lock_patience", "duration", "20ms",
       "the store says after so long that a transaction still waits for a lock"},
      {"silence_max", "timeout", "1s",
       "a transaction whose client says nothing for so long is given up"},
      {"answer_timeout", "timeout", "100ms",
       "a client asks again after so long; more than lock_patience, a round trip and a sync"},
  };
  spec.workloads = {"list-append", "rw-register", "bank"};
  spec.messages = {"Begin", "TransactionId", "Read", "Write", "Commit", "Answer", "Rollback"};
  spec.roles = std::vector<std::string>{};
  spec.object = [](const Settings&, std::size_t nodes) {
    return nodes == 1 ? "" : "the store is one node, and there are " + std::to_string(nodes);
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
