#pragma once
// Implements the checks `goodput`, `latency`, `amplification` and `recovery`. The figures are
// defined in docs/reference/load.md.

#include <cstdint>
#include <vector>

#include "tools/core/run/run.hpp"

namespace ordeal::tools {

/// Counts the messages of each `amplification` check in `counts`, at the index of the check.
/// REQUIRES: `scenario` and `counts` outlive the run of `world`.
void watch_amplification(sim::World& world, const Scenario& scenario,
                         std::vector<std::uint64_t>& counts);

/// Returns true if `outage`, in which a run with these `faults` ends, is too long for a check
/// `recovery`.
bool violates_recovery_check(const Scenario& scenario, const std::vector<sim::FaultRecord>& faults,
                             const Outage& outage);

/// Compares one figure of a finished run with its limit. The result is inconclusive if the run has
/// no sample for the figure.
/// REQUIRES: `check` is a load check in `scenario.checks`.
CheckResult check_load(const Scenario& scenario, const Check& check, const RunResult& result);

}  // namespace ordeal::tools
