#pragma once
// Defines Spanner's own messages; those of phase 2 are in
// protocols/algorithms/consensus/commit.hpp. Any message may be delayed, duplicated or lost, so
// every request is idempotent.

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "protocols/algorithms/consensus/commit.hpp"
#include "sim/core/described.hpp"

namespace ordeal::protocols::spanner {

using commit::Decision;
using commit::TransactionId;
/// A timestamp in wall-clock nanoseconds. Commit timestamps define the serial order. 0 means before
/// the first commit.
using Timestamp = commit::Timestamp;
/// The value of a key: empty if the key is unset, one element for a register or an account, and any
/// number of elements for a list.
using Row = std::vector<std::int64_t>;
/// Identifies the period in which a transaction has held locks at one leader without interruption.
/// A wound or a change of leader ends the period. 0 means none.
using Grant = std::uint64_t;

/// The paper's TTinterval.
struct Interval {
  Timestamp earliest = 0;
  Timestamp latest = 0;
};
BOOST_DESCRIBE_STRUCT(Interval, (), (earliest, latest))

/// Polls a time master.
struct GetTime {
  using Reply = Interval;
};
BOOST_DESCRIBE_STRUCT(GetTime, (), ())

struct Done {};
BOOST_DESCRIBE_STRUCT(Done, (), ())

struct Locked {
  Grant grant = 0;  ///< 0 if the transaction was wounded or timed out, and must abort.
  Row value;
};
BOOST_DESCRIBE_STRUCT(Locked, (), (grant, value))

/// Asks a leader for a read lock and the latest version of a key, for a read-write transaction.
struct Read {
  using Reply = Locked;
  TransactionId transaction;
  Timestamp began = 0;  ///< The start of the first attempt: the priority in wound-wait.
  std::string key;
};
BOOST_DESCRIBE_STRUCT(Read, (), (transaction, began, key))

/// Releases the read locks of a transaction that its client will not commit.
struct Release {
  using Reply = Done;
  TransactionId transaction;
};
BOOST_DESCRIBE_STRUCT(Release, (), (transaction))

struct Seen {
  Timestamp read_timestamp = 0;
  Row value;
};
BOOST_DESCRIBE_STRUCT(Seen, (), (read_timestamp, value))

/// A snapshot read, which any replica may serve.
struct ReadAt {
  using Reply = Seen;
  std::string key;
  Timestamp read_timestamp = 0;
  bool is_lower_bound = false;  ///< If true, the server raises it to the present minus `staleness`.
};
BOOST_DESCRIBE_STRUCT(ReadAt, (), (key, read_timestamp, is_lower_bound))

/// A follower asks its leader for a log entry that advances the safe time to `timestamp`.
struct AdvanceSafeTime {
  using Reply = Done;
  Timestamp timestamp = 0;
};
BOOST_DESCRIBE_STRUCT(AdvanceSafeTime, (), (timestamp))

/// A transaction's use of one key.
struct Access {
  Grant grant = 0;           ///< The grant under which the key was read; 0 if it was only written.
  std::optional<Row> value;  ///< The buffered write; empty if the key was only read.
};
BOOST_DESCRIBE_STRUCT(Access, (), (grant, value))

/// Asks the leader of the shard of the transaction's first key to coordinate two-phase commit.
struct Commit {
  using Reply = Decision;
  TransactionId transaction;
  Timestamp began = 0;     ///< As in Read.
  Timestamp max_seen = 0;  ///< The client's highest timestamp; the commit timestamp exceeds it.
  std::map<std::string, Access> accesses;
};
BOOST_DESCRIBE_STRUCT(Commit, (), (transaction, began, max_seen, accesses))

/// A participant's vote.
struct Prepared {
  bool yes = false;
  Timestamp timestamp = 0;  ///< The prepare timestamp: a lower bound on the commit timestamp.
};
BOOST_DESCRIBE_STRUCT(Prepared, (), (yes, timestamp))

/// Phase 1 of two-phase commit: asks a participant's leader to take write locks and to vote.
struct PrepareCommit {
  using Reply = Prepared;
  commit::GroupIndex coordinator = 0;
  Commit part;  ///< The client's request, with only the keys of this participant.
};
BOOST_DESCRIBE_STRUCT(PrepareCommit, (), (coordinator, part))

struct Keys {
  std::vector<std::string> keys;
};
BOOST_DESCRIBE_STRUCT(Keys, (), (keys))

/// Asks a shard for its keys, for partitioned DML.
struct ListKeys {
  using Reply = Keys;
};
BOOST_DESCRIBE_STRUCT(ListKeys, (), ())

}  // namespace ordeal::protocols::spanner
