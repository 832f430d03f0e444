#pragma once
// Defines the conditions under which a protocol must serve requests.

#include <cstddef>
#include <functional>
#include <string>
#include <vector>

#include "protocols/api/setting_spec.hpp"

namespace ordeal::protocols {

/// Returns the size of a majority; a value for `min_healthy_nodes`.
inline std::size_t majority_of(const Settings&, std::size_t nodes) { return nodes / 2 + 1; }

/// The extra liveness condition of a leader-based protocol. Timeouts replace a leader that has
/// failed completely. A node with a gray failure (slow or lossy links, a slow processor, a stalled
/// disk) may keep the leadership, or keep disrupting elections, without serving any request. No
/// service is guaranteed while such a node has one of `roles`.
struct LeaderCondition {
  /// The roles of a node that is the leader or is trying to become it. If empty, there is no extra
  /// condition.
  std::vector<std::string> roles;
  /// If false, partial connectivity (`one_way`, `ring`) counts as a gray failure.
  bool tolerates_partial_cuts = false;
  /// If false, a node that returns from any fault may disrupt an election, so a node that keeps
  /// failing and returning can prevent all of them. The time allowed for service then starts anew.
  bool tolerates_flapping = true;
};

/// The faults during which a protocol stays available.
struct Availability {
  /// Returns the number of healthy nodes that the protocol needs to stay available. The cluster
  /// must serve requests as long as any set of that many nodes is up and connected to each other
  /// and to the clients, regardless of faults on the other nodes. If null, all nodes are needed.
  std::function<std::size_t(const Settings&, std::size_t nodes)> min_healthy_nodes;
  /// Returns the condition that the leader must meet, in addition to `min_healthy_nodes`, for the
  /// protocol to be available with these settings. If null, there is no such condition.
  std::function<LeaderCondition(const Settings&)> leader_condition;
};

}  // namespace ordeal::protocols
