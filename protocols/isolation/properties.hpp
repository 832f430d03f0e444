#pragma once
// Checks the guarantees of each isolation level by observing the store: a transaction reads the
// correct versions, no update is lost, and acknowledged commits are durable. The checker keeps its
// own per-key commit order, which crashes of the store do not erase.

#include <map>
#include <set>
#include <string>
#include <vector>

#include "protocols/api/watching.hpp"
#include "protocols/isolation/facts.hpp"
#include "protocols/isolation/options.hpp"

namespace ordeal::protocols::isolation {

class IsolationProperties final : public WatchingProperties {
 public:
  /// Observes the store in `world`.
  /// REQUIRES: the store has not started yet.
  IsolationProperties(sim::World& world, const Options& options);
  void finish() override;
  /// Reports the number of commits, aborts by cause, and lock waits. These show what the level
  /// costs in blocking and retries.
  std::vector<Finding> findings() const override;

 private:
  void on_committed(const Committed& fact, const sim::Node& node);
  void on_told(const Told& fact);
  void on_recovered(const Recovered& fact);
  void on_blocked(const Blocked& fact, const sim::Node& node);
  /// Returns the last commit at or before `moment` that wrote `key`, or 0 if there is none.
  Stamp last_write(const std::string& key, Stamp moment) const;

  struct Deed {
    bool has_written = false;
    Stamp needs = 0;  // its own commit or, if read-only, the latest that it read
  };

  const Options options_;
  std::map<std::string, std::vector<Stamp>> writes_;  // commits that wrote each key
  std::map<TransactionId, Deed> committed_;
  Stamp must_stay_ = 0;  // latest commit exposed to a client; must survive crashes
  std::map<Status, std::uint64_t> ended_;
  std::uint64_t blocked_ = 0;

  const std::size_t one_moment_is_seen_;
  const std::size_t no_update_is_lost_;
  const std::size_t no_dirty_writes_;
  const std::size_t reported_outcome_is_stable_;
  const std::size_t commit_is_reported_;
  const std::size_t no_deadlock_;
  const std::size_t silent_ones_are_ended_;
  const std::size_t waited_for_a_lock_;
  const std::size_t deadlock_was_broken_;
  const std::size_t conflict_was_found_;
  const std::size_t pivot_was_found_;
};

}  // namespace ordeal::protocols::isolation
