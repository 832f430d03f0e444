#pragma once
// Defines Calvin's configuration and the rules that its broken variants disable.

#include <string>
#include <vector>

#include "protocols/lib/key_owner.hpp"
#include "sim/core/node_id.hpp"
#include "sim/core/time.hpp"

namespace ordeal::protocols::calvin {

/// The correct protocol has every rule enabled. Each broken variant disables one.
struct Rules {
  bool log_is_synced = true;            ///< an entry is durable before other nodes see it
  bool deduplicate_submissions = true;  ///< duplicate submissions are sequenced only once
  bool lock_in_log_order = true;        ///< locks are granted in log order
  bool abort_everywhere = true;         ///< if one participant aborts, all abort
  bool monotonic_snapshots = true;      ///< a client's snapshot position never decreases
};

struct Options {
  sim::NodeId sequencer;
  std::vector<sim::NodeId> schedulers;
  bool reads_bypass_log = false;  ///< read-only transactions bypass the log
  /// A request is retried after this long without a response. Must exceed a round trip plus a disk
  /// sync.
  sim::Duration rpc_timeout = std::chrono::milliseconds(50);
  Rules rules;

  /// Returns the scheduler whose partition contains `key`.
  sim::NodeId owner_of(const std::string& key) const { return owner_of_key(schedulers, key); }
};

}  // namespace ordeal::protocols::calvin
