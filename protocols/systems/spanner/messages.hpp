#pragma once
// Defines the messages exchanged by clients, coordinators and participants. Any message may be
// delayed, duplicated or lost. Duplicates are detected by transaction id.

#include <compare>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "sim/core/described.hpp"

namespace ordeal::protocols::spanner {

/// A timestamp in wall-clock nanoseconds. Commit timestamps define the serial order. 0 means before
/// the first commit.
using Timestamp = std::int64_t;
/// The value of a key: empty if the key is unset, one element for a register or an account, and any
/// number of elements for a list.
using Value = std::vector<std::int64_t>;

struct TransactionId {
  std::uint64_t session = 0;  ///< identifies the client
  std::uint64_t number = 0;   ///< attempt number within the session
  auto operator<=>(const TransactionId&) const = default;
};
BOOST_DESCRIBE_STRUCT(TransactionId, (), (session, number))

/// A transaction's read of one key and its buffered write, if any.
struct Access {
  Timestamp read_version = 0;  ///< timestamp of the version read
  std::optional<Value> value;  ///< the new value; empty if only read
};
BOOST_DESCRIBE_STRUCT(Access, (), (read_version, value))
using Accesses = std::map<std::string, Access>;

/// The response to `Read` and `ReadAt`.
struct Seen {
  Timestamp timestamp = 0;  ///< commit timestamp of the version; 0 if there is none
  Value value;
  std::uint64_t incarnation = 0;  ///< incarnation of the responding node
};
BOOST_DESCRIBE_STRUCT(Seen, (), (timestamp, value, incarnation))

/// Requests the latest version of a key, for a read-write transaction.
struct Read {
  using Reply = Seen;
  std::string key;
};
BOOST_DESCRIBE_STRUCT(Read, (), (key))

/// A snapshot read for a read-only transaction. Requests the version of a key as of timestamp
/// `read_timestamp`.
struct ReadAt {
  using Reply = Seen;
  std::string key;
  Timestamp read_timestamp = 0;
};
BOOST_DESCRIBE_STRUCT(ReadAt, (), (key, read_timestamp))

/// The outcome of a transaction, as far as the responding node knows.
enum class Status : std::uint8_t { undecided, committed, aborted };
BOOST_DESCRIBE_ENUM(Status, undecided, committed, aborted)

/// The response to `Commit` and `Inquire`: a transaction's outcome.
struct Known {
  Status status = Status::undecided;
  Timestamp timestamp = 0;  ///< commit timestamp, if committed
};
BOOST_DESCRIBE_STRUCT(Known, (), (status, timestamp))

/// Asks the owner of the transaction's first key to coordinate two-phase commit.
struct Commit {
  using Reply = Known;
  TransactionId transaction;
  std::uint64_t incarnation = 0;  ///< the coordinator's incarnation when the client read from it
  Timestamp max_seen = 0;         ///< client's highest timestamp; the commit timestamp exceeds it
  Accesses accesses;
};
BOOST_DESCRIBE_STRUCT(Commit, (), (transaction, incarnation, max_seen, accesses))

struct Vote {
  bool yes = false;
  Timestamp timestamp = 0;  ///< prepare timestamp: a lower bound on the commit timestamp
};
BOOST_DESCRIBE_STRUCT(Vote, (), (yes, timestamp))

/// Phase 1 of two-phase commit: asks a participant to lock and validate its keys, and to vote.
struct Prepare {
  using Reply = Vote;
  TransactionId transaction;
  Accesses accesses;
};
BOOST_DESCRIBE_STRUCT(Prepare, (), (transaction, accesses))

/// Phase 2 of two-phase commit: the coordinator's decision. It is sent only once; a participant
/// that misses it sends `Inquire`.
struct Decide {
  TransactionId transaction;
  Known outcome;
};
BOOST_DESCRIBE_STRUCT(Decide, (), (transaction, outcome))

/// Sent by an in-doubt participant to ask the coordinator for a transaction's outcome.
struct Inquire {
  using Reply = Known;
  TransactionId transaction;
};
BOOST_DESCRIBE_STRUCT(Inquire, (), (transaction))

}  // namespace ordeal::protocols::spanner
