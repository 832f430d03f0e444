#pragma once
// Defines the settings of an EPaxos cluster, its quorums, and the safety rules that variants omit.

#include <algorithm>
#include <chrono>
#include <vector>

#include "sim/core/distribution.hpp"
#include "sim/core/node_id.hpp"
#include "sim/core/time.hpp"

namespace ordeal::protocols::epaxos {

/// The safety rules. Each variant in spec.cpp turns one of them off and describes the consequence.
struct Rules {
  bool remembers_accepted_ballot = true;
  bool promise_is_kept = true;
  bool vote_is_synced = true;
  bool fast_quorum_is_large = true;
  bool fast_path_is_recorded = true;
  bool recovery_keeps_fast_path = true;
  bool slow_path_takes_union = true;
  bool executes_dependencies_first = true;
  bool retry_applies_once = true;
};

struct Options {
  std::vector<sim::NodeId> replicas;
  sim::Duration round_timeout = std::chrono::milliseconds(100);
  sim::Distribution recovery_timeout =
      sim::Distribution::uniform(std::chrono::milliseconds(150), std::chrono::milliseconds(300));
  Rules rules;

  std::size_t majority() const { return replicas.size() / 2 + 1; }
  /// Returns the size of a fast quorum, which includes the command leader.
  std::size_t fast_quorum() const {
    return rules.fast_quorum_is_large ? std::max(majority(), replicas.size() - 1) : majority();
  }
  /// Returns the time allowed for a request: one round to the replica, two to commit, and one for
  /// the dependencies.
  sim::Duration response_timeout() const { return 4 * round_timeout; }
  /// Returns the position of `replica` in `replicas`, which is also its index in a Frontier.
  std::size_t row_of(sim::NodeId replica) const {
    return static_cast<std::size_t>(std::ranges::find(replicas, replica) - replicas.begin());
  }
};

}  // namespace ordeal::protocols::epaxos
