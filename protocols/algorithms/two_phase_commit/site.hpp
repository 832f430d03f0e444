#pragma once
// Implements one node of a sharded transactional key-value store that uses two-phase commit.
// Sources: J. Gray, "Notes on Data Base Operating Systems" (1978); C. Mohan, B. Lindsay, R.
// Obermarck (1986). A node may have both roles:
// - The coordinator sends each micro-operation to the participant that owns the key, under strict
//   two-phase locking. It then collects votes, logs a commit decision and resends it until it is
//   acknowledged.
// - A participant takes locks, executes operations and votes. From a yes vote until it learns the
//   outcome it is in doubt and keeps its write locks, even if other transactions are waiting.
//
// The protocol uses presumed abort: the coordinator logs nothing for an abort, and reports unknown
// transactions as aborted. Three records are forced to disk before the corresponding message is
// sent: prepare, the commit decision, and the participant's commit. Read-only participants skip
// phase 2.
//
// Guarantees: all participants reach the same outcome, and commit only if all voted yes. Committed
// transactions are strictly serializable. An in-doubt participant never decides unilaterally.
// Termination is not guaranteed while the coordinator is unreachable, because two-phase commit is a
// blocking protocol (D. Skeen 1981).
//
// Fault model: any number of nodes may crash, losing unsynced writes. Messages may be lost,
// delayed, duplicated or reordered. Clock errors and pauses are tolerated.
//
// Not implemented: range locks, moving keys between nodes, and garbage collection of a
// participant's outcomes, which every checkpoint copies.
//
//   coordinator.cpp                  client requests and both phases
//   participant.cpp                  execution, voting, outcomes and recovery
//   termination.cpp                  termination protocol and deadlock detection
//   checkpoint.cpp                   log checkpoints (off by default)
//   one_phase.cpp                    the one-phase optimization (off by default)
//   wal.hpp                          write-ahead log
//   properties.hpp                   safety and liveness properties
//   protocols/lib/lock_table.hpp     lock manager

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "protocols/algorithms/two_phase_commit/events.hpp"
#include "protocols/algorithms/two_phase_commit/messages.hpp"
#include "protocols/algorithms/two_phase_commit/options.hpp"
#include "protocols/algorithms/two_phase_commit/wal.hpp"
#include "protocols/lib/lock_table.hpp"
#include "protocols/lib/round.hpp"
#include "sim/node.hpp"
#include "sim/sync.hpp"

namespace ordeal::protocols::two_phase_commit {

class Site {
 public:
  using Handles = sim::Handles<Begin, Execute, Work, WhoWaits, Prepare, Commit, Abort, Inquire,
                               Force, CommitOnePhase>;

  /// Replays the log and reacquires the write locks of in-doubt transactions.
  Site(sim::Node& node, const Options& options);
  /// Resends unacknowledged commits, and starts the background fibers.
  void start();

  // Coordinator (coordinator.cpp)
  TransactionId on(const Begin& begin, sim::NodeId from);
  std::optional<Executed> on(const Execute& execute, sim::NodeId from);

  // Participant (participant.cpp)
  Worked on(const Work& work, sim::NodeId from);
  Vote on(const Prepare& request, sim::NodeId from);
  Acknowledged on(const Commit& commit, sim::NodeId from);
  void on(const Abort& abort, sim::NodeId from);

  // Termination and deadlocks (termination.cpp)
  Known on(const Inquire& inquire, sim::NodeId from);
  Waits on(const WhoWaits& request, sim::NodeId from);
  Forced on(const Force& force, sim::NodeId from);

  // One-phase commit (one_phase.cpp)
  OnePhaseOutcome on(const CommitOnePhase& request, sim::NodeId from);

  // Accessors for properties and tests
  const std::map<std::string, Value>& store() const { return store_; }
  /// Returns the transactions that are prepared here and have no outcome yet.
  std::vector<TransactionId> in_doubt() const;
  const LockTable<TransactionId>& locks() const { return locks_; }
  Edges waits() const { return locks_.edges(); }
  /// Returns true if this node decided to commit `transaction` and some writer has not acknowledged
  /// it.
  bool is_announcing(const TransactionId& transaction) const {
    return decided_.contains(transaction);
  }
  /// Returns true if the reserved log space is exactly what pending outcome and end records need.
  /// Always true while this node is coordinating a transaction, whose reservation may be temporary.
  bool reservations_are_exact() const;

