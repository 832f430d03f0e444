#pragma once
// Runs a scenario with one seed or many and collects metrics, for `sim compare`.

#include <optional>
#include <vector>

#include "tools/commands/compare/trace_divergence.hpp"
#include "tools/core/report/sweep_summary.hpp"
#include "tools/core/run/run_metrics.hpp"
#include "tools/core/session/execute_run.hpp"
#include "tools/core/session/run_config.hpp"
#include "tools/core/support/environment.hpp"

namespace ordeal::tools {

struct MeasuredRun {
  FinishedRun run;  ///< metrics are in `run.record.metrics`
  EventCounts counts;
  DigestChain chain;
};

/// Runs the scenario once and computes its metrics from the trace events.
MeasuredRun measure(const ValidatedScenario& validated, std::uint64_t seed, sim::StackPool& stacks);

struct MeasuredSeeds {
  SweepSummary summary;
  std::vector<std::vector<Metric>> numbers;  ///< in seed order; empty for a crashed run
};

/// Runs every seed in `seeds`. Returns nullopt if interrupted; see `Watchdog::interrupted()`.
/// Unless `counts_events` is true, the runs are several times faster but have only load_metrics().
std::optional<MeasuredSeeds> measure_seeds(const ValidatedScenario& validated, SeedRange seeds,
                                           const RunFlags& flags, Environment& env,
                                           bool counts_events = true);

}  // namespace ordeal::tools
