#pragma once
// Enumerates every single fault, and optionally every pair of faults, at a protocol's failpoints.
// Random injection would only sample these combinations. The run's seed is used as the number of
// the combination.
//
// For example, 2 failpoints, the first 10 hits of each, crash or pause, and 3 nodes give 120 single
// faults and 7,140 pairs.

#include <cstdint>
#include <string>
#include <vector>

#include "sim/core/time.hpp"
#include "sim/faults/plan.hpp"

namespace ordeal::sim {

/// The space of faults to enumerate: the cross product of `kinds`, `nodes`, `failpoints` and
/// `times`.
struct FaultEnumeration {
  std::string id;
  std::vector<std::string> kinds;       ///< A subset of each_fault_kinds().
  std::vector<std::string> nodes;       ///< The nodes to target.
  std::vector<std::string> failpoints;  ///< The failpoints that trigger the faults.
  std::uint64_t times = 1;  ///< Covers the first `times` hits of each failpoint, by any node.
  bool pairs = false;       ///< Also enumerates runs with two faults.
  Duration lasts{};
  bool has_listed_failpoints = false;  ///< False if `failpoints` are all that the protocol has.

  /// faults() returns the number of single faults; combinations() also counts the pairs, if
  /// enabled.
  std::uint64_t faults() const { return kinds.size() * nodes.size() * failpoints.size() * times; }
  std::uint64_t combinations() const {
    return faults() + (pairs ? faults() * (faults() - 1) / 2 : 0);
  }
};

/// Returns the fault kinds that can be enumerated, each targeting one node: crash, pause and
/// isolate.
const std::vector<std::string>& each_fault_kinds();

/// Returns the faults of combination `number`, counted from 1. Single faults come first, then
/// pairs. Empty if `number` is out of range.
std::vector<PlannedFault> combination(const FaultEnumeration& each, std::uint64_t number);

}  // namespace ordeal::sim
