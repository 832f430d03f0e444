#pragma once
// Defines a fault that simulates CPU starvation. Each event on the node (a message, a timer, a sync
// completion) takes a processing time given by the decision `<fault>/<node>/<k>`, and other events
// queue behind it. Unlike a slow link, this barely delays an idle node but builds a growing backlog
// under load.

#include <string>
#include <utility>

#include "sim/faults/fault_spec.hpp"

namespace ordeal::sim {

class SlowNode final : public Fault {
 public:
  SlowNode(Target target, Distribution processing_time)
      : target_(std::move(target)), processing_time_(processing_time) {}
  std::string kind() const override { return "slow_node"; }
  FaultFields fields() const override;
  /// Returns null if no node matches the target or all targets are already slow.
  std::unique_ptr<ActiveFault> prepare(FaultContext& context, const std::string& name,
                                       std::string& text) const override;

 private:
  Target target_;
  Distribution processing_time_;
};

/// Returns the declaration of the fault kind `slow_node`.
FaultSpec slow_node_spec();

}  // namespace ordeal::sim
