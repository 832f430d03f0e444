#pragma once
// Defines the messages exchanged by Calvin's clients, sequencer and schedulers. The log holds
// transaction inputs: each entry is a complete transaction as its client submitted it, before any
// execution.

#include <cstdint>
#include <string>
#include <vector>

#include "protocols/api/operation.hpp"
#include "sim/core/described.hpp"

namespace ordeal::protocols::calvin {

/// A log position, starting at 1. 0 means before the first entry.
using Index = std::uint64_t;
/// The value of a key: empty if the key is unset, one element for a register or an account, and any
/// number of elements for a list.
using Value = std::vector<std::int64_t>;

/// A transaction in the log. `session` and `serial` together identify it.
struct Entry {
  std::uint64_t session = 0;  ///< identifies the client
  std::uint64_t serial = 0;   ///< transaction number within the session
  std::vector<MicroOperation> parts;
};
BOOST_DESCRIBE_STRUCT(Entry, (), (session, serial, parts))

/// The log position that the sequencer assigned to a transaction.
struct Ordered {
  Index index = 0;
};
BOOST_DESCRIBE_STRUCT(Ordered, (), (index))

/// Asks the sequencer to append a transaction to the log. A duplicate request receives the same
/// position.
struct Submit {
  using Reply = Ordered;
  Entry entry;
};
BOOST_DESCRIBE_STRUCT(Submit, (), (entry))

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

/// The response to `AskConsent`: `yes` if the responder's part can commit.
struct Consent {
  bool yes = false;
};
BOOST_DESCRIBE_STRUCT(Consent, (), (yes))

/// Asks another scheduler whether its part of the transaction at `index` can commit. The response
/// is a deterministic function of the log, so it never changes.
struct AskConsent {
  using Reply = Consent;
  Index index = 0;
};
BOOST_DESCRIBE_STRUCT(AskConsent, (), (index))

/// The result of a transaction at one scheduler.
struct Executed {
  bool is_committed = false;
  std::vector<Value> reads;  ///< one per micro-operation; empty except for reads of local keys
};
BOOST_DESCRIBE_STRUCT(Executed, (), (is_committed, reads))

/// Sent by a client to request one scheduler's result for the transaction at `index`.
struct Collect {
  using Reply = Executed;
  Index index = 0;
};
BOOST_DESCRIBE_STRUCT(Collect, (), (index))

/// The result of a snapshot read, and the log position at which it was taken.
struct Seen {
  Index position = 0;
  Value value;
};
BOOST_DESCRIBE_STRUCT(Seen, (), (position, value))

/// A snapshot read that bypasses the log. Requests the value of `key` after the entry at `position`
/// has executed.
struct ReadAt {
  using Reply = Seen;
  Index position = 0;
  bool or_later = false;  ///< the scheduler may read at a later position
  std::string key;
};
BOOST_DESCRIBE_STRUCT(ReadAt, (), (position, or_later, key))

}  // namespace ordeal::protocols::calvin
