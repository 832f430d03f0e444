#pragma once
// Defines the messages and trace events of the partitioned store.

#include <map>
#include <optional>

#include "protocols/api/client.hpp"
#include "protocols/api/operation.hpp"
#include "protocols/patterns/partitioning/placement.hpp"

namespace ordeal::protocols::partitioning {

/// The latest update of a key by one client process, by which a server recognizes a retry.
struct Session {
  std::uint64_t serial = 0;
  bool mismatched = false;  ///< The update was a cas that found another value.
};
BOOST_DESCRIBE_STRUCT(Session, (), (serial, mismatched))

struct Row {
  std::optional<std::int64_t> value;         ///< Empty if the key is deleted.
  std::uint64_t version = 0;                 ///< The number of updates so far.
  std::map<std::int64_t, Session> sessions;  ///< By process.
};
BOOST_DESCRIBE_STRUCT(Row, (), (value, version, sessions))
using Rows = std::map<std::string, Row>;

enum class Status : std::uint8_t { ok, mismatch, unavailable };
BOOST_DESCRIBE_ENUM(Status, ok, mismatch, unavailable)

struct Accessed {
  Status status = Status::unavailable;
  std::optional<std::int64_t> value{};
  sim::NodeId server{};
  Layout layout{};  ///< If a server rejects the key, the newest layout that it knows.
};
BOOST_DESCRIBE_STRUCT(Accessed, (), (status, value, server, layout))

/// A client's operation, which a router forwards to the owner of the key.
struct Access {
  using Reply = Accessed;
  Function function = Function::read;
  std::string key;
  std::int64_t value = 0;
  std::int64_t expected = 0;
  std::int64_t process = 0;
  std::uint64_t serial = 0;  ///< Increases with each operation of the process.
};
BOOST_DESCRIBE_STRUCT(Access, (), (function, key, value, expected, process, serial))

struct Scanned {
  Status status = Status::unavailable;
  std::vector<std::pair<std::string, std::int64_t>> entries{};  ///< Keys and values, in key order.
  std::vector<sim::NodeId> servers{};  ///< In a router's reply, the servers that it has read.
  Layout layout{};  ///< If a server rejects the scan, the newest layout that it knows.
};
BOOST_DESCRIBE_STRUCT(Scanned, (), (status, entries, servers, layout))

/// Reads a range of keys. A router forwards it to every server that may own some of them.
struct Scan {
  using Reply = Scanned;
  KeyRange range;
  std::uint64_t epoch = 0;  ///< Set by the router: the epoch in which it chose the servers.
};
BOOST_DESCRIBE_STRUCT(Scan, (), (range, epoch))

struct Done {};
BOOST_DESCRIBE_STRUCT(Done, (), ())

/// Stands for a request that makes a router hang.
struct Poison {
  using Reply = Done;
};
BOOST_DESCRIBE_STRUCT(Poison, (), ())

// Requests to the controller

struct CurrentLayout {
  Layout layout;
  bool is_complete = true;  ///< False while the keys of the last change are moving.
};
BOOST_DESCRIBE_STRUCT(CurrentLayout, (), (layout, is_complete))

struct GetLayout {
  using Reply = CurrentLayout;
};
BOOST_DESCRIBE_STRUCT(GetLayout, (), ())

/// Starts a rebalance, unless one is in progress or `epoch` is not the next epoch.
struct Rebalance {
  std::uint64_t epoch = 0;
  Change change;
};
BOOST_DESCRIBE_STRUCT(Rebalance, (), (epoch, change))

// The three steps of a rebalance. The controller completes each on all servers before the next.

struct Released {
  Rows rows;
};
BOOST_DESCRIBE_STRUCT(Released, (), (rows))

/// The server adopts `layout`, stops serving the keys that it loses, and returns their rows.
struct Release {
  using Reply = Released;
  Layout layout;
};
BOOST_DESCRIBE_STRUCT(Release, (), (layout))

/// The server stores the rows of the keys that it gains, and begins to serve them.
struct Acquire {
  using Reply = Done;
  std::uint64_t epoch = 0;
  Rows rows;
};
BOOST_DESCRIBE_STRUCT(Acquire, (), (epoch, rows))

/// The server deletes the rows of the keys that it has lost.
struct Drop {
  using Reply = Done;
  std::uint64_t epoch = 0;
};
BOOST_DESCRIBE_STRUCT(Drop, (), (epoch))

// Trace events

/// A server is about to answer an Access. The key's version is durable.
struct Served {
  std::string key;
  std::uint64_t found_version = 0;
  std::uint64_t version = 0;
  bool is_retry = false;
};
BOOST_DESCRIBE_STRUCT(Served, (), (key, found_version, version, is_retry))

/// A server has recovered its rows, or has carried out a step of a rebalance.
struct RowsChanged {
  std::uint64_t epoch = 0;
  std::uint64_t acquired = 0;  ///< The number of rows that have just arrived.
};
BOOST_DESCRIBE_STRUCT(RowsChanged, (), (epoch, acquired))

/// A server is about to answer its part of a scan.
struct ScanServed {
  bool is_rebalancing = false;
};
BOOST_DESCRIBE_STRUCT(ScanServed, (), (is_rebalancing))

/// A client is about to send a scan. A process has one scan at a time.
struct ScanStarted {
  ProcessNumber process{};
};
BOOST_DESCRIBE_STRUCT(ScanStarted, (), (process))

/// A client has received the result of its scan.
struct ScanReturned {
  ProcessNumber process{};
  KeyRange range;
  std::uint64_t servers = 0;
  std::vector<std::string> keys{};  ///< In key order.
};
BOOST_DESCRIBE_STRUCT(ScanReturned, (), (process, range, servers, keys))

/// A router has learned a newer layout from a server.
struct Redirected {};
BOOST_DESCRIBE_STRUCT(Redirected, (), ())

}  // namespace ordeal::protocols::partitioning
