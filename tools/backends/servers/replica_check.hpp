#pragma once
// Checks that all replicas of a group reach the same state whenever the cluster is quiet. A history
// cannot show that: most servers answer from the leader alone.
//
// A comparison holds the clients back, and runs the state command on every replica until all print
// the same. The property is violated if they have not done so after ReplicaOptions::within. The
// last comparison follows the final reads. One during the run begins only while no fault is active
// and no operator's command runs, and is abandoned if a fault begins or the workload ends.

#include <memory>
#include <optional>
#include <vector>

#include "sim/faults/plan.hpp"
#include "tools/backends/servers/recovery_check.hpp"

namespace ordeal::tools {

/// The check of one group.
class ReplicaCheck {
 public:
  /// `report` is called after each comparison that has a result. Equal states are none if they are
  /// empty. REQUIRES: `group` has NodeGroup::replicas, and outlives this object.
  ReplicaCheck(const protocols::Cluster& cluster, const NodeGroup& group,
               RecoveryCheck::Report report);
  ReplicaCheck(const ReplicaCheck&) = delete;
  ReplicaCheck& operator=(const ReplicaCheck&) = delete;

  /// Schedules the comparisons during the run. `faults` must outlive the run.
  void before_faults(const sim::FaultDriver& faults);
  void before_healing();
  /// Takes the next step of the last comparison, and returns the time until the following one, or
  /// zero after the last. Fails the run if the state command has never worked on any replica.
  sim::Duration advance();
  /// Returns true once a comparison has had a result.
  bool has_evidence() const { return has_evidence_; }

 private:
  struct Comparison {
    sim::Time began;
    std::size_t fault_count;
    sim::Time round_began = {};
    std::vector<std::shared_ptr<DeploymentState::Reading>> readings = {};
  };

  void tick();
  bool is_quiet() const;
  sim::Duration compare();
  std::optional<RecoveryCheck::Violation> violation() const;
  void end_comparison();

  sim::World& world_;
  std::shared_ptr<DeploymentState> state_;
  const NodeGroup& group_;
  RecoveryCheck::Report report_;
  const sim::FaultDriver* faults_ = nullptr;
  std::optional<Comparison> comparison_;
  bool is_healed_ = false;
  bool has_command_worked_ = false;
  bool has_evidence_ = false;
  bool is_done_ = false;
};

}  // namespace ordeal::tools
