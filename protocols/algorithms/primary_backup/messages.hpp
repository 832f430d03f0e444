#pragma once
// Defines the messages exchanged by the primary, its backups, the view service and clients. Any
// message may be lost, duplicated or delayed.

#include <compare>
#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "protocols/lib/key_value.hpp"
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

// Replication to downstream servers

using key_value::ClientReply;

/// A client's request, as the primary orders it. A retry has the same `id`. Reads have no session,
/// because executing one again does no harm.
struct Command {
  rsm::RequestId id;
  key_value::Command operation;  ///< read, write, cas or remove
};
BOOST_DESCRIBE_STRUCT(Command, (), (id, operation))

/// A client's latest command and its result, kept to detect retries.
struct Session {
  std::uint64_t serial = 0;
  std::uint64_t position = 0;
  std::uint64_t fingerprint = 0;  ///< hash of all updates up to `position`
  ClientReply reply;
};
BOOST_DESCRIBE_STRUCT(Session, (), (serial, position, fingerprint, reply))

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

/// A server's heartbeat. The response is the latest view that the responder knows.
struct Alive {
  using Reply = View;
};
BOOST_DESCRIBE_STRUCT(Alive, (), ())

/// A linearizable read of the current view.
struct GetView {
  using Reply = View;
};
BOOST_DESCRIBE_STRUCT(GetView, (), ())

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

/// An operator's request to make `server` the primary of a view after `view`.
struct Promote {
  using Reply = Promoted;
  sim::NodeId server;
  std::uint64_t view = 0;
};
BOOST_DESCRIBE_STRUCT(Promote, (), (server, view))

}  // namespace ordeal::protocols::primary_backup
