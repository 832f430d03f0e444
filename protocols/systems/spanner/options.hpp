#pragma once
// Defines Spanner's configuration and the rules that its broken variants disable.

#include <string>
#include <vector>

#include "protocols/lib/key_owner.hpp"
#include "sim/core/node_id.hpp"
#include "sim/core/time.hpp"

namespace ordeal::protocols::spanner {

/// The correct protocol has every rule enabled. Each broken variant disables one.
struct Rules {
  /// Commit wait: a commit is neither acknowledged nor visible until its timestamp is in the past.
  bool commit_wait = true;
  /// A snapshot read waits for prepared writes that may still commit at or below its timestamp.
  bool reader_waits_for_prepared = true;
  /// A commit timestamp exceeds every timestamp already read at this shard.
  bool commit_above_max_read_ts = true;
  bool max_read_ts_is_durable = true;  ///< The previous rule also holds across a restart.
  /// A transaction commits only if every version that it read is still the latest.
  bool reads_are_validated = true;
};

struct Options {
  std::vector<sim::NodeId> nodes;
  /// TrueTime's epsilon: the assumed bound on the error of every wall clock. Zero selects hybrid
  /// logical clocks, which assume no bound and skip commit wait.
  sim::Duration uncertainty = std::chrono::milliseconds(7);
  /// A node is considered down after this long without a response. Must exceed a round trip plus a
  /// disk sync.
  sim::Duration rpc_timeout = std::chrono::milliseconds(50);
  /// A prepared participant asks the coordinator for the outcome after this long without a
  /// decision.
  sim::Duration inquiry_interval = std::chrono::milliseconds(100);
  Rules rules;

  /// Returns the shard that stores `key`.
  sim::NodeId owner_of(const std::string& key) const { return owner_of_key(nodes, key); }
};

}  // namespace ordeal::protocols::spanner
