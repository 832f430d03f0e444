#pragma once
// Defines the identifier of a simulated node.

#include <compare>
#include <cstdint>

namespace ordeal::sim {

/// Identifies a simulated node by its index in the World, assigned in the order nodes are added.
/// Ids are stable for the whole run. User-facing output shows the node's name instead.
struct NodeId {
  std::uint32_t value = 0;
  auto operator<=>(const NodeId&) const = default;
};

/// Means "no node", e.g. for events that belong to the simulator itself.
inline constexpr NodeId kNoNode{0xffffffffU};

}  // namespace ordeal::sim
