#pragma once
// Defines state-based CRDTs: PN-Counter, OR-Set and LWW-Register. Sources: M. Shapiro, N. Preguica,
// C. Baquero, M. Zawirski, "Conflict-free Replicated Data Types", 2011, and their "Comprehensive
// study", sections 3.1 to 3.3.
//
// Each node updates its own replica without coordination. The states form a join-semilattice: an
// update only moves a state upward, and a merge computes the least upper bound. Merging is
// therefore commutative, associative and idempotent, and replicas that have received the same
// updates have the same state (strong eventual consistency).

#include <compare>
#include <cstdint>
#include <map>
#include <optional>
#include <vector>

#include "protocols/algorithms/gossip/options.hpp"
#include "sim/core/described.hpp"

namespace ordeal::protocols::gossip {

/// The unique id of an update: the `count`-th update made by `node`.
struct Dot {
  sim::NodeId node;
  std::uint64_t count = 0;
  auto operator<=>(const Dot&) const = default;
};
BOOST_DESCRIBE_STRUCT(Dot, (), (node, count))

/// One node's entry in a PN-Counter: the totals of its increments and decrements. Both only grow,
/// and no other node changes them.
struct CounterEntry {
  std::uint64_t up = 0;
  std::uint64_t down = 0;
  bool operator==(const CounterEntry&) const = default;
};
BOOST_DESCRIBE_STRUCT(CounterEntry, (), (up, down))

/// An OR-Set element, tagged with the dot of the update that added it. Removal turns it into a
/// permanent tombstone. Adding the same value again creates a new element with a new tag.
struct Element {
  std::int64_t value = 0;
  bool is_removed = false;
};
BOOST_DESCRIBE_STRUCT(Element, (), (value, is_removed))

/// The immutable insertion point of an RGA element.
struct Anchor {
  Dot predecessor;        ///< left neighbor; count 0 means the head of the list
  std::int64_t rank = 0;  ///< Lamport timestamp: exceeds every rank its node had seen
};
BOOST_DESCRIBE_STRUCT(Anchor, (), (predecessor, rank))

/// The state of an LWW-Register: the latest write, or a deletion if `value` is empty.
struct RegisterState {
  std::int64_t timestamp = 0;  ///< writer's wall clock in nanoseconds; 0 if never written
  sim::NodeId writer;          ///< breaks timestamp ties
  std::optional<std::int64_t> value;
  auto operator<=>(const RegisterState&) const = default;
};
BOOST_DESCRIBE_STRUCT(RegisterState, (), (timestamp, writer, value))

/// The CRDT state of one key. `Options::type` determines which fields are used. A sequence is an
/// OR-Set plus `anchors`.
struct Value {
  std::map<sim::NodeId, CounterEntry> counters;
  std::map<Dot, Element> elements;
  RegisterState register_state;
  std::map<Dot, Anchor> anchors = {};

  /// Returns the value of the counter.
  std::int64_t sum() const;
  /// Returns the distinct elements of the set in ascending order.
  std::vector<std::int64_t> members() const;
};
BOOST_DESCRIBE_STRUCT(Value, (), (counters, elements, register_state, anchors))

using Store = std::map<std::string, Value>;

/// Sets `mine` to the least upper bound of both states. Returns true if `mine` changed.
bool merge(Value& mine, const Value& theirs, const Rules& rules = {});
bool merge(Store& mine, const Store& theirs, const Rules& rules = {});

}  // namespace ordeal::protocols::gossip
