#pragma once
// Defines a fault that suspends nodes without their knowledge. It models a garbage collection
// pause, during which clocks keep running, or a virtual machine migration, during which they may
// stop. Messages that arrive meanwhile are handled after the pause. Overdue timers may fire before
// those messages; in that case ZooKeeper 3.8.0, for example, expires sessions whose heartbeats are
// still in its socket buffers.

#include <string>
#include <utility>
#include <vector>

#include "sim/faults/fault_spec.hpp"

namespace ordeal::sim {

class Pause final : public Fault {
 public:
  explicit Pause(Target target, ClocksInPause clocks = ClocksInPause::run,
                 ResumeOrder resume_order = ResumeOrder::in_order)
      : target_(std::move(target)), clocks_(clocks), resume_order_(resume_order) {}
  std::string kind() const override { return "pause"; }
  FaultFields fields() const override;
  /// Returns null if no node matches the target or all targets are already down or paused.
  std::unique_ptr<ActiveFault> prepare(FaultContext& context, const std::string& name,
                                       std::string& text) const override;

 private:
  Target target_;
  ClocksInPause clocks_;
  ResumeOrder resume_order_;
};

/// Returns the scenario keywords for ResumeOrder, in enumerator order: "in-order", "timers-first",
/// "messages-first".
std::vector<std::string> resume_order_names();

/// Returns the declaration of the fault kind `pause`.
FaultSpec pause_spec();

}  // namespace ordeal::sim
