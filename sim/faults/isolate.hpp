#pragma once
// Defines a fault that cuts the target nodes off from all other nodes, including each other, in
// both directions. Clients can still reach them, which is what makes a deposed leader dangerous.

#include <string>
#include <utility>

#include "sim/faults/fault_spec.hpp"

namespace ordeal::sim {

class Isolate final : public Fault {
 public:
  explicit Isolate(Target target) : target_(std::move(target)) {}
  std::string kind() const override { return "isolate"; }
  FaultFields fields() const override;
  std::unique_ptr<ActiveFault> prepare(FaultContext& context, const std::string& name,
                                       std::string& text) const override;

 private:
  Target target_;
};

/// Returns the declaration of the fault kind `isolate`.
FaultSpec isolate_spec();

}  // namespace ordeal::sim
