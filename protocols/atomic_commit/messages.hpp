#pragma once
// What coordinators, participants and acceptors say to each other. The words are those of D. Skeen
// (1981, 1982), and those of Gray and Lamport (2006) for what Paxos adds. Every message may come
// late, twice or never.

#include <boost/unordered/unordered_flat_map.hpp>
#include <compare>
#include <cstdint>
#include <string>
#include <vector>

#include "protocols/common/operation.hpp"
#include "sim/core/described.hpp"
#include "sim/core/node_id.hpp"

namespace ordeal::protocols::atomic_commit {

/// Nothing for a key that has no value; one for a register or an account; any number for a list.
using Value = std::vector<std::int64_t>;

struct TransactionId {
  sim::NodeId coordinator;    ///< the client's machine
  std::uint64_t process = 0;  ///< the client's, unique in its run
  std::uint64_t number = 0;   ///< counts its transactions
  auto operator<=>(const TransactionId&) const = default;
};
BOOST_DESCRIBE_STRUCT(TransactionId, (), (coordinator, process, number))

inline std::size_t hash_value(const TransactionId& id) { return id.process << 32 ^ id.number; }

/// Holds what is remembered of every transaction of a run. It is never iterated, and an insertion
/// may move its elements.
template <class Known>
using ByTransaction = boost::unordered_flat_map<TransactionId, Known>;

// --- votes ---------------------------------------------------------------------------------------

enum class Answer : std::uint8_t {
  yes,        ///< it can commit and can abort, and will do as the others
  no,         ///< somebody else has a lock that it needs
  overdrawn,  ///< an account has too little
};
BOOST_DESCRIBE_ENUM(Answer, yes, no, overdrawn)

struct Vote {
  Answer answer = Answer::no;
  std::vector<Value> seen;  ///< by each read among its parts
};
BOOST_DESCRIBE_STRUCT(Vote, (), (answer, seen))

/// Do this and vote.
struct Prepare {
  using Reply = Vote;
  TransactionId transaction;
  std::vector<sim::NodeId> participants;
  std::vector<MicroOperation> parts;  ///< the receiver's
};
BOOST_DESCRIBE_STRUCT(Prepare, (), (transaction, participants, parts))

// --- how far everybody is ------------------------------------------------------------------------

/// Skeen's states. From `waiting` one way leads to a commit and one to an abort.
enum class State : std::uint8_t {
  waiting,             ///< it has voted yes
  prepared_to_commit,  ///< it knows that everybody has
  prepared_to_abort,   ///< of quorum commit: it will not help anybody to commit
  committed,
  aborted,
};
BOOST_DESCRIBE_ENUM(State, waiting, prepared_to_commit, prepared_to_abort, committed, aborted)

struct Standing {
  State state = State::waiting;
  bool was_down = false;  ///< since its vote
};
BOOST_DESCRIBE_STRUCT(Standing, (), (state, was_down))

/// How far are you? Who has not voted yet aborts.
struct Inquire {
  using Reply = Standing;
  TransactionId transaction;
};
BOOST_DESCRIBE_STRUCT(Inquire, (), (transaction))

struct PrepareToCommit {
  using Reply = Standing;
  TransactionId transaction;
};
BOOST_DESCRIBE_STRUCT(PrepareToCommit, (), (transaction))

struct PrepareToAbort {
  using Reply = Standing;
  TransactionId transaction;
};
BOOST_DESCRIBE_STRUCT(PrepareToAbort, (), (transaction))

/// Told once: whoever misses it asks.
struct Commit {
  TransactionId transaction;
};
BOOST_DESCRIBE_STRUCT(Commit, (), (transaction))

struct Abort {
  TransactionId transaction;
};
BOOST_DESCRIBE_STRUCT(Abort, (), (transaction))

// --- Paxos ---------------------------------------------------------------------------------------

/// An acceptor's answer to a new leader: what it has accepted, if it promises.
struct Phase1b {
  bool promises = false;
  std::uint64_t promised = 0;  ///< the highest ballot it knows
  std::uint64_t accepted = 0;  ///< the ballot in which it accepted the votes
  std::vector<sim::NodeId> yes;
};
BOOST_DESCRIBE_STRUCT(Phase1b, (), (promises, promised, accepted, yes))

struct Phase1a {
  using Reply = Phase1b;
  TransactionId transaction;
  std::uint64_t ballot = 0;
};
BOOST_DESCRIBE_STRUCT(Phase1a, (), (transaction, ballot))

/// An acceptor has accepted this ballot. In ballot 0 it tells the coordinator and all participants,
/// once it has everybody's yes.
struct Phase2b {
  TransactionId transaction;
  bool accepts = false;
};
BOOST_DESCRIBE_STRUCT(Phase2b, (), (transaction, accepts))

/// Accept the votes of these. A leader says it for all participants, and who is not named votes no.
/// In ballot 0 a participant says it for itself, or the coordinator for all.
struct Phase2a {
  using Reply = Phase2b;
  TransactionId transaction;
  std::uint64_t ballot = 0;
  std::vector<sim::NodeId> yes;
  std::vector<sim::NodeId> participants;
};
BOOST_DESCRIBE_STRUCT(Phase2a, (), (transaction, ballot, yes, participants))

}  // namespace ordeal::protocols::atomic_commit
