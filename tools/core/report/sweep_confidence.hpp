#pragma once
// Quantifies the evidence from a sweep: an upper bound on the failure rate after many passing
// seeds, and the number of seeds needed to confirm a fix. Both use the binomial distribution at 95%
// confidence. For large n the bound approaches the "rule of three", 3/n (J. Hanley and A.
// Lippman-Hand 1983).

#include <cstdint>
#include <set>
#include <string>
#include <vector>

#include "tools/core/run/run_record.hpp"

namespace ordeal::tools {

/// Returns the upper confidence bound on the failure rate after `clean_seeds` seeds without a
/// failure.
/// REQUIRES: clean_seeds > 0.
double failure_bound(std::uint64_t clean_seeds);

/// Returns the number of passing seeds needed to confirm the fix of a failure that occurred in
/// `failed` of `run` seeds.
/// REQUIRES: 0 < failed <= run.
std::uint64_t clean_seeds_needed(std::uint64_t failed, std::uint64_t run);

/// Tracks the failpoint, fault and check coverage of a sweep.
class SweepCoverage {
 public:
  void add(const RunRecord& record);

  /// Returns the failpoints in `failpoints` that no run reached.
  std::vector<std::string> never_reached(const std::vector<std::string>& failpoints) const;
  /// Returns the effects of the requested faults, summed over all runs.
  const std::vector<FaultEffect>& fault_effects() const { return effects_; }
  /// Returns the requested kinds of fault that took effect in no run, in alphabetical order.
  std::vector<std::string> without_effect() const;
  const CheckTallies& checks() const { return checks_; }
  /// Returns the checks that no run evaluated, in alphabetical order.
  std::vector<std::string> never_evaluated() const;

 private:
  std::set<std::string> failpoints_;
  std::vector<FaultEffect> effects_;
  CheckTallies checks_;
};

}  // namespace ordeal::tools
