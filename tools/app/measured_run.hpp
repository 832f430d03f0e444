#pragma once
// Runs a scenario with one seed or many and collects metrics, for `sim compare`.

#include <optional>
#include <vector>

#include "tools/app/perform.hpp"
#include "tools/app/run_config.hpp"
#include "tools/report/tally.hpp"
#include "tools/run/run_numbers.hpp"
#include "tools/search/trace_divergence.hpp"
#include "tools/support/environment.hpp"

namespace ordeal::tools {

struct MeasuredRun {
  FinishedRun run;  ///< metrics are in `run.record.numbers`
  RunCounts counts;
  DigestChain chain;
};

/// Runs the scenario once and computes its metrics from the trace events.
MeasuredRun measure(const ReadyScenario& ready, std::uint64_t seed, sim::StackPool& stacks);

struct MeasuredSeeds {
  Tally tally;
  std::vector<std::vector<Number>> numbers;  ///< in seed order; empty for a crashed run
};

/// Runs every seed in `seeds`. Returns nullopt if interrupted; see `RunWatch::interrupted()`.
std::optional<MeasuredSeeds> measure_seeds(const ReadyScenario& ready, SeedRange seeds,
                                           const RunFlags& flags, Environment& env);

}  // namespace ordeal::tools
