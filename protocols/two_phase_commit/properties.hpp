#pragma once
// Checks the atomic commitment conditions AC1 to AC5 (P. Bernstein, V. Hadzilacos, N. Goodman,
// "Concurrency Control and Recovery in Database Systems", 1987, section 7.3) and the guarantees of
// two-phase locking (section 3.3) from outside the nodes. Atomic commitment differs from consensus:
// all participants, including failed ones, must reach the same outcome, and a single no vote forces
// an abort.

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "protocols/api/protocol_spec.hpp"
#include "protocols/api/watching.hpp"
#include "protocols/two_phase_commit/blocking.hpp"
#include "protocols/two_phase_commit/facts.hpp"
#include "protocols/two_phase_commit/options.hpp"

namespace ordeal::protocols::two_phase_commit {

class CommitProperties final : public WatchingProperties {
 public:
  /// Watches the nodes of `cluster`. REQUIRES: the nodes have not started yet.
  CommitProperties(const Cluster& cluster, const Options& options);
  void before_healing() override;
  void finish() override;
  /// Returns the longest in-doubt periods, with the locked keys and the blocked transactions.
  std::vector<Finding> findings() const override;

 private:
  /// The observed state of one transaction, which no crash can affect.
  struct Shadow {
    std::vector<MicroOperation> parts;
    std::string disagreement;           // describes a wrong read at the lock point; empty if none
    std::map<sim::NodeId, bool> votes;  // each participant's first vote
    std::set<sim::NodeId> in_doubt;     // writers that voted yes and have no outcome
    std::map<sim::NodeId, bool> outcomes;  // each participant's first outcome
    std::set<sim::NodeId> forced;          // nodes with a heuristic decision
    std::optional<bool> decision;
  };
  /// Liveness is checked only if the run continues this long after the faults are healed, which
  /// allows several rounds of resends and inquiries.
  static constexpr sim::Duration kSettling = std::chrono::seconds(2);
  /// One node's locks: key -> holder -> whether the lock is exclusive.
  using Locks = std::map<std::string, std::map<TransactionId, bool>>;

  void watch_commitment();
  void watch_locks();
  void on_voted(const Voted& fact, const sim::Node& node);
  void on_decided(const Decided& fact, const sim::Node& node);
  void commit(const TransactionId& transaction);
  void on_concluded(const Concluded& fact, const sim::Node& node);
  void on_recovered(const Recovered& fact, const sim::Node& node);
  void on_lock_point(const LockPoint& fact);
  void on_locked(const Locked& fact, const sim::Node& node);
  void on_unlocked(const Unlocked& fact, const sim::Node& node);
  void look_for_lasting_circles();
  void look_at_sites();
  void compare_stores();
  const Value& now(const std::string& key) const;
  std::string name(const TransactionId& transaction) const;

  const Options options_;
  BlockingWindows blocking_;
  std::size_t agreement_;
  std::size_t no_reversal_;
  std::size_t commit_needs_every_yes_;
  std::size_t all_yes_commits_;
  std::size_t all_decide_;
  std::size_t locks_exclude_;
  std::size_t serial_at_lock_point_;
  std::size_t done_is_done_;
  std::size_t stores_have_what_was_committed_;
  std::size_t damage_is_the_operators_;
  std::size_t no_circle_lasts_;
  std::size_t commits_are_forgotten_;
  std::size_t places_are_given_back_;
  std::size_t committed_over_many_;
  std::size_t aborted_by_a_no_;
  std::size_t in_doubt_over_a_restart_;
  std::size_t coordinator_resumed_;
  std::size_t learned_by_asking_;
  std::size_t learned_from_a_peer_;
  std::size_t waited_for_in_doubt_;
  std::size_t deadlock_was_broken_;
  std::size_t heuristic_damage_;

  std::map<TransactionId, Shadow> transactions_;
  std::map<std::string, Value> store_;  // committed state, applied in decision order
  std::map<sim::NodeId, Locks> locks_;
  std::optional<sim::Time> healed_at_;  // when the faults were healed, if ever
  std::set<TransactionId> committed_when_healed_;
};

}  // namespace ordeal::protocols::two_phase_commit
