#pragma once
// Defines the gossip protocols' configuration and the rules that their broken variants disable.

#include <cstdint>
#include <vector>

#include "sim/core/described.hpp"
#include "sim/core/node_id.hpp"
#include "sim/core/time.hpp"

namespace ordeal::protocols::gossip {

/// The correct protocols have every rule enabled. Each broken variant disables one.
struct Rules {
  // CRDTs and replication
  bool merge_counters_by_max = true;       ///< counters merge by per-node maximum
  bool remove_observed_tags_only = true;   ///< a remove affects only the tags it observed
  bool keep_tombstones = true;             ///< a removed element leaves a tombstone
  bool timestamp_exceeds_replaced = true;  ///< a write's timestamp exceeds the one it replaces
  bool update_is_synced = true;            ///< an update is durable before it is exposed
  bool deduplicate_requests = true;        ///< duplicate client requests are ignored
  bool newest_insert_first = true;         ///< inserts after the same element go newest first
  // Membership
  bool refute_suspicion = true;        ///< a suspected node refutes the suspicion
  bool later_incarnation_wins = true;  ///< a higher incarnation number overrides dead status
  bool probe_dead_members = true;      ///< dead members are still pinged, so they can refute
  bool suspicion_times_out = true;     ///< an unrefuted suspect is declared dead after a timeout
  /// phi accrual does not sample outages as heartbeat intervals.
  bool exclude_outages_from_window = true;
};

/// The CRDT stored under every key: PN-Counter, OR-Set, LWW-Register or RGA.
enum class DataType : std::uint8_t { counter, set, register_, sequence };

/// The failure detector: SWIM probing, or heartbeats with either a fixed timeout or phi accrual.
enum class Detector : std::uint8_t { swim, timeout, phi };
BOOST_DESCRIBE_ENUM(Detector, swim, timeout, phi)

struct Options {
  std::vector<sim::NodeId> nodes;
  DataType type = DataType::counter;
  /// The interval between rumor-mongering rounds. Zero disables rumor mongering.
  sim::Duration rumor_interval = std::chrono::milliseconds(50);
  /// A node stops spreading an update once this many recipients have reported already having it.
  std::uint64_t rumor_stop_count = 2;
  /// The interval between anti-entropy rounds. Zero disables anti-entropy.
  sim::Duration anti_entropy = std::chrono::milliseconds(200);
  Detector detector = Detector::swim;
  /// The suspicion level at which the phi accrual detector declares a node dead.
  std::uint64_t phi = 8;
  /// The protocol period: the interval between SWIM pings, or between heartbeats.
  sim::Duration period = std::chrono::milliseconds(100);
  /// The timeout of a ping or other request between nodes. Must exceed a round trip plus a disk
  /// sync.
  sim::Duration rpc_timeout = std::chrono::milliseconds(25);
  /// The number of members asked for an indirect probe. Zero disables indirect probes.
  std::uint64_t indirect_probes = 2;
  /// For SWIM, the time a suspect has to refute. For `Detector::timeout`, the heartbeat timeout.
  sim::Duration suspicion = std::chrono::milliseconds(500);
  Rules rules;

  /// Returns the longest gap between heartbeats that is not treated as an outage.
  sim::Duration interval_max() const { return 5 * period; }
  /// Returns the time within which every live node must detect a crash. For SWIM, this is one full
  /// round of pings plus the suspicion timeout. The bound is doubled because clocks may run slow.
  sim::Duration detection_bound() const {
    if (detector == Detector::phi)
      return 2 * (3 * static_cast<std::int64_t>(phi) * interval_max() + period);
    const auto turns = static_cast<std::int64_t>(nodes.size());
    return 2 * (turns * (period + 4 * rpc_timeout) + suspicion);
  }
};

}  // namespace ordeal::protocols::gossip
