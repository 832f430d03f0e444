#pragma once
// Defines the trace events that gossip nodes emit for property checks and diagrams.

#include "protocols/algorithms/gossip/messages.hpp"

namespace ordeal::protocols::gossip {

/// A node is about to apply a client's update locally.
struct UpdateStarted {
  Record record;
};
BOOST_DESCRIBE_STRUCT(UpdateStarted, (), (record))

/// A node is about to acknowledge a client's update.
struct UpdateAcknowledged {
  Record record;
};
BOOST_DESCRIBE_STRUCT(UpdateAcknowledged, (), (record))

/// A node has received new state from node `from` through anti-entropy.
struct StateReceived {
  sim::NodeId from;
};
BOOST_DESCRIBE_STRUCT(StateReceived, (), (from))

/// A node has changed its view of the status of member `member_id`, which may be the node itself.
struct MemberStatusChanged {
  sim::NodeId member_id;
  MemberStatus status;
};
BOOST_DESCRIBE_STRUCT(MemberStatusChanged, (), (member_id, status))

}  // namespace ordeal::protocols::gossip
