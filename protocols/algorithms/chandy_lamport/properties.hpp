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
  SnapshotProperties(sim::World& world, const Options& options);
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
  const std::size_t received_was_sent_ = declare("received-was-sent", PropertyKind::always);
  const std::size_t recorded_once_ = declare("recorded-once", PropertyKind::always);
  const std::size_t state_is_exact_ = declare("state-is-exact", PropertyKind::always);
  const std::size_t cut_is_consistent_ = declare("cut-is-consistent", PropertyKind::always);
  const std::size_t cut_checks_agree_ = declare("cut-checks-agree", PropertyKind::always);
  const std::size_t channels_are_exact_ = declare("channels-are-exact", PropertyKind::always);
  const std::size_t start_reaches_snapshot_ =
      declare("start-reaches-snapshot", PropertyKind::always);
  const std::size_t snapshot_reaches_end_ = declare("snapshot-reaches-end", PropertyKind::always);
  const std::size_t amount_is_conserved_ = declare("amount-is-conserved", PropertyKind::always);
  const std::size_t application_is_safe_ = declare("application-is-safe", PropertyKind::always);
  const std::size_t detection_is_sound_ = declare("detection-is-sound", PropertyKind::always);
  const std::size_t detection_is_complete_ = declare("detection-is-complete", PropertyKind::always);
  const std::size_t snapshots_complete_ = declare("snapshots-complete", PropertyKind::eventually);
  const std::size_t no_starvation_ = declare("no-starvation", PropertyKind::eventually);
  const std::size_t channels_held_messages_ =
      declare("channels-held-messages", PropertyKind::sometimes);
  const std::size_t snapshots_overlapped_ =
      declare("snapshots-overlapped", PropertyKind::sometimes);
  const std::size_t cut_not_instantaneous_ =
      declare("cut-not-instantaneous", PropertyKind::sometimes);
  const std::size_t stable_was_detected_ = declare("stable-was-detected", PropertyKind::sometimes);

  sim::Time healed_at_{};
  bool has_begun_any_ = false;
  std::set<ProcessId> served_;
  std::map<SnapshotId, sim::Time> begun_;  // start times of unassembled snapshots
};

}  // namespace ordeal::protocols::chandy_lamport
