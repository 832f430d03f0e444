#pragma once
// Defines the phases of a deployment, which take turns after the final reads. phase_list.hpp has
// their order, and docs/design/backends.md explains how to add one.

#include <algorithm>
#include <memory>
#include <vector>

#include "sim/faults/plan.hpp"
#include "tools/backends/servers/deployment_control.hpp"
#include "tools/backends/servers/property_recorder.hpp"

namespace ordeal::tools {

class PhaseSequence;

/// The environment of a phase. All references outlive it.
struct PhaseContext {
  sim::World& world;
  DeploymentControl& control;
  PropertyRecorder& properties;
  const PhaseSequence& phases;
  std::vector<sim::NodeId> servers;  ///< Without the test runner.
};

/// The result of DeploymentPhase::advance().
struct PhaseStep {
  /// The phase continues after `delay`. REQUIRES: it is positive.
  static PhaseStep wait(sim::Duration delay) { return {delay, false}; }
  /// The next phase starts in the same instant.
  static PhaseStep finished() { return {}; }
  /// The later phases get no turn.
  static PhaseStep end_run() { return {{}, true}; }

  sim::Duration delay{};
  bool ends_run = false;
};

/// A phase exists from before the servers start until the run has ended. Except for
/// before_launch(), its functions must not block.
class DeploymentPhase {
 public:
  DeploymentPhase() = default;
  DeploymentPhase(const DeploymentPhase&) = delete;
  DeploymentPhase& operator=(const DeploymentPhase&) = delete;
  virtual ~DeploymentPhase() = default;

  // The phase's turn

  /// Called once, when the earlier phases have finished. advance() follows in the same instant.
  virtual void start() {}
  virtual PhaseStep advance() = 0;
  /// Returns true if DeploymentControl::recheck_readiness() must precede each step.
  virtual bool rechecks_readiness() const { return true; }
  /// Returns true to get another turn after the phase has finished. The later ones wait meanwhile.
  virtual bool has_new_work() const { return false; }

  // Events of the run, which all phases receive in their order; see protocols::Properties.

  virtual protocols::SetupState advance_setup() { return protocols::SetupState::complete; }
  virtual void before_faults(const sim::FaultDriver&) {}
  virtual void before_healing() {}
  virtual void check_liveness() {}
  /// Called for Properties::finish(), even if the phase has had no turn.
  virtual void check_final_state() {}
  virtual void add_warnings(std::vector<protocols::Warning>&) const {}
  virtual void add_diagnostics(std::vector<protocols::Diagnostic>&) const {}
  /// Called on a fiber of each incarnation of a server's node, once its disk is prepared.
  virtual void before_launch(sim::Node&) {}

  // Queries of servers, clients and other phases; see PhaseSequence::any().

  /// Returns true while no client may begin an operation, and the tests may not begin their set-up.
  virtual bool holds_clients() const { return false; }
  /// Returns true while the phase is changing the cluster, so that states cannot be compared.
  virtual bool is_changing_cluster() const { return false; }
  /// Returns true while the node's server may exit, in which case it is started again.
  virtual bool excuses_exit(sim::NodeId) const { return false; }
};

/// Owns the phases of a run, and gives each its turn.
class PhaseSequence {
 public:
  explicit PhaseSequence(DeploymentControl& control) : control_(control) {}

  /// Appends `phase` unless it is null.
  void add(std::unique_ptr<DeploymentPhase> phase);
  /// Returns the state of the first phase whose set-up is not complete, if there is one.
  protocols::SetupState advance_setup();
  /// Advances the phases until one waits. Returns its delay, or zero to end the run.
  sim::Duration advance();

  /// Calls a member function of every phase.
  void notify(auto event, auto&... arguments) const {
    for (const auto& phase : phases_) std::invoke(event, *phase, arguments...);
  }
  /// Returns true if a member function returns true for any phase.
  bool any(auto query, const auto&... arguments) const {
    return std::ranges::any_of(
        phases_, [&](const auto& phase) { return std::invoke(query, *phase, arguments...); });
  }

 private:
  DeploymentControl& control_;
  std::vector<std::unique_ptr<DeploymentPhase>> phases_;
  std::size_t started_count_ = 0;
  std::size_t finished_count_ = 0;  // Equal to `started_count_`, or one less.
  bool has_ended_ = false;
};

}  // namespace ordeal::tools
