#pragma once
// Defines the messages exchanged by the primary, its backups, the view service and clients. Any
// message may be lost, duplicated or delayed.

#include <compare>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "protocols/api/operation.hpp"
#include "sim/core/described.hpp"

namespace ordeal::protocols::primary_backup {

/// A view lists the servers in service. Views are immutable: a reconfiguration installs a new view
/// with the next number.
struct View {
  std::uint64_t number = 0;
  std::vector<sim::NodeId> members;  ///< the primary first; in a chain, from head to tail
};
BOOST_DESCRIBE_STRUCT(View, (), (number, members))

/// Describes how up to date a server is: the view of its latest update, and the total number of
/// updates applied.
struct Standing {
  std::uint64_t view = 0;
  std::uint64_t position = 0;
  auto operator<=>(const Standing&) const = default;
};
BOOST_DESCRIBE_STRUCT(Standing, (), (view, position))

// Client requests

enum class Status : std::uint8_t {
  ok,
  mismatch,    ///< a compare-and-set found a different value; it definitely had no effect
  redirect,    ///< not executed; retry at the server in `server`
  view_ended,  ///< the view changed during the request; it may have taken effect
};
BOOST_DESCRIBE_ENUM(Status, ok, mismatch, redirect, view_ended)

struct ClientReply {
  Status status = Status::ok;
  std::optional<std::int64_t> value;  ///< the value read
  std::uint64_t view = 0;             ///< view in which the request was handled
  std::optional<sim::NodeId> server;  ///< the server that handled it, or the redirect target
};
BOOST_DESCRIBE_STRUCT(ClientReply, (), (status, value, view, server))

/// A client operation on the key-value store. A retry carries the same `session` and `serial`.
struct Command {
  using Reply = ClientReply;
  std::uint64_t session = 0;           ///< unique per client
  std::uint64_t serial = 0;            ///< command number within the session
  Function function = Function::read;  ///< read, write, cas or remove
  std::string key;
  std::int64_t value = 0;
  std::int64_t expected = 0;
};
BOOST_DESCRIBE_STRUCT(Command, (), (session, serial, function, key, value, expected))

// Replication to downstream servers

/// A client's latest command and its result, kept to detect retries.
struct Session {
  std::uint64_t serial = 0;
  std::uint64_t position = 0;
  std::uint64_t fingerprint = 0;  ///< hash of all updates up to `position`
  Status status = Status::ok;
  std::optional<std::int64_t> value;
};
BOOST_DESCRIBE_STRUCT(Session, (), (serial, position, fingerprint, status, value))

/// A server's complete replicated state.
struct Snapshot {
  Standing standing;
  std::uint64_t fingerprint = 0;
  std::map<std::string, std::int64_t> values;
  std::map<std::uint64_t, Session> sessions;
};
BOOST_DESCRIBE_STRUCT(Snapshot, (), (standing, fingerprint, values, sessions))

/// Acknowledges that the sender and all servers downstream of it have every update up to
/// `position`. A `view` of 0 means that the request was rejected.
struct Held {
  std::uint64_t view = 0;
  std::uint64_t position = 0;
};
BOOST_DESCRIBE_STRUCT(Held, (), (view, position))

/// A state transfer, which replaces the receiver's entire state. A backup needs this to start
/// serving in a view.
struct Copy {
  using Reply = Held;
  View view;
  Snapshot snapshot;
};
BOOST_DESCRIBE_STRUCT(Copy, (), (view, snapshot))

/// Forwards consecutive commands for the receiver to apply.
struct Update {
  using Reply = Held;
  std::uint64_t view = 0;
  std::uint64_t first = 0;  ///< position of the first command
  std::vector<Command> commands;
};
BOOST_DESCRIBE_STRUCT(Update, (), (view, first, commands))

// View service

/// A server's heartbeat. The response is the current view.
struct Alive {
  using Reply = View;
};
BOOST_DESCRIBE_STRUCT(Alive, (), ())

/// Proposes the next view. The response is the current view, whether or not the proposal was
/// accepted.
struct Propose {
  using Reply = View;
  View next;
};
BOOST_DESCRIBE_STRUCT(Propose, (), (next))

/// Fences the old primary during failover: the receiver stops serving in `view` and reports how up
/// to date it is.
struct Stop {
  using Reply = Standing;
  std::uint64_t view = 0;
};
BOOST_DESCRIBE_STRUCT(Stop, (), (view))

struct Promoted {
  bool is_done = false;
};
BOOST_DESCRIBE_STRUCT(Promoted, (), (is_done))

/// An operator's request to make `server` the primary.
struct Promote {
  using Reply = Promoted;
  sim::NodeId server;
};
BOOST_DESCRIBE_STRUCT(Promote, (), (server))

}  // namespace ordeal::protocols::primary_backup
