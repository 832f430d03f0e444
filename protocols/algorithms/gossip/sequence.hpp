#pragma once
// Implements a list CRDT, the replicated growable array or RGA (H.-G. Roh et al., "Replicated
// abstract data types", 2011). Each element is anchored to its left neighbor at the time of
// insertion. Among elements with the same anchor, the newest comes first. A removed element remains
// as a tombstone, so it can still serve as an anchor:
//
//   all nodes have [1, 2, 3]; n1 removes 2 while n2 inserts 9 after 2; all get [1, 9, 3]

#include <cstdint>
#include <optional>
#include <vector>

#include "protocols/algorithms/gossip/value.hpp"

namespace ordeal::protocols::gossip {

/// Returns the dots of the visible elements in list order. An element whose anchor has not arrived
/// yet is omitted.
std::vector<Dot> in_order(const Value& sequence);

/// Returns the anchor for a new element at the 0-based `position`. Anchors it at the end of the
/// list if `position` is absent or out of range.
Anchor anchor_at(const Value& sequence, std::optional<std::uint64_t> position, const Rules& rules);

}  // namespace ordeal::protocols::gossip
