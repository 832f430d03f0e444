#pragma once
// Draws the runs of unmodified servers as short branches of a shared trunk. The trunk's seed
// decides the configuration, the workload and the faults up to the branch point. A run's own seed
// decides only one more episode of faults. See docs/design/snapshots.md.

#include <functional>

#include "tools/analysis/fuzz/fuzz_template.hpp"

namespace ordeal::tools {

/// Returns true if the fuzzer draws branches. The servers must have clients, and the user must have
/// fixed neither the faults, nor the steps, nor the length of the run.
bool draws_episodes(const FuzzTemplate& base);

/// Returns the seed of the trunk from which the run of `seed` branches.
std::uint64_t fuzz_trunk_seed(std::uint64_t seed);

/// Gives each group of FuzzOptions::counts one of its sizes, unless the user has fixed the nodes.
void draw_group_sizes(const Chooser& choose, const FuzzTemplate& base, Scenario& scenario);

/// Sets the faults, the branch point and the times of `scenario`. Calls `leave_trunk` after the
/// choices that all branches share.
void draw_branch(const Chooser& choose, const FuzzTemplate& base, FaultSpace space,
                 const std::function<void()>& leave_trunk, Scenario& scenario);

}  // namespace ordeal::tools
