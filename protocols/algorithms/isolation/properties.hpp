#pragma once
// Checks the guarantees of each isolation level by observing the store: a transaction reads the
// correct versions, no update is lost, and acknowledged commits are durable. The checker keeps its
// own per-key commit order, which crashes of the store do not erase.

#include <map>
#include <string>
#include <vector>

#include "protocols/algorithms/isolation/events.hpp"
#include "protocols/algorithms/isolation/options.hpp"
#include "protocols/api/world_properties.hpp"

namespace ordeal::protocols::isolation {

class IsolationProperties final : public WorldProperties {
 public:
  /// Observes the store in `world`.
  /// REQUIRES: the store has not started yet.
  IsolationProperties(sim::World& world, const Options& options);
  void finish() override;
  /// Reports the number of commits, aborts by cause, and lock waits. These show what the level
  /// costs in blocking and retries.
  std::vector<Diagnostic> diagnostics() const override;

 private:
  void on_committed(const Committed& event, const sim::Node& node);
  void on_outcome_reported(const OutcomeReported& event);
  void on_recovered(const Recovered& event);
  void on_blocked(const Blocked& event, const sim::Node& node);
  /// Returns the last commit at or before `timestamp` that wrote `key`, or 0 if there is none.
  Timestamp last_write(const std::string& key, Timestamp timestamp) const;

  struct CommitInfo {
    bool has_written = false;
    Timestamp depends_on = 0;  // its own commit or, if read-only, the latest that it read
  };

  const Options options_;
  std::map<std::string, std::vector<Timestamp>> writes_;  // commits that wrote each key
  std::map<TransactionId, CommitInfo> committed_;
  Timestamp latest_exposed_ = 0;  // latest commit exposed to a client; must survive crashes
  std::map<Status, std::uint64_t> ended_;
  std::uint64_t blocked_ = 0;

  const std::size_t consistent_reads_ = declare("consistent-reads", PropertyKind::always);
  const std::size_t no_lost_updates_ = declare("no-lost-updates", PropertyKind::always);
  const std::size_t no_dirty_writes_ = declare("no-dirty-writes", PropertyKind::always);
  const std::size_t reported_outcome_is_stable_ =
      declare("acknowledged-commits-survive", PropertyKind::always);
  const std::size_t commit_is_reported_ = declare("commit-is-reported", PropertyKind::always);
  const std::size_t no_deadlock_ = declare("no-deadlock", PropertyKind::always);
  const std::size_t idle_transactions_abort_ =
      declare("idle-transactions-abort", PropertyKind::eventually);
  const std::size_t waited_for_a_lock_ = declare("waited-for-a-lock", PropertyKind::sometimes);
  const std::size_t deadlock_was_broken_ = declare("deadlock-was-broken", PropertyKind::sometimes);
  const std::size_t conflict_was_found_ = declare("conflict-was-found", PropertyKind::sometimes);
  const std::size_t pivot_was_found_ = declare("pivot-was-found", PropertyKind::sometimes);
};

}  // namespace ordeal::protocols::isolation
