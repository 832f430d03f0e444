#pragma once
// Defines the messages of the snapshot algorithm, which share channels with the application's
// messages. Source: K. M. Chandy, L. Lamport, "Distributed Snapshots: Determining Global States of
// Distributed Systems", ACM TOCS 3(1), 1985.

#include <compare>
#include <vector>

#include "sim/core/payload_field.hpp"

namespace ordeal::protocols::chandy_lamport {

/// Identifies a snapshot by its initiator and a sequence number within the initiator's incarnation.
struct SnapshotId {
  sim::NodeId initiator;
  std::uint32_t number = 0;
  auto operator<=>(const SnapshotId&) const = default;
};
BOOST_DESCRIBE_STRUCT(SnapshotId, (), (initiator, number))

/// Separates the messages on a channel that were sent before the sender recorded its state from
/// those sent after.
struct Marker {
  SnapshotId snapshot;
};
BOOST_DESCRIBE_STRUCT(Marker, (), (snapshot))

/// The recorded state of a channel: the messages received after the receiver recorded its own state
/// and before the marker.
struct Channel {
  sim::NodeId from;
  std::vector<sim::Payload> messages;
};
BOOST_DESCRIBE_STRUCT(Channel, (), (from, messages))

/// One process's part of a snapshot, sent to the initiator: its state and its incoming channels.
struct Part {
  SnapshotId snapshot;
  sim::Payload state;
  std::vector<Channel> channels;
};
BOOST_DESCRIBE_STRUCT(Part, (), (snapshot, state, channels))

struct Taken {
  SnapshotId snapshot;
};
BOOST_DESCRIBE_STRUCT(Taken, (), (snapshot))

/// An operator request to start a snapshot.
struct TakeSnapshot {
  using Reply = Taken;
};
BOOST_DESCRIBE_STRUCT(TakeSnapshot, (), ())

struct Moved {};
BOOST_DESCRIBE_STRUCT(Moved, (), ())

/// An operator request to make the application take a spontaneous step.
struct Move {
  using Reply = Moved;
};
BOOST_DESCRIBE_STRUCT(Move, (), ())

}  // namespace ordeal::protocols::chandy_lamport
