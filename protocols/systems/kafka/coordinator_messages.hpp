#pragma once
// Defines the requests to the group coordinator and the transaction coordinator, and the state that
// each stores in its internal partition. Every response names the partition's `leader`, if known.

#include <compare>
#include <map>

#include "protocols/systems/kafka/messages.hpp"

namespace ordeal::protocols::kafka {

// Consumer groups

/// The group's generation id, incremented by each rebalance. 0 means none.
using Generation = std::uint64_t;
/// Maps a partition to the offset of the next record to consume.
using Positions = std::map<Partition, Offset>;

/// A member id, which identifies one incarnation of a consumer.
struct Member {
  sim::NodeId node;
  std::int64_t started_ns = 0;  ///< start time on the consumer's wall clock
  auto operator<=>(const Member&) const = default;
};
BOOST_DESCRIBE_STRUCT(Member, (), (node, started_ns))

/// A consumer's claim to belong to one generation of a group. It serves as a fencing token.
struct Membership {
  std::string group;
  Member member;
  Generation generation = 0;
};
BOOST_DESCRIBE_STRUCT(Membership, (), (group, member, generation))

/// A record of the offsets partition, whose key is the group: a new generation, or else offsets.
struct GroupRecord {
  Generation generation = 0;
  std::map<Member, std::vector<Partition>> members = {};
  Positions offsets = {};
};
BOOST_DESCRIBE_STRUCT(GroupRecord, (), (generation, members, offsets))

struct Assignment {
  Error error = Error::none;
  Generation generation = 0;
  std::vector<Partition> partitions = {};
  std::optional<sim::NodeId> leader = {};
};
BOOST_DESCRIBE_STRUCT(Assignment, (), (error, generation, partitions, leader))

/// Joins the group, confirming that the sender has revoked the partitions of the generation in
/// `sender`. The coordinator responds once a later generation is established.
struct JoinGroup {
  using Reply = Assignment;
  Membership sender;
  std::vector<Partition> subscription;  ///< the same for all members
};
BOOST_DESCRIBE_STRUCT(JoinGroup, (), (sender, subscription))

struct GroupStatus {
  Error error = Error::none;
  std::optional<sim::NodeId> leader = {};
};
BOOST_DESCRIBE_STRUCT(GroupStatus, (), (error, leader))

struct GroupHeartbeat {
  using Reply = GroupStatus;
  Membership sender;
};
BOOST_DESCRIBE_STRUCT(GroupHeartbeat, (), (sender))

/// Commits offsets, at once or as a part of a transaction. The last three fields are as in Record.
struct CommitOffsets {
  using Reply = GroupStatus;
  Membership sender;
  Positions offsets;
  RecordKind kind = RecordKind::plain;
  ProducerId producer;
  std::uint64_t sequence = 0;
};
BOOST_DESCRIBE_STRUCT(CommitOffsets, (), (sender, offsets, kind, producer, sequence))

struct Offsets {
  Error error = Error::none;
  Positions positions = {};
  std::optional<sim::NodeId> leader = {};
};
BOOST_DESCRIBE_STRUCT(Offsets, (), (error, positions, leader))

/// Requests the committed offsets of the sender's partitions.
struct FetchOffsets {
  using Reply = Offsets;
  Membership sender;
};
BOOST_DESCRIBE_STRUCT(FetchOffsets, (), (sender))

// Transactions

/// A transaction is `prepared` once its outcome is decided, and `complete` once all of its
/// partitions have the marker.
enum class Phase : std::uint8_t { empty, ongoing, prepared, complete };
BOOST_DESCRIBE_ENUM(Phase, empty, ongoing, prepared, complete)

/// A record of the transaction partition, whose key is the transactional id.
struct TransactionState {
  ProducerId producer;  ///< once prepared, its epoch is that of the next transaction
  Phase phase = Phase::empty;
  bool commits = false;  ///< the decision; meaningful if prepared or complete
  std::vector<Partition> partitions = {};
};
BOOST_DESCRIBE_STRUCT(TransactionState, (), (producer, phase, commits, partitions))

struct TransactionStatus {
  Error error = Error::none;
  ProducerId producer = {};  ///< to be used from now on
  std::optional<sim::NodeId> leader = {};
};
BOOST_DESCRIBE_STRUCT(TransactionStatus, (), (error, producer, leader))

/// Takes over the transactional id `name`: aborts its open transaction and fences its producer.
struct InitProducer {
  using Reply = TransactionStatus;
  std::string name;
};
BOOST_DESCRIBE_STRUCT(InitProducer, (), (name))

/// Adds partitions to the transaction, which the first such request begins.
struct AddPartitions {
  using Reply = TransactionStatus;
  std::string name;
  ProducerId producer;
  std::vector<Partition> partitions;
};
BOOST_DESCRIBE_STRUCT(AddPartitions, (), (name, producer, partitions))

/// Commits or aborts. The response comes once the decision is durable, before the markers are.
struct EndTransaction {
  using Reply = TransactionStatus;
  std::string name;
  ProducerId producer;
  bool commits = false;
};
BOOST_DESCRIBE_STRUCT(EndTransaction, (), (name, producer, commits))

/// The coordinator's request to a partition's leader to append a marker.
struct WriteMarker {
  using Reply = Produced;
  Partition partition = 0;
  RecordKind marker = RecordKind::abort;
  ProducerId producer;
};
BOOST_DESCRIBE_STRUCT(WriteMarker, (), (partition, marker, producer))

}  // namespace ordeal::protocols::kafka
