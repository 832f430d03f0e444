#pragma once
// Identifies by time what a scenario names by ordinal, such as the 57th sync of a node or the 17th
// message on a link. Removing an earlier operation changes the ordinal, but hardly the time.

#include <string>
#include <vector>

#include "tools/core/run/run.hpp"

namespace ordeal::tools {

/// The ordinals of one scenario, with the times at which they apply in its first seed.
class Ordinals {
 public:
  /// Runs `scenario` once. `spec` must outlive this object.
  Ordinals(const Scenario& scenario, const protocols::ProtocolSpec& spec);

  /// Returns replacements, with the same ids, for the faults that wait for the nth event or
  /// message. They begin just before it, and wait for the first.
  const std::vector<sim::PlannedFault>& timed_faults() const { return timed_faults_; }

  bool has_overrides() const { return !overrides_.empty(); }
  /// Returns `smaller`, a reduction of the scenario, with each override moved to the decision of
  /// the same series that is nearest in time. Runs it up to kRunsMax times.
  Scenario renumbered(Scenario smaller) const;
  static constexpr int kRunsMax = 3;

 private:
  struct TimedOverride {
    std::string series;  // The name without its numbers.
    sim::Time at;
    std::ptrdiff_t later = 0;  // The number of decisions of the series that follow at that instant.
    std::string value;
  };

  const protocols::ProtocolSpec& spec_;
  std::vector<sim::PlannedFault> timed_faults_;
  std::vector<TimedOverride> overrides_;
};

}  // namespace ordeal::tools
