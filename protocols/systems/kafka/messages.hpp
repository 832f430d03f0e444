#pragma once
// Defines the messages exchanged by brokers, the controller, producers and consumers, using Kafka's
// names. Any single message may be lost, duplicated or delayed, whereas Kafka's connections either
// deliver everything or fail as a whole.

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "sim/core/described.hpp"

namespace ordeal::protocols::kafka {

/// A position in a partition's log. The log end offset is the offset of the next record to be
/// appended.
using Offset = std::uint64_t;
using Epoch = std::uint64_t;
/// The number of a partition, starting at 0.
using Partition = std::uint64_t;

struct Record {
  Epoch epoch = 0;  ///< leader epoch in which it was appended
  std::uint64_t producer = 0;
  std::uint64_t sequence = 0;  ///< per producer and partition
  std::string key;
  std::int64_t value = 0;
};
BOOST_DESCRIBE_STRUCT(Record, (), (epoch, producer, sequence, key, value))

/// The latest leader epoch that is at most a requested epoch, and the offset just past its last
/// record.
struct EpochEnd {
  Epoch epoch = 0;
  Offset offset = 0;
};
BOOST_DESCRIBE_STRUCT(EpochEnd, (), (epoch, offset))

enum class Error : std::uint8_t {
  none,
  not_leader,             ///< retry at `leader`
  fenced_epoch,           ///< the leader epochs differ, or the broker epoch is stale
  not_enough_replicas,    ///< the ISR is too small; the record may have been appended
  out_of_order_sequence,  ///< the producer's previous record is missing
};
BOOST_DESCRIBE_ENUM(Error, none, not_leader, fenced_epoch, not_enough_replicas,
                    out_of_order_sequence)

// Producers and consumers

struct Produced {
  Error error = Error::none;
  Offset offset = 0;
  std::optional<sim::NodeId> leader;
};
BOOST_DESCRIBE_STRUCT(Produced, (), (error, offset, leader))

/// Asks the leader to append a record. A retry carries the same sequence number.
struct Produce {
  using Reply = Produced;
  std::uint64_t partition = 0;
  Record record;
};
BOOST_DESCRIBE_STRUCT(Produce, (), (partition, record))

struct Fetched {
  Error error = Error::none;
  std::vector<Record> records;        ///< starting at the requested offset
  Offset high_watermark = 0;          ///< all in-sync replicas have the records below it
  std::optional<EpochEnd> diverging;  ///< set if the follower's log diverges and must be truncated
  std::optional<sim::NodeId> leader;
};
BOOST_DESCRIBE_STRUCT(Fetched, (), (error, records, high_watermark, diverging, leader))

/// The fields that a follower adds to a fetch request: the epoch of its last record, the current
/// leader epoch, and its own broker epoch.
struct ReplicaState {
  Epoch last_epoch = 0;
  Epoch leader_epoch = 0;
  Epoch broker_epoch = 0;
};
BOOST_DESCRIBE_STRUCT(ReplicaState, (), (last_epoch, leader_epoch, broker_epoch))

/// Requests the records from `offset` onward. From a follower, it also acknowledges all records
/// below `offset`.
struct Fetch {
  using Reply = Fetched;
  std::uint64_t partition = 0;
  Offset offset = 0;
  std::optional<ReplicaState> follower;  ///< empty for a consumer
};
BOOST_DESCRIBE_STRUCT(Fetch, (), (partition, offset, follower))

// Controller

/// The controller's metadata for one partition. `in_sync` is the set of in-sync replicas (ISR).
struct PartitionState {
  Epoch partition_epoch = 0;  ///< incremented by every change to this state
  Epoch leader_epoch = 0;     ///< incremented by every leader election
  std::optional<sim::NodeId> leader;
  std::vector<sim::NodeId> in_sync;
  /// Eligible leader replicas (ELR): replicas that left an ISR that was below its minimum size, and
  /// so have every committed record.
  std::vector<sim::NodeId> eligible;
};
BOOST_DESCRIBE_STRUCT(PartitionState, (),
                      (partition_epoch, leader_epoch, leader, in_sync, eligible))

struct Metadata {
  Epoch broker_epoch = 0;  ///< identifies the requesting broker's incarnation
  std::vector<PartitionState> partitions;
};
BOOST_DESCRIBE_STRUCT(Metadata, (), (broker_epoch, partitions))

/// A broker's heartbeat to the controller. The first heartbeat of an incarnation registers the
/// broker.
struct Heartbeat {
  using Reply = Metadata;
  std::uint64_t incarnation = 0;  ///< derived from the broker's wall clock at startup
};
BOOST_DESCRIBE_STRUCT(Heartbeat, (), (incarnation))

/// A leader's request to change the ISR to `in_sync`. The response is the partition's resulting
/// state. A request consumes its partition epoch whether or not it is accepted, unless another
/// change, such as an election, has already superseded that epoch.
struct AlterPartition {
  using Reply = PartitionState;
  std::uint64_t partition = 0;
  Epoch partition_epoch = 0;
  std::vector<sim::NodeId> in_sync;
  /// For an expansion, the broker epoch in which the joining replica (the last in `in_sync`) caught
  /// up. 0 for a shrink.
  Epoch joiner_epoch = 0;
};
BOOST_DESCRIBE_STRUCT(AlterPartition, (), (partition, partition_epoch, in_sync, joiner_epoch))

}  // namespace ordeal::protocols::kafka
