#pragma once
// Draws keys according to a workload's KeyDistribution, with integer arithmetic only.
// Source: B. Cooper et al., "Benchmarking Cloud Serving Systems with YCSB", 2010.

#include <cstdint>
#include <vector>

#include "tools/core/workload/workload_spec.hpp"

namespace ordeal::tools {

/// Returns true if `workload` has a distribution that is not uniform, generates operations, and has
/// enough keys or accounts for some of them to be more popular than others.
bool has_skewed_keys(const Workload& workload);

/// Chooses among a fixed number of keys. A generator that uses it supports `workload.distribution`.
class KeyChooser {
 public:
  /// Chooses among `count` keys, by default the workload's parameter `keys`.
  /// REQUIRES: `count` is positive.
  KeyChooser(const Workload& workload, std::uint64_t count);
  explicit KeyChooser(const Workload& workload)
      : KeyChooser(workload, static_cast<std::uint64_t>(workload.number("keys"))) {}

  /// Returns the 0-based index of a key, chosen by one decision of `machine`.
  std::uint64_t draw(sim::Node& machine, sim::NamePart purpose = "key") const;

 private:
  std::uint64_t count_;
  std::vector<std::uint64_t> cumulative_weights_;  // Empty if the distribution is uniform.
};

}  // namespace ordeal::tools