 private:
  /// The coordinator's state for a transaction, until the decision.
  struct Attempt {
    TransactionId transaction;
    std::vector<MicroOperation> parts;
    std::vector<Value> read_results;                // read results by micro-operation
    std::map<sim::NodeId, std::uint64_t> branches;  // branch number at each participant
    std::vector<sim::NodeId> participants;          // nodes that were sent work
    std::vector<sim::NodeId> writers;               // participants with writes to commit
    std::vector<sim::NodeId> yes;
  };

  /// A participant's state for a transaction, until the outcome.
  struct Branch {
    std::uint64_t number = 0;
    std::uint64_t last_step = 0;
    Worked last_reply;
    Writes writes;
    std::vector<sim::NodeId> writers;  // all writers of the transaction, from Prepare
    bool is_prepared = false;
    bool is_committing = false;  // its one-phase commit record is being synced
    bool is_inquiring = false;
    sim::Duration last_contact{};  // last contact, by the monotonic clock
    std::vector<TransactionId> blocked_by;

    bool is_executing() const { return !is_prepared && !is_committing; }
  };

  // Coordinator (coordinator.cpp)
  std::optional<ExecutionStatus> work(Attempt& attempt);
  std::optional<ExecutionStatus> work(Attempt& attempt, std::size_t index, std::uint64_t step);
  std::vector<std::size_t> order_of(const std::vector<MicroOperation>& parts) const;
  std::optional<ExecutionStatus> gather_votes(Attempt& attempt);
  std::optional<ExecutionStatus> request_votes(Attempt& attempt);
  void decide_commit(const Attempt& attempt);
  void decide_abort(const Attempt& attempt);
  void announce_commit(const TransactionId& transaction, std::vector<sim::NodeId> writers);
  void forget(const TransactionId& transaction, sim::NodeId writer);

  // Participant (participant.cpp)
  void recover(const Record& record);
  std::uint64_t begin_branch(const TransactionId& transaction);
  bool is_executing(const TransactionId& transaction, std::uint64_t branch) const;
  bool lock(const Work& work);
  Worked perform(const Work& work);
  bool prepare(Branch& branch, const Prepare& request);
  /// Ends the transaction's branch, if any, and releases its locks. Only a prepared branch can
  /// commit. Logs the outcome of a prepared branch but does not sync. Ignores a branch that is
  /// committing in one phase.
  void resolve(const TransactionId& transaction, bool commit, OutcomeSource source);
  void unlock(const TransactionId& transaction);

  // Checkpoints (checkpoint.cpp)
  void checkpoint_loop();
  Checkpoint make_checkpoint() const;
  void load(const Checkpoint& checkpoint);

  // One-phase commit (one_phase.cpp)
  bool can_delegate(const Attempt& attempt) const;
  Executed delegate(const Attempt& attempt);
  bool log_one_phase_commit(const CommitOnePhase& request);
  void emit_recovered_commits();

  // Termination and deadlocks (termination.cpp)
  void inquiry_loop();
  void deadlock_detection_loop();
  void inquire(const TransactionId& transaction);
  void inquire_of_peers(const TransactionId& transaction);
  TransactionOutcome outcome_as_coordinator(const TransactionId& transaction) const;
  TransactionOutcome outcome_as_participant(const TransactionId& transaction);
  Branch* find(const TransactionId& transaction);

  sim::Node& node_;
  const Options options_;
  Wal wal_;

  // Coordinator state. Only `decided_` is recovered from the log.
  std::uint64_t begun_count_ = 0;
  std::set<TransactionId> begun_;   // id issued, not yet executed
  std::set<TransactionId> active_;  // executing, not yet decided
  // The writers of each commit whose record is being synced.
  std::map<TransactionId, std::vector<sim::NodeId>> deciding_;
  // For each commit, the writers that have not acknowledged it.
  std::map<TransactionId, std::set<sim::NodeId>> decided_;

  // Participant state. Only committed data, prepared branches and their outcomes are recovered.
  std::map<std::string, Value> store_;
  std::map<TransactionId, Branch> branches_;
  std::map<TransactionId, bool> outcomes_;  // true if committed; logged branches only
  LockTable<TransactionId> locks_;

  std::uint64_t branch_count_ = 0;
  sim::Condition released_;  // signaled when locks are released or a branch ends
};

}  // namespace ordeal::protocols::two_phase_commit
