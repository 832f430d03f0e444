#pragma once
// Defines the trace events that gossip nodes emit for property checks and diagrams.

#include "protocols/gossip/messages.hpp"

namespace ordeal::protocols::gossip {

/// A node is about to apply a client's update locally.
struct Changes {
  Record record;
};
BOOST_DESCRIBE_STRUCT(Changes, (), (record))

/// A node is about to acknowledge a client's update.
struct Kept {
  Record record;
};
BOOST_DESCRIBE_STRUCT(Kept, (), (record))

/// A node has received new state from node `from` through anti-entropy.
struct Caught {
  sim::NodeId from;
};
BOOST_DESCRIBE_STRUCT(Caught, (), (from))

/// A node has changed its view of the status of member `who`, which may be the node itself.
struct Believes {
  sim::NodeId who;
  Belief belief;
};
BOOST_DESCRIBE_STRUCT(Believes, (), (who, belief))

}  // namespace ordeal::protocols::gossip
