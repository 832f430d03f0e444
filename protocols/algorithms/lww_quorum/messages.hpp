#pragma once
// Defines the messages between clients and nodes, and between nodes (DeCandia et al. 2007, section
// 4).

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "protocols/algorithms/lww_quorum/version.hpp"

namespace ordeal::protocols::lww_quorum {

// Client requests

enum class Status : std::uint8_t {
  ok,
  no_quorum,  ///< the quorum was not reached; a write may still take effect
};
BOOST_DESCRIBE_ENUM(Status, ok, no_quorum)

struct PutReply {
  Status status = Status::ok;
  std::uint64_t replicas = 0;  ///< replicas and fallbacks known to store the write
  Siblings siblings;           ///< the coordinator's siblings, for the writer's context
};
BOOST_DESCRIBE_STRUCT(PutReply, (), (status, replicas, siblings))

struct Put {
  using Reply = PutReply;
  WriteId id;
  std::string key;
  std::vector<std::int64_t> elements;
  bool deleted = false;
  VersionVector context;             ///< the versions that the client has read or written
  std::uint64_t seen_timestamp = 0;  ///< the greatest timestamp that the client has seen
  std::uint64_t write_quorum = 1;    ///< W: acknowledgments required
};
BOOST_DESCRIBE_STRUCT(Put, (), (id, key, elements, deleted, context, seen_timestamp, write_quorum))

struct GetReply {
  Status status = Status::ok;
  Siblings siblings;
};
BOOST_DESCRIBE_STRUCT(GetReply, (), (status, siblings))

struct Get {
  using Reply = GetReply;
  std::string key;
  std::uint64_t read_quorum = 1;  ///< R: replies required
};
BOOST_DESCRIBE_STRUCT(Get, (), (key, read_quorum))

// Requests between nodes

struct Fetched {
  Siblings siblings;
};
BOOST_DESCRIBE_STRUCT(Fetched, (), (siblings))

/// Asks a replica for its siblings of `key`, or a fallback for those in its hints.
struct Fetch {
  using Reply = Fetched;
  std::string key;
};
BOOST_DESCRIBE_STRUCT(Fetch, (), (key))

/// The response to `Keep`: the versions are durable.
struct Kept {
  bool changed = false;
};
BOOST_DESCRIBE_STRUCT(Kept, (), (changed))

/// The reason for a Keep request.
enum class Cause : std::uint8_t { write, read_repair, handoff, tombstone_gc };
BOOST_DESCRIBE_ENUM(Cause, write, read_repair, handoff, tombstone_gc)

/// Asks a replica to merge `siblings` into its own and make the result durable.
struct Keep {
  using Reply = Kept;
  std::string key;
  Siblings siblings;
  Cause cause = Cause::write;
};
BOOST_DESCRIBE_STRUCT(Keep, (), (key, siblings, cause))

/// The response to `KeepHint`: the hint is durable.
struct HintKept {};
BOOST_DESCRIBE_STRUCT(HintKept, (), ())

/// Asks a fallback to store `siblings` until it can hand them off to `replica`.
struct KeepHint {
  using Reply = HintKept;
  sim::NodeId replica;
  std::string key;
  Siblings siblings;
};
BOOST_DESCRIBE_STRUCT(KeepHint, (), (replica, key, siblings))

/// Instructs a replica to purge `tombstones`, which every replica now stores. There is no reply.
struct Forget {
  std::string key;
  Siblings tombstones;
};
BOOST_DESCRIBE_STRUCT(Forget, (), (key, tombstones))

struct Hashes {
  std::vector<std::uint64_t> hashes;  ///< one per entry of `indices`, in order
};
BOOST_DESCRIBE_STRUCT(Hashes, (), (hashes))

/// Asks for the hashes of the given nodes in the Merkle tree over the keys that both replicas
/// store.
struct AskHashes {
  using Reply = Hashes;
  std::uint64_t depth = 0;
  std::vector<std::uint64_t> indices;
};
BOOST_DESCRIBE_STRUCT(AskHashes, (), (depth, indices))

using Contents = std::vector<std::pair<std::string, Siblings>>;

struct RangesSynced {
  Contents contents;
};
BOOST_DESCRIBE_STRUCT(RangesSynced, (), (contents))

/// Sends the sender's contents of the differing `ranges` and asks for the receiver's.
struct SyncRanges {
  using Reply = RangesSynced;
  std::vector<std::uint64_t> ranges;
  Contents contents;
};
BOOST_DESCRIBE_STRUCT(SyncRanges, (), (ranges, contents))

}  // namespace ordeal::protocols::lww_quorum
