#pragma once
// Defines the trace events that coordinators and participants emit. Properties and reports consume
// them.

#include "protocols/algorithms/two_phase_commit/messages.hpp"

namespace ordeal::protocols::two_phase_commit {

/// A participant granted a lock. Also emitted during recovery for each lock that it reacquires.
struct Locked {
  TransactionId transaction;
  std::string key;
  bool exclusive = false;
};
BOOST_DESCRIBE_STRUCT(Locked, (), (transaction, key, exclusive))

/// A transaction is waiting for a lock held by `holders`.
struct Blocked {
  TransactionId transaction;
  std::string key;
  std::vector<TransactionId> holders;
};
BOOST_DESCRIBE_STRUCT(Blocked, (), (transaction, key, holders))

/// A participant released a transaction's locks: all of them, or only the read locks.
struct Unlocked {
  TransactionId transaction;
  bool only_reads = false;
};
BOOST_DESCRIBE_STRUCT(Unlocked, (), (transaction, only_reads))

/// The transaction reached its lock point: all work is done and all locks are held, which ends the
/// growing phase of two-phase locking. Emitted by the coordinator.
struct LockPoint {
  TransactionId transaction;
  std::vector<MicroOperation> parts;
  std::vector<Value> read_results;
};
BOOST_DESCRIBE_STRUCT(LockPoint, (), (transaction, parts, read_results))

/// A participant is about to send its vote. A writer that votes yes is in doubt from now on.
struct Voted {
  TransactionId transaction;
  bool yes = false;
  bool is_writer = false;
};
BOOST_DESCRIBE_STRUCT(Voted, (), (transaction, yes, is_writer))

/// The coordinator is about to announce its decision.
struct Decided {
  TransactionId transaction;
  bool commit = false;
  std::vector<sim::NodeId> participants;  ///< all must vote yes to commit
  std::vector<sim::NodeId> writers;       ///< the participants that are sent Commit
  std::vector<sim::NodeId> yes;           ///< the yes votes received
};
BOOST_DESCRIBE_STRUCT(Decided, (), (transaction, commit, participants, writers, yes))

/// How a participant reached an outcome.
enum class OutcomeSource : std::uint8_t {
  coordinator,  ///< the coordinator sent the decision
  inquiry,      ///< the participant asked the coordinator
  peer,         ///< another participant knew the outcome
  unilateral,   ///< unilateral abort, which is allowed before voting
  guess,        ///< aborted because no peer knew the outcome (broken variant)
  heuristic,    ///< heuristic decision by the operator
};
BOOST_DESCRIBE_ENUM(OutcomeSource, coordinator, inquiry, peer, unilateral, guess, heuristic)

/// A prepared participant reached an outcome. If it committed, the writes are now in its store.
struct Resolved {
  TransactionId transaction;
  bool commit = false;
  OutcomeSource source = OutcomeSource::coordinator;
};
BOOST_DESCRIBE_STRUCT(Resolved, (), (transaction, commit, source))

/// A participant is about to acknowledge a commit as durable.
struct CommitAcknowledged {
  TransactionId transaction;
};
BOOST_DESCRIBE_STRUCT(CommitAcknowledged, (), (transaction))

/// The transaction was aborted to break or prevent a deadlock.
struct DeadlockVictim {
  TransactionId transaction;
};
BOOST_DESCRIBE_STRUCT(DeadlockVictim, (), (transaction))

/// A new incarnation has replayed its log. It holds no locks except those in the Locked events that
/// follow.
struct Recovered {
  std::uint64_t incarnation = 0;
  std::vector<TransactionId> in_doubt;
  std::vector<TransactionId> unfinished;  ///< logged commits that it will resend
};
BOOST_DESCRIBE_STRUCT(Recovered, (), (incarnation, in_doubt, unfinished))

/// A participant received a decision that contradicts the operator's heuristic decision.
struct HeuristicDamage {
  TransactionId transaction;
};
BOOST_DESCRIBE_STRUCT(HeuristicDamage, (), (transaction))

/// The coordinator is about to leave the decision to the transaction's only participant.
struct Delegated {
  TransactionId transaction;
};
BOOST_DESCRIBE_STRUCT(Delegated, (), (transaction))

/// A participant has durably committed without a vote, and is about to release the locks.
struct CommittedInOnePhase {
  TransactionId transaction;
};
BOOST_DESCRIBE_STRUCT(CommittedInOnePhase, (), (transaction))

/// Follows Recovered if one-phase commit is enabled.
struct CommitsRecovered {
  std::vector<TransactionId> transactions;  ///< all that this participant has committed; sorted
};
BOOST_DESCRIBE_STRUCT(CommitsRecovered, (), (transactions))

/// A node replaced its log with a checkpoint.
struct CheckpointTaken {
  std::uint64_t records_kept = 0;
};
BOOST_DESCRIBE_STRUCT(CheckpointTaken, (), (records_kept))

/// A new incarnation starts to replay its log from a checkpoint.
struct CheckpointLoaded {
  std::uint64_t number = 0;
};
BOOST_DESCRIBE_STRUCT(CheckpointLoaded, (), (number))

}  // namespace ordeal::protocols::two_phase_commit
