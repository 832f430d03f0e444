#pragma once
// Checks the correctness of snapshots by comparing them with the true execution, which the oracle
// tracks.

#include <map>
#include <set>
#include <string>

#include "protocols/algorithms/chandy_lamport/oracle.hpp"
#include "protocols/api/protocol_spec.hpp"
#include "protocols/api/world_properties.hpp"

namespace ordeal::protocols::chandy_lamport {

class SnapshotProperties final : public WorldProperties {
 public:
  SnapshotProperties(const Cluster& cluster, const Options& options);
  void before_healing() override { healed_at_ = world_.now(); }
  void check_liveness() override;

 private:
  void watch_application();
  void watch_snapshots();
  void check_application(ProcessId process, const sim::Payload& state);
  void on_recorded(const Recorded& event, sim::Node& node);
  void on_finished(const Finished& event, sim::Node& node);
  void on_assembled(const Assembled& event, sim::Node& node);

  const Options options_;
  Oracle oracle_;
  const std::int64_t amount_;  ///< the conserved quantity in the initial state
  const std::size_t received_was_sent_;
  const std::size_t recorded_once_;
  const std::size_t state_is_exact_;
  const std::size_t cut_is_consistent_;
  const std::size_t cut_checks_agree_;
  const std::size_t channels_are_exact_;
  const std::size_t start_reaches_snapshot_;
  const std::size_t snapshot_reaches_end_;
  const std::size_t amount_is_conserved_;
  const std::size_t application_is_safe_;
  const std::size_t detection_is_sound_;
  const std::size_t detection_is_complete_;
  const std::size_t snapshots_complete_;
  const std::size_t no_starvation_;
  const std::size_t channels_held_messages_;
  const std::size_t snapshots_overlapped_;
  const std::size_t cut_not_instantaneous_;
  const std::size_t stable_was_detected_;

  sim::Time healed_at_{};
  bool has_begun_any_ = false;
  std::set<ProcessId> served_;
  std::map<SnapshotId, sim::Time> begun_;  // start times of unassembled snapshots
};

}  // namespace ordeal::protocols::chandy_lamport
