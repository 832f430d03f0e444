#pragma once
// Defines the messages exchanged by Calvin's clients, sequencers and schedulers. The log holds
// transaction inputs: each entry is a complete transaction as its client submitted it, before any
// execution.

#include <cstdint>
#include <string>
#include <vector>

#include "protocols/lib/service_messages.hpp"
#include "protocols/systems/calvin/transaction.hpp"

namespace ordeal::protocols::calvin {

/// The position of a transaction in the global order, starting at 1: by epoch, and then by arrival
/// within the epoch. It also serves as the timestamp of versions and snapshots.
using Index = std::uint64_t;

/// A transaction in the log.
struct Entry {
  rsm::RequestId id;
  Transaction transaction;
};
BOOST_DESCRIBE_STRUCT(Entry, (), (id, transaction))

// Sequencers

/// The log position of a transaction.
struct Ordered {
  Index index = 0;
};
BOOST_DESCRIBE_STRUCT(Ordered, (), (index))

/// Asks the leading sequencer to order a transaction. A retry receives the same position.
struct Submit {
  using Reply = Ordered;
  Transaction transaction;
};
BOOST_DESCRIBE_STRUCT(Submit, (), (transaction))

/// The command that the sequencers replicate: the transactions of one epoch.
struct AppendEpoch {
  using Reply = Ordered;
  Index after = 0;  ///< the last position of the previous epoch
  std::vector<Entry> entries;
};
BOOST_DESCRIBE_STRUCT(AppendEpoch, (), (after, entries))

/// Consecutive log entries, starting at `Fetch::from`. Empty if there are no new entries.
struct Batch {
  std::vector<Entry> entries;
};
BOOST_DESCRIBE_STRUCT(Batch, (), (entries))

/// Sent by a scheduler to request the log entries from index `from` onward.
struct Fetch {
  using Reply = Batch;
  Index from = 1;
};
BOOST_DESCRIBE_STRUCT(Fetch, (), (from))

// Schedulers

struct RemoteValues {
  Values values;
};
BOOST_DESCRIBE_STRUCT(RemoteValues, (), (values))

/// Asks another partition for the values that the transaction at `index` reads there. Unlike a vote
/// in two-phase commit, the response is determined by the log: any replica can give it at any time.
struct RemoteRead {
  using Reply = RemoteValues;
  Index index = 0;
  std::vector<std::string> keys;
};
BOOST_DESCRIBE_STRUCT(RemoteRead, (), (index, keys))

enum class Decision : std::uint8_t {
  committed,
  overdrawn,  ///< aborted by its own logic
  stale,      ///< aborted because a reconnaissance read is out of date; the client restarts it
};
BOOST_DESCRIBE_ENUM(Decision, committed, overdrawn, stale)

/// The result of a transaction at one partition.
struct Executed {
  Decision decision = Decision::committed;
  std::vector<Value> reads;  ///< one per micro-operation; empty except for reads of local keys
};
BOOST_DESCRIBE_STRUCT(Executed, (), (decision, reads))

/// Sent by a client to request one partition's result for the transaction at `index`.
struct Collect {
  using Reply = Executed;
  Index index = 0;
};
BOOST_DESCRIBE_STRUCT(Collect, (), (index))

/// The result of a snapshot read, and the log position at which it was taken.
struct Seen {
  Index position = 0;
  Values values;
};
BOOST_DESCRIBE_STRUCT(Seen, (), (position, values))

/// A snapshot read, which bypasses the log. Requests the values of `keys` after the entry at
/// `position` has executed.
struct ReadAt {
  using Reply = Seen;
  Index position = 0;
  bool or_later = false;  ///< the scheduler may read at a later position
  std::vector<std::string> keys;
};
BOOST_DESCRIBE_STRUCT(ReadAt, (), (position, or_later, keys))

}  // namespace ordeal::protocols::calvin
