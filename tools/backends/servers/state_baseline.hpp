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

  /// Returns true until the reading has ended. The workload must wait for it.
  bool is_reading() const { return !initial_->is_over; }
  const StateReading& initial() const { return *initial_; }
  /// Warns if the reading has taken more than a quarter of the time of the workload.
  void add_warnings(std::vector<protocols::Warning>& warnings) const;

 private:
  void read_when_started();

  const PhaseContext context_;
  const NodeGroup& group_;
  sim::Node& node_;
  // Shared with the command's fiber.
  const std::shared_ptr<StateReading> initial_ = std::make_shared<StateReading>();
  sim::Duration duration_{};  // The run time of the state command. Zero until it has exited.
};

}  // namespace ordeal::tools
