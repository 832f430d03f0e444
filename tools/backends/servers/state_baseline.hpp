#pragma once
// Reads a group's state before the workload. A later output that differs shows that the state
// command can see the data.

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

  /// Returns true until the reading has ended.
  bool is_reading() const { return !initial_->is_over; }
  /// Returns true while the workload must wait for it.
  bool holds_clients() const { return is_reading() && !is_late_; }
  const StateReading& initial() const { return *initial_; }

 private:
  void read_when_started();

  const PhaseContext context_;
  const NodeGroup& group_;
  sim::Node& node_;
  // Shared with the command's fiber.
  const std::shared_ptr<StateReading> initial_ = std::make_shared<StateReading>();
  bool is_late_ = false;
};

}  // namespace ordeal::tools
