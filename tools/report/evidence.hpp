#pragma once
// What many seeds without a failure are worth, and how many it takes to believe that one was
// mended: by the binomial distribution, with 95% confidence. (The "rule of three", 3/n, is the same
// for many seeds: J. Hanley and A. Lippman-Hand 1983.)

#include <cstdint>
#include <set>
#include <string>
#include <vector>

#include "tools/report/run_record.hpp"

namespace ordeal::tools {

/// The greatest share of all seeds that may fail where none of so many did. Requires seeds > 0.
double failure_bound(std::uint64_t clean_seeds);

/// How many seeds without a failure say that it is gone, if it was in `failed` of `run` before.
/// Requires 0 < failed <= run.
std::uint64_t clean_seeds_needed(std::uint64_t failed, std::uint64_t run);

/// What the runs of a sweep have put to the test, and what they have not.
class Evidence {
 public:
  void add(const RunRecord& record);

  /// Those of the marks of a room that no run has reached.
  std::vector<std::string> never_reached(const std::vector<std::string>& marks) const;
  /// Returns the effects of the requested faults, summed over all runs.
  const std::vector<FaultEffect>& fault_effects() const { return effects_; }
  /// Returns the requested kinds of fault that took effect in no run, in alphabetical order.
  std::vector<std::string> without_effect() const;
  /// Returns true if faults were requested and none of them tested the protocol in any run.
  bool is_vacuous() const;

 private:
  std::set<std::string> marks_;
  std::vector<FaultEffect> effects_;
};

}  // namespace ordeal::tools
