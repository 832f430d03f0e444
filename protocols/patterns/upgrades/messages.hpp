#pragma once
// Defines the messages and trace events. Only a Record depends on a node's schema; the envelope
// around it is the same in all versions.

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "protocols/patterns/upgrades/record.hpp"

namespace ordeal::protocols::upgrades {

/// Identifies a write, so that the store applies it once. The serial 0 is not deduplicated.
struct WriteId {
  std::int64_t session = 0;
  std::uint64_t serial = 0;

  friend void add_to_text(std::string& out, const WriteId& id, sim::NodeNames names) {
    sim::add_identifier(out, std::to_string(id.session) + '.' + std::to_string(id.serial), names);
  }
};
BOOST_DESCRIBE_STRUCT(WriteId, (), (session, serial))

struct Failure {
  std::string reason;
  bool is_transient = false;  ///< A retry on another node may succeed.
};
BOOST_DESCRIBE_STRUCT(Failure, (), (reason, is_transient))

// From clients

struct Response {
  std::optional<std::int64_t> value;
  std::optional<Failure> failure;
};
BOOST_DESCRIBE_STRUCT(Response, (), (value, failure))

/// `rewrite` stores a record again in the node's schema, without changing its attributes.
enum class Action : std::uint8_t { read, write, rewrite };
BOOST_DESCRIBE_ENUM(Action, read, write, rewrite)

struct Request {
  using Reply = Response;
  Action action = Action::read;
  std::string key;
  std::int64_t value = 0;
  WriteId id = {};
};
BOOST_DESCRIBE_STRUCT(Request, (), (action, key, value, id))

// From callers to servers

struct CallResult {
  std::optional<Record> record;
  std::optional<Failure> failure;
  std::optional<Release> renegotiate;  ///< If set, the call was ignored: the server's release.
};
BOOST_DESCRIBE_STRUCT(CallResult, (), (record, failure, renegotiate))

struct Call {
  using Reply = CallResult;
  std::string key;
  std::optional<Record> patch;  ///< Unset for a read.
  WriteId id;
  Release caller;
  std::optional<Release> assumed;  ///< The server's release, as far as the caller knows.
};
BOOST_DESCRIBE_STRUCT(Call, (), (key, patch, id, caller, assumed))

// To the store

struct Row {
  std::optional<Record> record;
  std::uint64_t revision = 0;  ///< The number of writes of the key.
  Release cluster_release = {};
};
BOOST_DESCRIBE_STRUCT(Row, (), (record, revision, cluster_release))

struct Get {
  using Reply = Row;
  std::string key;
};
BOOST_DESCRIBE_STRUCT(Get, (), (key))

struct Ack {
  bool succeeded = true;
};
BOOST_DESCRIBE_STRUCT(Ack, (), (succeeded))

/// Succeeds if the key still has `revision`, or if the write has been applied before.
struct Put {
  using Reply = Ack;
  std::string key;
  Record record;
  std::uint64_t revision = 0;
  WriteId id;
};
BOOST_DESCRIBE_STRUCT(Put, (), (key, record, revision, id))

/// Raises the cluster release. Fails if that is later than `release` already.
struct Finalize {
  using Reply = Ack;
  Release release;
};
BOOST_DESCRIBE_STRUCT(Finalize, (), (release))

struct Keys {
  std::vector<std::string> keys;
};
BOOST_DESCRIBE_STRUCT(Keys, (), (keys))

struct ListKeys {
  using Reply = Keys;
};
BOOST_DESCRIBE_STRUCT(ListKeys, (), ())

// To the registry

struct Registration {
  std::uint64_t id = 0;  ///< 0 if the schema is rejected.
  std::string rejection;
};
BOOST_DESCRIBE_STRUCT(Registration, (), (id, rejection))

struct Register {
  using Reply = Registration;
  Definition definition;
};
BOOST_DESCRIBE_STRUCT(Register, (), (definition))

struct LookupResult {
  std::optional<Definition> definition;
};
BOOST_DESCRIBE_STRUCT(LookupResult, (), (definition))

struct Lookup {
  using Reply = LookupResult;
  std::uint64_t id = 0;
};
BOOST_DESCRIBE_STRUCT(Lookup, (), (id))

// Between servers

struct Heartbeat {};
BOOST_DESCRIBE_STRUCT(Heartbeat, (), ())

// Trace events

enum class Source : std::uint8_t { message, store };
BOOST_DESCRIBE_ENUM(Source, message, store)

struct Decoded {
  std::string key;
  Source source = Source::message;
  std::string writer;
  bool has_other_schema = false;
  std::optional<Anomaly> anomaly;
};
BOOST_DESCRIBE_STRUCT(Decoded, (), (key, source, writer, has_other_schema, anomaly))

struct Stored {
  std::string key;
  Record record;
};
BOOST_DESCRIBE_STRUCT(Stored, (), (key, record))

/// The node does not serve a request, because its release or its schema is not allowed.
struct Refused {
  std::string reason;
};
BOOST_DESCRIBE_STRUCT(Refused, (), (reason))

struct Suspected {
  sim::NodeId peer;
};
BOOST_DESCRIBE_STRUCT(Suspected, (), (peer))

/// Emitted before a backfill lists the keys, and after it has rewritten them all.
struct Backfill {
  bool is_complete = false;
};
BOOST_DESCRIBE_STRUCT(Backfill, (), (is_complete))

}  // namespace ordeal::protocols::upgrades
