#pragma once
// Shows that a state command can see the data: its output before the workload differs from a later
// one. A workload may restore the initial state, as when it drains a queue. The command therefore
// also runs when requests arrive, until its output has changed once.

#include <memory>

#include "tools/backends/servers/phase.hpp"
#include "tools/backends/servers/state_reading.hpp"

namespace ordeal::tools {

class StateBaseline {
 public:
  /// Runs the state command on one node as soon as all servers have started.
  /// REQUIRES: `group` has NodeGroup::replicas and outlives this object.
  StateBaseline(const PhaseContext& context, const NodeGroup& group);
  StateBaseline(const StateBaseline&) = delete;
  StateBaseline& operator=(const StateBaseline&) = delete;

  /// Later readings count only while no fault is active. `faults` must outlive the run.
  void before_faults(const sim::FaultDriver& faults) { faults_ = &faults; }
  /// Begins no further reading.
  void before_healing() { is_healed_ = true; }

  /// Returns true until the latest reading has ended.
  bool is_reading() const { return !latest_->is_over; }
  /// Returns true while the workload must wait for the initial reading.
  bool holds_clients() const { return !initial_->is_over && !is_late_; }
  const StateReading& initial() const { return *initial_; }
  /// Returns true if the workload has begun before the initial reading ended.
  bool is_late() const { return is_late_; }
  /// Returns true if a reading during the workload has differed from the initial one.
  bool has_changed() const { return has_changed_; }

 private:
  void read_when_started();
  bool is_sample_due() const;
  void sample();
  void read(const char* name);
  std::size_t fault_count() const;
  bool is_quiet() const;

  const PhaseContext context_;
  const NodeGroup& group_;
  sim::Node& node_;
  const sim::FaultDriver* faults_ = nullptr;
  // Shared with the fibers of the commands.
  const std::shared_ptr<StateReading> initial_ = std::make_shared<StateReading>();
  std::shared_ptr<StateReading> latest_ = initial_;
  int samples_ = 0;
  sim::Time next_sample_{};
  bool is_late_ = false;
  bool has_changed_ = false;
  bool is_healed_ = false;
};

}  // namespace ordeal::tools
