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

#include "protocols/algorithms/two_phase_commit/blocking.hpp"
#include "protocols/algorithms/two_phase_commit/events.hpp"
#include "protocols/algorithms/two_phase_commit/options.hpp"
#include "protocols/api/protocol_spec.hpp"
#include "protocols/api/world_properties.hpp"

namespace ordeal::protocols::two_phase_commit {

class CommitProperties final : public WorldProperties {
 public:
  /// Watches the nodes of `world`. REQUIRES: the nodes have not started yet.
  CommitProperties(sim::World& world, const Options& options);
  void before_healing() override;
  void check_liveness() override;
  /// Returns the longest in-doubt periods, with the locked keys and the blocked transactions.
  std::vector<Diagnostic> diagnostics() const override;

 private:
  /// The observed state of one transaction, which no crash can affect.
  struct TransactionState {
    std::vector<MicroOperation> parts;
    std::string read_error;             // describes a wrong read at the lock point; empty if none
    std::map<sim::NodeId, bool> votes;  // each participant's first vote
    std::set<sim::NodeId> in_doubt;     // writers that voted yes and have no outcome
    std::map<sim::NodeId, bool> outcomes;  // each participant's first outcome
    std::set<sim::NodeId> forced;          // nodes with a heuristic decision
    std::optional<bool> decision;
    bool is_delegated = false;  // its only participant decides
  };
  /// Liveness is checked only if the run continues this long after the faults are healed, which
  /// allows several rounds of resends and inquiries.
  static constexpr sim::Duration kRecoveryTime = std::chrono::seconds(2);
  /// One node's locks: key -> holder -> whether the lock is exclusive.
  using Locks = std::map<std::string, std::map<TransactionId, bool>>;

  void watch_commitment();
  void watch_locks();
  void on_one_phase_commit(const CommittedInOnePhase& event, const sim::Node& node);
  void on_commits_recovered(const CommitsRecovered& event, const sim::Node& node);
  void on_voted(const Voted& event, const sim::Node& node);
  void on_decided(const Decided& event, const sim::Node& node);
  void commit(const TransactionId& transaction);
  void on_resolved(const Resolved& event, const sim::Node& node);
  void on_recovered(const Recovered& event, const sim::Node& node);
  void on_lock_point(const LockPoint& event);
  void on_locked(const Locked& event, const sim::Node& node);
  void on_unlocked(const Unlocked& event, const sim::Node& node);
  void check_no_lasting_deadlock();
  void check_sites();
  bool is_overdue() const;
  void compare_stores();
  const Value& now(const std::string& key) const;
  std::string name(const TransactionId& transaction) const;

  const Options options_;
  BlockingWindows blocking_;
  const std::size_t agreement_ = declare("agreement", PropertyKind::always);
  const std::size_t no_reversal_ = declare("no-reversal", PropertyKind::always);
  const std::size_t commit_needs_every_yes_ =
      declare("commit-needs-every-yes", PropertyKind::always);
  const std::size_t all_yes_commits_ = declare("all-yes-commits", PropertyKind::always);
  const std::size_t all_nodes_decide_ = declare("all-nodes-decide", PropertyKind::eventually);
  const std::size_t locks_exclude_ = declare("locks-exclude", PropertyKind::always);
  const std::size_t serial_at_lock_point_ = declare("serial-at-lock-point", PropertyKind::always);
  const std::size_t ack_implies_commit_ = declare("ack-implies-commit", PropertyKind::always);
  const std::size_t stores_match_commits_ =
      declare("stores-match-commits", PropertyKind::eventually);
  const std::size_t damage_needs_heuristic_decision_ =
      declare("damage-needs-heuristic-decision", PropertyKind::always);
  const std::size_t deadlocks_are_resolved_ =
      declare("deadlocks-are-resolved", PropertyKind::eventually);
  const std::size_t commits_are_forgotten_ =
      declare("commits-are-forgotten", PropertyKind::eventually);
  const std::size_t log_space_is_released_ =
      declare("log-space-is-released", PropertyKind::eventually);
  const std::size_t multi_node_commit_ = declare("multi-node-commit", PropertyKind::sometimes);
  const std::size_t aborted_by_no_vote_ = declare("aborted-by-no-vote", PropertyKind::sometimes);
  const std::size_t in_doubt_across_restart_ =
      declare("in-doubt-across-restart", PropertyKind::sometimes);
  const std::size_t coordinator_resumed_ = declare("coordinator-resumed", PropertyKind::sometimes);
  const std::size_t learned_by_inquiry_ = declare("learned-by-inquiry", PropertyKind::sometimes);
  const std::size_t learned_from_a_peer_ = declare("learned-from-a-peer", PropertyKind::sometimes);
  const std::size_t blocked_by_in_doubt_ = declare("blocked-by-in-doubt", PropertyKind::sometimes);
  const std::size_t deadlock_was_broken_ = declare("deadlock-was-broken", PropertyKind::sometimes);
  const std::size_t heuristic_damage_ = declare("heuristic-damage", PropertyKind::sometimes);
  const std::size_t one_phase_commit_ = declare("one-phase-commit", PropertyKind::sometimes);

  std::map<TransactionId, TransactionState> transactions_;
  std::map<std::string, Value> store_;  // committed state, applied in decision order
  std::map<sim::NodeId, Locks> locks_;
  std::map<sim::NodeId, std::uint64_t> incarnations_;
  std::map<sim::NodeId, std::vector<TransactionId>> one_phase_commits_;
  std::optional<sim::Time> healed_at_;  // when the faults were healed, if ever
  std::set<TransactionId> committed_when_healed_;
};

}  // namespace ordeal::protocols::two_phase_commit
