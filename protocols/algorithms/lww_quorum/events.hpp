#pragma once
// Defines the trace events that nodes and clients emit. Properties and reports consume them.

#include <string>
#include <vector>

#include "protocols/algorithms/lww_quorum/version.hpp"
#include "sim/core/node_id.hpp"

namespace ordeal::protocols::lww_quorum {

// Clients

/// A client is about to write. `follows` lists the writes of the key that it has seen, without
/// their transitive predecessors.
struct WriteInvoked {
  std::string key;
  WriteId id;
  std::vector<WriteId> follows;
};
BOOST_DESCRIBE_STRUCT(WriteInvoked, (), (key, id, follows))

// Coordinators

/// A coordinator created a version for a write and assigned its timestamp or dot.
struct VersionCreated {
  std::string key;
  Version version;
};
BOOST_DESCRIBE_STRUCT(VersionCreated, (), (key, version))

/// A coordinator is about to report to the client that W replicas store the write.
struct Acknowledged {
  std::string key;
  WriteId id;
};
BOOST_DESCRIBE_STRUCT(Acknowledged, (), (key, id))

/// Fewer than W replicas acknowledged a write.
struct WriteQuorumMissed {
  std::string key;
  WriteId id;
};
BOOST_DESCRIBE_STRUCT(WriteQuorumMissed, (), (key, id))

/// A coordinator ignored a duplicate write request.
struct DuplicateWriteIgnored {
  WriteId id;
};
BOOST_DESCRIBE_STRUCT(DuplicateWriteIgnored, (), (id))

struct ReadBegan {
  std::string key;
  std::uint64_t number = 0;  ///< the coordinator's read counter, per incarnation
};
BOOST_DESCRIBE_STRUCT(ReadBegan, (), (key, number))

/// A read reached its quorum with replies from `replicas`.
struct ReadQuorumReached {
  std::string key;
  std::uint64_t number = 0;
  std::vector<sim::NodeId> replicas;
};
BOOST_DESCRIBE_STRUCT(ReadQuorumReached, (), (key, number, replicas))

/// Read repair updated a stale replica.
struct Repaired {
  std::string key;
  sim::NodeId replica;
};
BOOST_DESCRIBE_STRUCT(Repaired, (), (key, replica))

/// Hinted handoff delivered a missed write to `replica`.
struct HandedOff {
  std::string key;
  sim::NodeId replica;
};
BOOST_DESCRIBE_STRUCT(HandedOff, (), (key, replica))

/// A coordinator or a fallback has durably stored these versions in a hint for `replica`.
struct HintStored {
  std::string key;
  sim::NodeId replica;
  std::vector<WriteId> ids;
};
BOOST_DESCRIBE_STRUCT(HintStored, (), (key, replica, ids))

/// A new incarnation has read its durable hints.
struct HintsRecovered {
  std::uint64_t count = 0;
};
BOOST_DESCRIBE_STRUCT(HintsRecovered, (), (count))

// Replicas

/// A replica added a version to the key's siblings.
struct VersionAdded {
  std::string key;
  Version version;
};
BOOST_DESCRIBE_STRUCT(VersionAdded, (), (key, version))

/// A replica discarded `loser` in favor of `by`. Either may have arrived first.
struct VersionReplaced {
  std::string key;
  WriteId by;
  WriteId loser;
};
BOOST_DESCRIBE_STRUCT(VersionReplaced, (), (key, by, loser))

/// A replica is about to acknowledge that it durably stores these versions or their successors.
struct VersionsStored {
  std::string key;
  std::vector<WriteId> ids;
};
BOOST_DESCRIBE_STRUCT(VersionsStored, (), (key, ids))

/// A replica is about to reply to a Fetch.
struct FetchServed {
  std::string key;
};
BOOST_DESCRIBE_STRUCT(FetchServed, (), (key))

/// A replica purged the tombstones of a key.
struct TombstonesPurged {
  std::string key;
};
BOOST_DESCRIBE_STRUCT(TombstonesPurged, (), (key))

/// A replica completed an anti-entropy exchange with `other`.
struct AntiEntropyCompleted {
  sim::NodeId other;
  std::uint64_t ranges_differed = 0;
  std::uint64_t keys_sent = 0;
  std::uint64_t keys_stored = 0;  ///< keys stored locally, as a baseline for `keys_sent`
};
BOOST_DESCRIBE_STRUCT(AntiEntropyCompleted, (), (other, ranges_differed, keys_sent, keys_stored))

}  // namespace ordeal::protocols::lww_quorum
