#pragma once
// Defines clock faults: drift, which makes both clocks of a node run fast or slow, and steps, which
// make its wall clock jump as if the time had been set.

#include <cstdint>
#include <string>
#include <utility>

#include "sim/clock/clock.hpp"
#include "sim/faults/fault_spec.hpp"

namespace ordeal::sim {

/// Applies a drift, a step, or both. Concurrent drifts on a node add up, clamped to
/// Clock::kDriftMaxPpm, and ending a fault removes only its own contribution. A step is permanent:
/// ending the fault does not undo it.
class ClockFault final : public Fault {
 public:
  /// REQUIRES: |drift_ppm| <= Clock::kDriftMaxPpm, and `drift_ppm` or `step` is nonzero.
  ClockFault(Target target, std::int64_t drift_ppm, Duration step)
      : target_(std::move(target)), drift_ppm_(drift_ppm), step_(step) {}
  std::string kind() const override { return "clock"; }
  FaultFields fields() const override;
  std::unique_ptr<ActiveFault> prepare(FaultContext& context, const std::string& name,
                                       std::string& text) const override;

 private:
  Target target_;
  std::int64_t drift_ppm_;
  Duration step_;
};

/// Returns the declaration of the fault kind `clock`.
FaultSpec clock_spec();

}  // namespace ordeal::sim
