#pragma once
// Describes the effects of faults on network links. A rule can cut or throttle links, or drop,
// delay, duplicate, reorder or corrupt their messages.

#include <array>
#include <cstdint>
#include <string>
#include <vector>

#include "sim/core/distribution.hpp"
#include "sim/core/node_id.hpp"

namespace ordeal::sim {

/// A set of directed links. Each node is assigned to a side, and a link is in the set if
/// affected[sender's side][receiver's side] is true. Unassigned nodes are on side 0, which is
/// unaffected by default.
struct LinkSet {
  static constexpr std::size_t kSidesMax = 8;

  std::vector<std::uint8_t> side;  ///< Indexed by node id; nodes past the end are on side 0.
  std::array<std::array<bool, kSidesMax>, kSidesMax> affected{};

  bool contains(NodeId from, NodeId to) const { return affected[side_of(from)][side_of(to)]; }
  std::uint8_t side_of(NodeId node) const {
    return node.value < side.size() ? side[node.value] : std::uint8_t{0};
  }
  /// Assigns `node` to a side.
  /// REQUIRES: on_side < kSidesMax.
  void put(NodeId node, std::uint8_t on_side);

  /// Returns all links between different groups, in both directions.
  /// REQUIRES: groups.size() < kSidesMax.
  static LinkSet between(const std::vector<std::vector<NodeId>>& groups);
  /// Returns the links from the nodes in `from` to the nodes in `to`, in that direction only.
  static LinkSet one_way(const std::vector<NodeId>& from, const std::vector<NodeId>& to);
  /// Returns all links to or from any of `nodes`, including the links between them.
  static LinkSet touching(const std::vector<NodeId>& nodes);
  /// Returns the set of all links.
  static LinkSet all();
};

/// Parameters for flipping one bit in a fraction of messages. See sim/core/wire.hpp for which bits
/// can flip.
struct Corruption {
  Probability share;
  bool has_checksum = true;  ///< If true, the receiver detects and drops the message.
  std::string field;         ///< Only integer fields with this name are corrupted; empty means any.
};

/// A persistent effect on a set of links. If several rules apply to one link, a cut takes
/// precedence, and losses and delays accumulate.
struct LinkRule {
  std::string
      /// A component of decision names, as in `net/n1>n3/Vote/4/<name>/lost`. Must not contain '/'.
      name;
  LinkSet links;
  bool cut = false;
  Probability loss;
  Probability duplicate;
  Probability reorder;  ///< The fraction of messages delayed by `reorder_by`.
  Distribution reorder_by = Distribution::constant({});
  Distribution extra_delay = Distribution::constant({});
  Corruption corruption;
  /// Bandwidth per sender, shared across these links; 0 means unlimited.
  std::uint64_t bytes_per_second = 0;
};

}  // namespace ordeal::sim
