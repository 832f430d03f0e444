#pragma once
// Defines the messages exchanged by producers, consumers and the broker. Any message may be lost,
// duplicated or delayed.

#include <compare>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "sim/core/described.hpp"

namespace ordeal::protocols::consumer_group {

using Offset = std::uint64_t;
/// The group's generation id, incremented by each rebalance. 0 means none.
using Generation = std::uint64_t;
/// Maps a partition number to the offset of the next record to consume.
using Positions = std::map<std::uint64_t, Offset>;

/// A member id, which identifies one incarnation of a consumer.
struct Member {
  sim::NodeId node;
  std::int64_t started_ns = 0;  ///< start time on the consumer's wall clock
  auto operator<=>(const Member&) const = default;
};
BOOST_DESCRIBE_STRUCT(Member, (), (node, started_ns))

struct Record {
  std::string key;
  std::int64_t value = 0;
};
BOOST_DESCRIBE_STRUCT(Record, (), (key, value))

/// Consecutive records of one partition, starting at offset `first`.
struct Batch {
  std::uint64_t partition = 0;
  Offset first = 0;
  std::vector<Record> records;
  Offset end() const { return first + records.size(); }
};
BOOST_DESCRIBE_STRUCT(Batch, (), (partition, first, records))

// Client requests

struct Produced {};
BOOST_DESCRIBE_STRUCT(Produced, (), ())

/// Appends a record to the input. Each producer numbers its records from 1, so that the broker can
/// discard duplicates.
struct Produce {
  using Reply = Produced;
  std::uint64_t producer = 0;
  std::uint64_t sequence = 0;
  Record record;
};
BOOST_DESCRIBE_STRUCT(Produce, (), (producer, sequence, record))

struct Output {
  std::vector<std::int64_t> values;
};
BOOST_DESCRIBE_STRUCT(Output, (), (values))

/// Requests all values that consumers have written to the output for `key`.
struct Read {
  using Reply = Output;
  std::string key;
};
BOOST_DESCRIBE_STRUCT(Read, (), (key))

// Consumer requests

/// A member's partitions in one generation, with the offset at which to consume each.
struct Assignment {
  Generation generation = 0;
  Positions positions;
};
BOOST_DESCRIBE_STRUCT(Assignment, (), (generation, positions))

/// Joins the group, confirming that the sender has revoked the partitions it owned in `generation`.
/// The coordinator responds once a later generation is established.
struct JoinGroup {
  using Reply = Assignment;
  Member member;
  Generation generation = 0;
};
BOOST_DESCRIBE_STRUCT(JoinGroup, (), (member, generation))

struct Fetched {
  bool must_join = false;  ///< a rebalance is in progress, or completed without this member
  Batch batch = {};        ///< from the partition with the largest lag; may be empty
};
BOOST_DESCRIBE_STRUCT(Fetched, (), (must_join, batch))

/// Requests records, and also serves as the member's heartbeat.
struct Fetch {
  using Reply = Fetched;
  Member member;
  Generation generation = 0;
  Positions positions;
};
BOOST_DESCRIBE_STRUCT(Fetch, (), (member, generation, positions))

struct Stored {
  bool is_fenced = false;  ///< rejected because the sender's generation has ended
};
BOOST_DESCRIBE_STRUCT(Stored, (), (is_fenced))

/// Writes output, commits offsets, or does both atomically. Each member numbers these requests from
/// 1, so that the broker can discard duplicates.
struct Store {
  using Reply = Stored;
  Member member;
  Generation generation = 0;
  std::uint64_t sequence = 0;
  Batch output;
  Positions offsets;
};
BOOST_DESCRIBE_STRUCT(Store, (), (member, generation, sequence, output, offsets))

}  // namespace ordeal::protocols::consumer_group
