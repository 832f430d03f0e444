#pragma once
// Reads and compares the states of a group's replicas, for the property `replicas-agree`.
// replica_phase.cpp and recovery_phase.cpp decide when to do so.

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "tools/backends/servers/state_baseline.hpp"

namespace ordeal::tools {

inline constexpr const char* kDifferentStateCause = "different state";

/// Returns the index of `replicas-agree`, which the first call declares.
std::size_t agreement_property(const PhaseContext& context);

struct StateViolation {
  protocols::ViolationKey key;
  std::string description;
  protocols::Diagnostic details;
};

class ReplicaStates {
 public:
  /// has_state() and doubt() need `baseline`, which may otherwise be null.
  /// REQUIRES: `group` has NodeGroup::replicas. The arguments outlive this object.
  ReplicaStates(const PhaseContext& context, const NodeGroup& group, const StateBaseline* baseline);

  const NodeGroup& group() const { return *group_; }
  const std::vector<sim::Node*>& nodes() const { return nodes_; }
  /// Returns the latest reading of each node.
  const std::vector<StateReading>& readings() const { return *readings_; }
  bool is_over() const { return std::ranges::all_of(readings(), &StateReading::is_over); }

  /// Returns true if the command has printed a state on any node. No output counts only if there
  /// was none before the workload either.
  bool has_state() const;
  /// Returns a warning if the latest readings would be equal even if the replicas were not.
  std::optional<protocols::Warning> doubt() const;
  /// Returns true if the only reason for that is an output which equals the initial one. A control
  /// run may still show that the workload changes it.
  bool is_unchanged() const { return !visible_defect() && is_initial(readings().front()); }

  /// Replaces the readings by empty ones.
  void clear() { readings_ = std::make_shared<std::vector<StateReading>>(nodes_.size()); }
  /// Starts the state command on every node that is up. See read_replica_state().
  void read(sim::Duration timeout, const char* check);

  /// Returns a violation for the first node whose command has failed, or whose state differs from
  /// that of the first node. `when` ends its description.
  std::optional<StateViolation> disagreement(const std::string& when) const;
  /// Likewise, but compares each node with its own reading from `before` a restart, unless that had
  /// failed.
  std::optional<StateViolation> change_since(const std::vector<StateReading>& before) const;

 private:
  bool is_initial(const StateReading& reading) const;
  std::optional<std::string> visible_defect() const;
  std::optional<std::string> blind_spot() const;
  std::optional<StateViolation> compare(std::size_t index, const StateReading& expected,
                                        const std::string& difference, const std::string& title,
                                        const std::string& when) const;

  DeploymentControl* control_;
  const NodeGroup* group_;
  const StateBaseline* baseline_;
  std::vector<sim::Node*> nodes_;
  std::shared_ptr<std::vector<StateReading>> readings_;  // Shared with the commands' fibers.
};

}  // namespace ordeal::tools
