#pragma once
// Defines the messages and trace events.

#include <boost/describe/class.hpp>
#include <compare>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace ordeal::protocols::data_sync {

/// Counts the changes of one key. A key that was never written has version 0.
using Version = std::uint64_t;

/// The state of a key. It is also the event that describes the change to that state.
struct Row {
  std::string key;
  Version version = 0;
  std::optional<std::int64_t> value = {};  ///< empty if the key is absent or deleted
};
BOOST_DESCRIBE_STRUCT(Row, (), (key, version, value))

/// An idempotency key. All retries of a write have the same one.
struct WriteId {
  std::uint64_t process = 0;
  std::uint64_t serial = 0;
  auto operator<=>(const WriteId&) const = default;
};
BOOST_DESCRIBE_STRUCT(WriteId, (), (process, serial))

struct Ack {};
BOOST_DESCRIBE_STRUCT(Ack, (), ())

// Writes

struct Written {
  std::optional<Row> row;  ///< empty if the write was refused
};
BOOST_DESCRIBE_STRUCT(Written, (), (row))

/// From a client to an application server, and from there to the database.
struct Write {
  using Reply = Written;
  WriteId id;
  std::string key;
  std::optional<std::int64_t> value;     ///< empty for a delete
  std::optional<std::int64_t> expected;  ///< of a cas; 0 also matches an absent key

  /// Returns true if the write's condition, if it has one, holds for `row`.
  bool allows(const Row& row) const { return !expected || row.value.value_or(0) == *expected; }
};
BOOST_DESCRIBE_STRUCT(Write, (), (id, key, value, expected))

/// Event sourcing: submits a write that the application has checked against the row `seen`.
struct Append {
  using Reply = Written;
  Write write;
  Version seen = 0;
  bool is_allowed = true;  ///< A refusal is logged too, so that all retries have the same outcome.
};
BOOST_DESCRIBE_STRUCT(Append, (), (write, seen, is_allowed))

/// Dual writes: updates a view directly.
struct Put {
  using Reply = Ack;
  Row row;
};
BOOST_DESCRIBE_STRUCT(Put, (), (row))

// Reads

struct Found {
  std::optional<Row> row;   ///< empty for a cache miss
  std::uint64_t lease = 0;  ///< after a miss: the token for the Fill
};
BOOST_DESCRIBE_STRUCT(Found, (), (row, lease))

/// From a client to an application server, and from there to the database or a view.
struct Read {
  using Reply = Found;
  std::string key;
  Version at_least = 0;  ///< the session token; only application servers enforce it
};
BOOST_DESCRIBE_STRUCT(Read, (), (key, at_least))

/// Offers the cache a row that was read from the database after a miss.
struct Fill {
  Row row;
  std::uint64_t lease = 0;
};
BOOST_DESCRIBE_STRUCT(Fill, (), (row, lease))

// From the database through the relay and the broker to the views

struct Changes {
  std::vector<Row> rows;
  std::vector<std::uint64_t> ids;  ///< for each row, its outbox id or log position; ascending
};
BOOST_DESCRIBE_STRUCT(Changes, (), (rows, ids))

/// Requests the oldest changes that have not been confirmed.
struct Poll {
  using Reply = Changes;
};
BOOST_DESCRIBE_STRUCT(Poll, (), ())

struct Publish {
  using Reply = Ack;
  std::vector<Row> rows;
};
BOOST_DESCRIBE_STRUCT(Publish, (), (rows))

/// Deletes rows of the outbox, or advances the replication slot.
struct Confirm {
  using Reply = Ack;
  std::vector<std::uint64_t> ids;  ///< not empty
};
BOOST_DESCRIBE_STRUCT(Confirm, (), (ids))

struct Events {
  std::vector<Row> rows;
};
BOOST_DESCRIBE_STRUCT(Events, (), (rows))

/// Requests the events from `offset` on. The broker waits up to `request_timeout` for the first.
struct Fetch {
  using Reply = Events;
  std::uint64_t offset = 0;
};
BOOST_DESCRIBE_STRUCT(Fetch, (), (offset))

// Trace events

/// A record of a commit log, and the event of its being appended.
struct Logged {
  std::uint64_t position = 0;  ///< from 1
  std::optional<Row> row;      ///< empty for a refused write
  std::optional<Write> write;  ///< empty for an event that was published
  std::uint64_t outbox_id = 0;
};
BOOST_DESCRIBE_STRUCT(Logged, (), (position, row, write, outbox_id))

/// A commit log is durable up to and including `position`.
struct Flushed {
  std::uint64_t position = 0;
};
BOOST_DESCRIBE_STRUCT(Flushed, (), (position))

/// A change has become visible to the readers of the database or of a view.
struct Applied {
  Row row;
};
BOOST_DESCRIBE_STRUCT(Applied, (), (row))

/// A view has started, and follows the log from `offset`.
struct Restored {
  std::uint64_t offset = 0;
};
BOOST_DESCRIBE_STRUCT(Restored, (), (offset))

/// The cache has accepted or rejected a Fill.
struct Filled {
  Row row;
  bool is_accepted = false;
};
BOOST_DESCRIBE_STRUCT(Filled, (), (row, is_accepted))

/// The index has a row that the database does not have.
struct DanglingHit {
  Row row;
};
BOOST_DESCRIBE_STRUCT(DanglingHit, (), (row))

/// A client has received the acknowledgment of its write.
struct WriteReturned {
  Row row;
};
BOOST_DESCRIBE_STRUCT(WriteReturned, (), (row))

struct ReadStarted {};
BOOST_DESCRIBE_STRUCT(ReadStarted, (), ())

struct ReadReturned {
  Row row;
};
BOOST_DESCRIBE_STRUCT(ReadReturned, (), (row))

}  // namespace ordeal::protocols::data_sync
