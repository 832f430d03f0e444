#pragma once
// Defines the settings available to scenarios. The default timeouts are much shorter than Kafka's,
// mostly a twentieth or less, because simulated runs are short.

#include <chrono>
#include <cstdint>
#include <vector>

#include "protocols/consensus/group.hpp"
#include "protocols/systems/kafka/rules.hpp"
#include "sim/core/node_id.hpp"
#include "sim/core/time.hpp"

namespace ordeal::protocols::kafka {

/// Kafka's `acks` setting: a record is acknowledged once all in-sync replicas have it, once the
/// leader has it, or never.
enum class Acks : std::uint8_t { all, leader, none };

struct Options {
  std::vector<sim::NodeId> brokers;
  consensus::Group controllers = {"kraft", {}};
  std::uint64_t partitions = 3;
  std::uint64_t replicas = 3;    ///< replication factor
  std::uint64_t min_insync = 1;  ///< min.insync.replicas
  Acks acks = Acks::all;
  bool is_flushed = false;  ///< brokers sync records before acknowledging them
  sim::Duration heartbeat = std::chrono::milliseconds(50);
  /// The controller fences a broker after this long without a heartbeat.
  sim::Duration session = std::chrono::milliseconds(400);
  /// A follower that lags for longer than this is removed from the in-sync replicas.
  sim::Duration lag_max = std::chrono::milliseconds(500);
  /// The longest time that a leader holds a follower's fetch request while waiting for new records.
  sim::Duration fetch_wait = std::chrono::milliseconds(100);
  sim::Duration request_timeout = std::chrono::milliseconds(200);  ///< retry interval
  Rules rules;

  std::uint64_t all_partitions() const { return partitions; }
};

/// Returns the brokers that replicate `partition`. The first is its initial leader.
std::vector<sim::NodeId> replicas_of(const Options& options, std::uint64_t partition);

}  // namespace ordeal::protocols::kafka
