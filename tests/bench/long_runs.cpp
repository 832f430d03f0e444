// Benchmarks long runs with random faults. Each scenario also runs for an eighth of the time, so
// that a cost that is not linear in simulated time shows as a growth above 1.

#include <chrono>
#include <string>

#include "protocols/registry.hpp"
#include "tests/bench/bench.hpp"
#include "tools/core/run/run.hpp"
#include "tools/core/scenario/load.hpp"

namespace ordeal::bench {
namespace {

struct LongRunCost {
  double seconds = 0;  // of processor time
  double bytes = 0;    // growth of the peak resident memory
};

// Runs once, regardless of the number of rounds.
LongRunCost cost_of_run(const std::string& file, sim::Duration run_time) {
  auto scenario = tools::load_scenario("scenarios/" + file, protocols::registry()).scenario;
  sim::require(scenario.has_value(), "the scenario can be read");
  scenario->run_time = run_time;
  const auto& spec = *protocols::find_protocol(protocols::registry(), scenario->protocol);
  const double bytes = reset_peak_bytes();
  const double seconds = processor_seconds();
  sim::require(run_scenario(*scenario, spec, {}).verdict == tools::RunVerdict::pass, "it passes");
  return {processor_seconds() - seconds, peak_bytes() - bytes};
}

void measure_long_run(Table& table, const std::string& name, const std::string& file,
                      sim::Duration run_time, const std::string& beside) {
  const LongRunCost eighth = cost_of_run(file, run_time / 8);
  const LongRunCost whole = cost_of_run(file, run_time);
  table.add(name, whole.seconds, "s", beside);
  table.add(name + "_growth", whole.seconds / (8 * eighth.seconds), "of linear time", "target 1");
  table.add(name + "_memory", whole.bytes, "bytes");
}

}  // namespace

void bench_long_runs(Table& table) {
  measure_long_run(table, "consumer_group_800_s", "consumer_group/all_faults.yaml",
                   std::chrono::seconds(800), "commit 107b1b9: 817 MB");
  measure_long_run(table, "raft_one_day", "raft/compaction_all_faults.yaml", std::chrono::hours(24),
                   "target 37.6; commit 107b1b9: not done after 94");
}

}  // namespace ordeal::bench
