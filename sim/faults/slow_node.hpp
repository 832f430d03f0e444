#pragma once
// Defines a fault that simulates CPU starvation. Each event on the node (a message, a timer, a sync
// completion) takes a processing time given by the decision `<fault>/<node>/<k>`, and other events
// queue behind it. Unlike a slow link, this barely delays an idle node but builds a growing backlog
// under load.

#include <string>
#include <utility>

#include "sim/faults/fault.hpp"

namespace ordeal::sim {

class SlowNode final : public Fault {
 public:
  SlowNode(Target target, Distribution each) : target_(std::move(target)), each_(each) {}
  std::string kind() const override { return "slow_node"; }
  FaultFields words() const override;
  /// Returns null if no node matches the target or all targets are already slow.
  std::unique_ptr<ActiveFault> aim(FaultContext& stage, const std::string& name,
                                   std::string& text) const override;

 private:
  Target target_;
  Distribution each_;
};

}  // namespace ordeal::sim
