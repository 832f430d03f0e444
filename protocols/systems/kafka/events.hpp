#pragma once
// Defines the trace events that brokers and the controller emit for property checks and reports.

#include "protocols/systems/kafka/messages.hpp"

namespace ordeal::protocols::kafka {

/// The kinds of change to a partition's leader or in-sync replicas (ISR).
enum class Change : std::uint8_t {
  elected,            ///< the new leader is in the ISR
  elected_eligible,   ///< the ISR was empty; the new leader is an eligible leader replica
  elected_uncleanly,  ///< the new leader may lack committed records
  shrunk,
  grown,
};
BOOST_DESCRIBE_ENUM(Change, elected, elected_eligible, elected_uncleanly, shrunk, grown)

/// A controller has become the active one.
struct ControllerActivated {
  Epoch epoch = 0;
};
BOOST_DESCRIBE_STRUCT(ControllerActivated, (), (epoch))

/// A controller has applied a change to a partition's state. Every controller emits this event, and
/// does so again when it replays its log.
struct PartitionChanged {
  std::uint64_t partition = 0;
  Change change = Change::elected;
  PartitionState state;
};
BOOST_DESCRIBE_STRUCT(PartitionChanged, (), (partition, change, state))

/// A broker has become the leader of a partition. `end` is its log end offset.
struct BecameLeader {
  std::uint64_t partition = 0;
  Epoch epoch = 0;
  Offset end = 0;
};
BOOST_DESCRIBE_STRUCT(BecameLeader, (), (partition, epoch, end))

/// A leader has appended a record. `end` is the new log end offset.
struct Appended {
  std::uint64_t partition = 0;
  Offset end = 0;
};
BOOST_DESCRIBE_STRUCT(Appended, (), (partition, end))

/// A leader has advanced the high watermark: all in-sync replicas have the records below it.
struct Committed {
  std::uint64_t partition = 0;
  Offset high_watermark = 0;
};
BOOST_DESCRIBE_STRUCT(Committed, (), (partition, high_watermark))

/// A leader is about to acknowledge a record as committed (acks=all).
struct Acknowledged {
  std::uint64_t partition = 0;
  Epoch epoch = 0;
  Offset offset = 0;
  std::uint64_t in_sync = 0;  ///< size of the ISR
};
BOOST_DESCRIBE_STRUCT(Acknowledged, (), (partition, epoch, offset, in_sync))

/// A follower is about to truncate its log, discarding the records from offset `end` onward.
struct Truncated {
  std::uint64_t partition = 0;
  Offset end = 0;
};
BOOST_DESCRIBE_STRUCT(Truncated, (), (partition, end))

/// A leader has detected a producer's retry of the record at `offset`.
struct RetryDetected {
  std::uint64_t partition = 0;
  Offset offset = 0;
};
BOOST_DESCRIBE_STRUCT(RetryDetected, (), (partition, offset))

}  // namespace ordeal::protocols::kafka
