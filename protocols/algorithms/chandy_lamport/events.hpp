#pragma once
// Defines the trace events that processes emit. Reports and the oracle consume them.

#include <string>

#include "protocols/algorithms/chandy_lamport/messages.hpp"

namespace ordeal::protocols::chandy_lamport {

/// A process started or restarted in `state`.
struct Started {
  sim::Payload state;
};
BOOST_DESCRIBE_STRUCT(Started, (), (state))

/// A process took a spontaneous step with the random value `choice` and is now in `state`.
struct LocalStep {
  std::uint64_t choice = 0;
  sim::Payload state;
};
BOOST_DESCRIBE_STRUCT(LocalStep, (), (choice, state))

/// A process received an application message and is now in `state`.
struct Received {
  sim::NodeId from;
  sim::Payload message;
  sim::Payload state;
};
BOOST_DESCRIBE_STRUCT(Received, (), (from, message, state))

/// The application is about to send `message`.
struct Sending {
  sim::NodeId to;
  sim::Payload message;
};
BOOST_DESCRIBE_STRUCT(Sending, (), (to, message))

/// A process recorded its local state for a snapshot.
struct Recorded {
  SnapshotId snapshot;
  sim::Payload state;
};
BOOST_DESCRIBE_STRUCT(Recorded, (), (snapshot, state))

/// A process has recorded all its incoming channels, which completes its part of the snapshot.
struct Finished {
  SnapshotId snapshot;
  std::vector<Channel> channels;
};
BOOST_DESCRIBE_STRUCT(Finished, (), (snapshot, channels))

/// The initiator has collected all parts of a snapshot. `stable_property` describes the stable
/// property that holds in it, or is empty if none does.
struct Assembled {
  SnapshotId snapshot;
  std::int64_t amount = 0;
  std::string stable_property;
};
BOOST_DESCRIBE_STRUCT(Assembled, (), (snapshot, amount, stable_property))

}  // namespace ordeal::protocols::chandy_lamport
