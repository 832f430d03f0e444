#pragma once
// Defines the trace events that nodes and clients emit. Properties and reports consume them.

#include <string>
#include <vector>

#include "protocols/lww_quorum/version.hpp"
#include "sim/core/node_id.hpp"

namespace ordeal::protocols::lww_quorum {

// Clients

/// A client is about to write. `follows` lists the writes of the key that it has seen, without
/// their transitive predecessors.
struct Asked {
  std::string key;
  WriteId id;
  std::vector<WriteId> follows;
};
BOOST_DESCRIBE_STRUCT(Asked, (), (key, id, follows))

// Coordinators

/// A coordinator created a version for a write and assigned its timestamp or dot.
struct Numbered {
  std::string key;
  Version version;
};
BOOST_DESCRIBE_STRUCT(Numbered, (), (key, version))

/// A coordinator is about to report to the client that W replicas store the write.
struct Acknowledged {
  std::string key;
  WriteId id;
};
BOOST_DESCRIBE_STRUCT(Acknowledged, (), (key, id))

/// Fewer than W replicas acknowledged a write.
struct ReachedTooFew {
  std::string key;
  WriteId id;
};
BOOST_DESCRIBE_STRUCT(ReachedTooFew, (), (key, id))

/// A coordinator ignored a duplicate write request.
struct RefusedDouble {
  WriteId id;
};
BOOST_DESCRIBE_STRUCT(RefusedDouble, (), (id))

struct ReadBegan {
  std::string key;
  std::uint64_t number = 0;  ///< the coordinator's read counter, per incarnation
};
BOOST_DESCRIBE_STRUCT(ReadBegan, (), (key, number))

/// A read reached its quorum with replies from `replicas`.
struct ReadGathered {
  std::string key;
  std::uint64_t number = 0;
  std::vector<sim::NodeId> replicas;
};
BOOST_DESCRIBE_STRUCT(ReadGathered, (), (key, number, replicas))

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

// Replicas

/// A replica added a version to the key's siblings.
struct Gained {
  std::string key;
  Version version;
};
BOOST_DESCRIBE_STRUCT(Gained, (), (key, version))

/// A replica discarded `loser` in favor of `by`. Either may have arrived first.
struct Replaced {
  std::string key;
  WriteId by;
  WriteId loser;
};
BOOST_DESCRIBE_STRUCT(Replaced, (), (key, by, loser))

/// A replica is about to acknowledge that it durably stores these versions or their successors.
struct Holds {
  std::string key;
  std::vector<WriteId> ids;
};
BOOST_DESCRIBE_STRUCT(Holds, (), (key, ids))

/// A replica is about to reply to a Fetch.
struct Answered {
  std::string key;
};
BOOST_DESCRIBE_STRUCT(Answered, (), (key))

/// A replica purged the tombstones of a key.
struct Forgot {
  std::string key;
};
BOOST_DESCRIBE_STRUCT(Forgot, (), (key))

/// A replica completed an anti-entropy exchange with `other`.
struct Compared {
  sim::NodeId other;
  std::uint64_t ranges_differed = 0;
  std::uint64_t keys_sent = 0;
  std::uint64_t keys_held = 0;  ///< keys stored locally, as a baseline for `keys_sent`
};
BOOST_DESCRIBE_STRUCT(Compared, (), (other, ranges_differed, keys_sent, keys_held))

}  // namespace ordeal::protocols::lww_quorum
