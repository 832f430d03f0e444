#pragma once
// Defines the messages exchanged by gossip nodes and clients. Any message may be delayed,
// duplicated or lost.

#include <compare>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "protocols/algorithms/gossip/value.hpp"

namespace ordeal::protocols::gossip {

// Client requests

/// Acknowledges that the update is durable on the responding node.
struct Updated {};
BOOST_DESCRIBE_STRUCT(Updated, (), ())

enum class Action : std::uint8_t {
  add,     ///< add a number to a counter, or an element to a set or sequence
  remove,  ///< remove the occurrences of an element that the node has observed
  write,   ///< replace the key's observed contents with one value
  clear,   ///< remove the key's observed contents
};
BOOST_DESCRIBE_ENUM(Action, add, remove, write, clear)

/// A client's update to one key. Each process numbers its requests from 1, and a retry reuses the
/// same `serial`.
struct Update {
  using Reply = Updated;
  std::uint64_t process = 0;
  std::uint64_t serial = 0;
  Action action = Action::add;
  std::string key;
  std::int64_t value = 0;
  std::optional<std::uint64_t> position = {};  ///< sequence index from 0; default: append
};
BOOST_DESCRIBE_STRUCT(Update, (), (process, serial, action, key, value, position))

/// The response to `Read`: the client-visible value of a key at one replica.
struct Shown {
  std::optional<std::int64_t> value;  ///< for a counter or a register
  std::vector<std::int64_t> members;  ///< for a set or a sequence
};
BOOST_DESCRIBE_STRUCT(Shown, (), (value, members))

struct Read {
  using Reply = Shown;
  std::string key;
};
BOOST_DESCRIBE_STRUCT(Read, (), (key))

// Replication

/// A delta: the minimal CRDT state that contains one update to `key`. It is merged like a full
/// state.
struct Delta {
  Dot dot;
  std::string key;
  Value value;
};
BOOST_DESCRIBE_STRUCT(Delta, (), (dot, key, value))

/// A write-ahead log record: an update that originated at this node, and the client request that
/// caused it.
struct Record {
  std::uint64_t process = 0;
  std::uint64_t serial = 0;
  Delta delta;
};
BOOST_DESCRIBE_STRUCT(Record, (), (process, serial, delta))

/// The response to a `Rumour`.
struct Heard {
  std::vector<Dot> known;  ///< updates that the receiver already had
};
BOOST_DESCRIBE_STRUCT(Heard, (), (known))

/// Pushes the sender's hot rumors, that is, the updates it is still spreading.
struct Rumour {
  using Reply = Heard;
  std::vector<Delta> deltas;
};
BOOST_DESCRIBE_STRUCT(Rumour, (), (deltas))

/// A replica's full state, for anti-entropy. If `is_same`, the hashes matched and `store` is empty.
struct Contents {
  bool is_same = false;
  Store store;
};
BOOST_DESCRIBE_STRUCT(Contents, (), (is_same, store))

/// Starts an anti-entropy exchange.
struct Compare {
  using Reply = Contents;
  std::uint64_t hash = 0;  ///< hash of the sender's entire store
};
BOOST_DESCRIBE_STRUCT(Compare, (), (hash))

// Membership

enum class MemberState : std::uint8_t { alive, suspect, dead };
BOOST_DESCRIBE_ENUM(MemberState, alive, suspect, dead)

/// A member's status as seen by one node. It merges like a CRDT: the higher incarnation number
/// wins, and within an incarnation dead overrides suspect, which overrides alive.
struct MemberStatus {
  std::uint64_t incarnation = 0;  ///< incremented only by the member itself
  MemberState state = MemberState::alive;
  auto operator<=>(const MemberStatus&) const = default;
};
BOOST_DESCRIBE_STRUCT(MemberStatus, (), (incarnation, state))

/// Membership updates piggybacked on pings and acks.
using MembershipUpdates = std::vector<std::pair<sim::NodeId, MemberStatus>>;

struct Ack {
  MembershipUpdates updates;
};
BOOST_DESCRIBE_STRUCT(Ack, (), (updates))

/// SWIM's direct probe.
struct Ping {
  using Reply = Ack;
  MembershipUpdates updates;
};
BOOST_DESCRIBE_STRUCT(Ping, (), (updates))

/// SWIM's ping-req: asks the receiver to probe `target`, which has not responded to the sender. The
/// receiver responds only if the probe succeeds.
struct AskPing {
  using Reply = Ack;
  sim::NodeId target;
};
BOOST_DESCRIBE_STRUCT(AskPing, (), (target))

/// A one-way liveness signal, used by the timeout and phi accrual detectors.
struct Heartbeat {};
BOOST_DESCRIBE_STRUCT(Heartbeat, (), ())

}  // namespace ordeal::protocols::gossip
