#pragma once
// Defines the configuration of an etcd cluster and its safety rules.

#include <chrono>
#include <cstdint>

#include "protocols/algorithms/consensus/group.hpp"

namespace ordeal::protocols::etcd {

/// Each broken variant turns off one rule; spec.cpp describes the consequences.
struct Rules {
  bool read_waits_for_apply = true;
  bool compacted_read_fails = true;
  bool compacted_watch_fails = true;
  bool compaction_keeps_deletion = true;
  bool future_watch_waits = true;
  bool progress_follows_events = true;
  bool expiry_is_fenced = true;
  bool keep_alive_needs_quorum = true;
  bool lock_rechecks_key = true;
  bool writes_are_fenced = true;
};

struct Options {
  /// How long a member waits for a leader, and for the response to a request that it has forwarded.
  /// With etcd's default election timeout of 1 s, this is 7 s.
  sim::Duration request_timeout = std::chrono::seconds(2);
  std::uint64_t retention = 1000;        ///< Revisions that automatic compaction keeps.
  std::uint64_t watch_batch_max = 1000;  ///< Revisions with events in one WatchResponse.
  Rules rules = {};
};

/// One etcd cluster. Its members and clients run in the group's component.
struct Config {
  consensus::Group group;
  Options options = {};

  /// Returns how long a member holds a Watch for which it has no events.
  sim::Duration watch_hold() const { return 2 * group.options.rpc_timeout; }
};

}  // namespace ordeal::protocols::etcd
