#pragma once
// Checks the guarantees of Kafka's replication during a run.
//
// - `acknowledged-is-kept` (always): a new leader has the last acknowledged record.
// - `committed-stays` (always): no record below the high watermark is ever replaced.
// - `acknowledged-by-enough` (always): a record is acknowledged only with at least
//   min.insync.replicas in sync.
// - `one-leader-an-epoch` (always): at most one broker incarnation leads a partition in each leader
//   epoch.
// - `everybody-in-sync` (eventually): all replicas are in sync at some point after the faults end.
// - `leader-changed`, `in-sync-shrank`, `in-sync-grew`, `eligible-elected`, `log-truncated`,
//   `retry-recognised` (sometimes): record whether a run reached these situations.

#include <cstdint>
#include <map>
#include <utility>
#include <vector>

#include "protocols/api/watching.hpp"
#include "protocols/partitioned_log/broker.hpp"
#include "protocols/partitioned_log/facts.hpp"

namespace ordeal::protocols::partitioned_log {

class LogProperties final : public WatchingProperties {
 public:
  LogProperties(sim::World& world, const Options& options);

  void before_healing() override;
  void finish() override;

 private:
  /// The observed state of a partition. Records are represented by their hashes.
  struct Partition {
    std::vector<std::uint64_t> committed;  ///< indexed by offset
    Offset acknowledged_end = 0;           ///< offset just past the last acknowledged record
    std::uint64_t acknowledged = 0;        ///< hash of that record
    Epoch acknowledged_in = 0;             ///< latest leader epoch with an acknowledgment
    std::size_t in_sync = 0;
    bool was_healthy = true;  ///< all replicas were in sync at some point after the faults
  };

  void on_recorded(const Recorded& fact);
  void on_led(const Led& fact, const sim::Node& node);
  void on_committed(const Committed& fact, const sim::Node& node);
  void on_acknowledged(const Acknowledged& fact, const sim::Node& node);

  static constexpr sim::Duration kCatchUp = std::chrono::seconds(2);

  const Options options_;
  std::size_t acknowledged_is_kept_;
  std::size_t committed_stays_;
  std::size_t acknowledged_by_enough_;
  std::size_t one_leader_an_epoch_;
  std::size_t all_in_sync_;
  std::size_t leader_changed_;
  std::size_t in_sync_shrank_;
  std::size_t in_sync_grew_;
  std::size_t eligible_elected_;
  std::size_t log_truncated_;
  std::size_t retry_recognised_;

  std::vector<Partition> partitions_;
  std::map<std::pair<std::uint64_t, Epoch>, sim::NodeId> leaders_;  // by (partition, leader epoch)
  sim::Time healed_at_{};
};

}  // namespace ordeal::protocols::partitioned_log
