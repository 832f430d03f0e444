#pragma once
// Defines the trace events that consumers and the broker emit for property checks and diagrams.

#include "protocols/consumer_group/messages.hpp"

namespace ordeal::protocols::consumer_group {

/// A consumer now owns the partitions in `assignment`. An empty assignment means that it has
/// revoked its partitions.
struct OwnershipChanged {
  Member member;
  Assignment assignment;
};
BOOST_DESCRIBE_STRUCT(OwnershipChanged, (), (member, assignment))

/// The coordinator has removed a member from `generation` because its session timed out.
struct Expelled {
  Member member;
  Generation generation = 0;
};
BOOST_DESCRIBE_STRUCT(Expelled, (), (member, generation))

/// The broker has appended a consumer's batch to the output.
struct Processed {
  sim::NodeId by;
  Batch batch;
};
BOOST_DESCRIBE_STRUCT(Processed, (), (by, batch))

/// The broker has rejected an offset commit from a zombie: a consumer that is not a member of the
/// current generation.
struct Fenced {
  Member member;
  Generation generation = 0;
};
BOOST_DESCRIBE_STRUCT(Fenced, (), (member, generation))

}  // namespace ordeal::protocols::consumer_group
