#pragma once
// Defines the messages between clients, coordinators and participants. Sources: J. Gray, "Notes on
// Data Base Operating Systems" (1978); C. Mohan, B. Lindsay, R. Obermarck, "Transaction Management
// in the R* Distributed Database Management System" (1986). Any message may be delayed, duplicated
// or lost. Receivers detect duplicates by transaction id, branch number and step. A branch is the
// part of a transaction that runs at one participant.

#include <compare>
#include <cstdint>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "protocols/api/operation.hpp"
#include "sim/core/described.hpp"

namespace ordeal::protocols::two_phase_commit {

/// Identifies a transaction. Ids compare by start time on the coordinator's wall clock, so the
/// greater id is the younger transaction. Clock errors can make the order unfair, but it is always
/// total.
struct TransactionId {
  std::int64_t start_ns = 0;
  sim::NodeId coordinator;
  std::uint64_t incarnation = 0;  ///< the coordinator's incarnation number, kept on disk
  std::uint64_t number = 0;       ///< sequence number in that incarnation, from 1
  auto operator<=>(const TransactionId&) const = default;
};
BOOST_DESCRIBE_STRUCT(TransactionId, (), (start_ns, coordinator, incarnation, number))

/// The value of a key: empty if unset, one element for a register or account, any number for a
/// list.
using Value = std::vector<std::int64_t>;
/// A transaction's write set: the new value of each key that it changes.
using Writes = std::map<std::string, Value>;
/// The edges of a wait-for graph, as (waiter, holder) pairs.
using Edges = std::vector<std::pair<TransactionId, TransactionId>>;

// Client requests

/// Requests a new transaction id. The coordinator uses the id to ignore duplicates of Execute.
struct Begin {
  using Reply = TransactionId;
  std::uint64_t process = 0;
};
BOOST_DESCRIBE_STRUCT(Begin, (), (process))

/// The outcome of a transaction, with the reason if it aborted.
enum class ExecutionStatus : std::uint8_t {
  committed,
  overdrawn,  ///< an account would have gone below zero
  refused,    ///< aborted by a deadlock, a wound, a crash or a full disk
  timeout,    ///< a participant did not reply in time
};
BOOST_DESCRIBE_ENUM(ExecutionStatus, committed, overdrawn, refused, timeout)

struct Executed {
  ExecutionStatus status = ExecutionStatus::timeout;
  std::vector<Value> read_results;  ///< read results by micro-operation; only if committed
};
BOOST_DESCRIBE_STRUCT(Executed, (), (status, read_results))

/// Asks the coordinator to execute `parts` and commit. A duplicate request gets no reply.
struct Execute {
  using Reply = Executed;
  TransactionId transaction;
  std::vector<MicroOperation> parts;
};
BOOST_DESCRIBE_STRUCT(Execute, (), (transaction, parts))

// Execution and locking

/// The result of a Work request.
enum class WorkStatus : std::uint8_t {
  done,
  waiting,    ///< blocked on a lock; send the request again
  overdrawn,  ///< the operation is impossible; the branch was aborted
  refused,    ///< the branch was aborted or never existed
};
BOOST_DESCRIBE_ENUM(WorkStatus, done, waiting, overdrawn, refused)

struct Worked {
  WorkStatus progress = WorkStatus::refused;
  std::uint64_t branch = 0;
  Value read_results;
};
BOOST_DESCRIBE_STRUCT(Worked, (), (progress, branch, read_results))

/// Sends one micro-operation to the participant that owns its key.
struct Work {
  using Reply = Worked;
  TransactionId transaction;
  std::uint64_t branch = 0;  ///< assigned by the participant; 0 starts a new branch
  std::uint64_t step = 0;    ///< increases with each micro-operation, from 1
  bool exclusive = false;    ///< take a write lock even for a read
  MicroOperation part;
};
BOOST_DESCRIBE_STRUCT(Work, (), (transaction, branch, step, exclusive, part))

/// The receiver's local edges of the wait-for graph.
struct Waits {
  Edges edges;
};
BOOST_DESCRIBE_STRUCT(Waits, (), (edges))

/// Requests a participant's wait-for edges, for deadlock detection.
struct WhoWaits {
  using Reply = Waits;
  sim::NodeId sender;
};
BOOST_DESCRIBE_STRUCT(WhoWaits, (), (sender))

// Commit protocol

struct Vote {
  bool yes = false;
};
BOOST_DESCRIBE_STRUCT(Vote, (), (yes))

/// Phase 1: asks a participant to prepare `branch` and vote.
struct Prepare {
  using Reply = Vote;
  TransactionId transaction;
  std::uint64_t branch = 0;
  std::vector<sim::NodeId> writers;  ///< the participants in phase 2
};
BOOST_DESCRIBE_STRUCT(Prepare, (), (transaction, branch, writers))

/// Confirms that the commit is applied and durable at the participant.
struct Acknowledged {
  TransactionId transaction;
};
BOOST_DESCRIBE_STRUCT(Acknowledged, (), (transaction))

/// Phase 2: announces a commit. The coordinator resends it until it is acknowledged.
struct Commit {
  using Reply = Acknowledged;
  TransactionId transaction;
};
BOOST_DESCRIBE_STRUCT(Commit, (), (transaction))

/// Announces an abort. It needs no acknowledgment: a participant that misses it inquires, and the
/// coordinator presumes that an unknown transaction aborted.
struct Abort {
  TransactionId transaction;
};
BOOST_DESCRIBE_STRUCT(Abort, (), (transaction))

struct OnePhaseOutcome {
  bool committed = false;
};
BOOST_DESCRIBE_STRUCT(OnePhaseOutcome, (), (committed))

/// Asks a transaction's only participant to commit `branch` if it can, without a vote. The
/// coordinator resends it until it is answered.
struct CommitOnePhase {
  using Reply = OnePhaseOutcome;
  TransactionId transaction;
  std::uint64_t branch = 0;
};
BOOST_DESCRIBE_STRUCT(CommitOnePhase, (), (transaction, branch))

// Termination protocol

/// The outcome of a transaction, as far as the replying node knows.
enum class TransactionOutcome : std::uint8_t { undecided, committed, aborted };
BOOST_DESCRIBE_ENUM(TransactionOutcome, undecided, committed, aborted)

struct Known {
  TransactionOutcome outcome = TransactionOutcome::undecided;
};
BOOST_DESCRIBE_STRUCT(Known, (), (outcome))

/// Asks the coordinator, or another participant, for the outcome of a transaction.
struct Inquire {
  using Reply = Known;
  TransactionId transaction;
};
BOOST_DESCRIBE_STRUCT(Inquire, (), (transaction))

struct Forced {};
BOOST_DESCRIBE_STRUCT(Forced, (), ())

/// A heuristic decision by the operator: commit or abort every in-doubt transaction at the
/// receiver.
struct Force {
  using Reply = Forced;
  bool commit = false;
};
BOOST_DESCRIBE_STRUCT(Force, (), (commit))

}  // namespace ordeal::protocols::two_phase_commit
