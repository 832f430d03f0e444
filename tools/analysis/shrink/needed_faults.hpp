#pragma once
// Finds the kinds of fault that a failure needs. They distinguish bugs with equal keys; see "Two
// bugs with one key" in docs/design/shrinking.md.

#include <set>
#include <string>

#include "tools/core/sweep/fault_family.hpp"
#include "tools/core/sweep/reproducer.hpp"

namespace ordeal::tools {

/// Returns true if the witness of `other` has all operations of the witness of `original` that were
/// invoked before `time`. Up to that time the runs must be equal; the later timing may differ.
bool keeps_witness(const RunRecord& original, const RunRecord& other, sim::Time time);

/// Returns true if `other`, a repetition of `original` without faults, has the same failure with
/// the same witness, according to keeps_witness().
bool recurs_without_faults(const RunRecord& original, const RunRecord& other);

struct NeededFaults {
  /// The ids of faults without all of which the failure recurs: those that begin after it, and
  /// whole families.
  std::set<std::string> unneeded;
  /// True if the key also occurs without any fault, but with another witness.
  bool is_masked = false;
};

/// Repeats `original` without families of faults, about twice for each but at most `runs_max`
/// times.
NeededFaults find_needed_faults(const Reproducer& reproducer, const RunRecord& original,
                                std::uint64_t runs_max);

}  // namespace ordeal::tools
