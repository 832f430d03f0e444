// Benchmarks the shrinker on the first failing seed of every scenario that finds its expected
// violation by random search.

#include "tools/analysis/shrink/shrink.hpp"

#include <algorithm>
#include <chrono>
#include <filesystem>

#include "protocols/registry.hpp"
#include "tests/bench/bench.hpp"
#include "tools/analysis/shrink/counterexample_text.hpp"
#include "tools/core/run/run.hpp"
#include "tools/core/run/run_record.hpp"
#include "tools/core/scenario/load.hpp"

namespace ordeal::bench {
namespace {

constexpr tools::CandidateRunner::Limits kLimits = {2, 100'000'000};  // Same as `sim shrink` here.

struct Small {
  double seconds = 0;
  std::size_t faults = 0;
  std::size_t operations = 0;
  bool is_minimal = false;
};

// Loads the scenario if it searches randomly for a violation. Scripted scenarios are already small
// and are skipped.
std::optional<tools::Scenario> searched(const std::string& file) {
  const auto scenario = tools::load_scenario(file, protocols::registry()).scenario;
  if (!scenario || !scenario->expect.violation || !scenario->steps.empty()) return std::nullopt;
  return scenario;
}

std::optional<Small> shrink_first_failure(tools::Scenario scenario, std::string* what) {
  const protocols::ProtocolSpec& spec =
      *protocols::find_protocol(protocols::registry(), scenario.protocol);
  for (std::uint64_t seed = scenario.seeds.first; seed <= scenario.seeds.last; ++seed) {
    tools::RunOptions options;
    options.seed = seed;
    const tools::RunResult result = run_scenario(scenario, spec, options);
    if (result.verdict != tools::RunVerdict::violation) continue;
    scenario.seeds = {seed, seed};
    scenario.expect = {};
    const auto begin = std::chrono::steady_clock::now();
    const auto small =
        tools::shrink(scenario, spec, tools::record_of(scenario, result), {kLimits, {}, {}});
    const std::chrono::duration<double> took = std::chrono::steady_clock::now() - begin;
    if (!small) return std::nullopt;
    *what = tools::size_text(*small) + (small->is_minimal ? "" : ", not minimal");
    return Small{took.count(), small->scenario.faults.size(), small->scenario.steps.size(),
                 small->is_minimal};
  }
  return std::nullopt;
}

template <class Value>
double median(std::vector<Small> all, Value Small::*value) {
  std::ranges::sort(all, {}, value);
  return static_cast<double>(all[all.size() / 2].*value);
}

}  // namespace

void bench_shrink(Table& table) {
  std::vector<std::string> files;
  for (const auto& entry : std::filesystem::recursive_directory_iterator("scenarios")) {
    if (entry.path().extension() == ".yaml") files.push_back(entry.path().string());
  }
  std::ranges::sort(files);
  std::vector<Small> all;
  double failures = 0;
  for (const std::string& file : files) {
    const auto scenario = searched(file);
    if (!scenario) continue;
    ++failures;
    std::string what = "nothing small was found";
    const auto small = shrink_first_failure(*scenario, &what);
    if (small) all.push_back(*small);
    table.add("shrink_" + scenario->name, small ? small->seconds : -1, "s, two processes", what);
  }
  if (all.empty()) return;
  const auto minimal = std::ranges::count_if(all, &Small::is_minimal);
  table.add("shrink_median_time", median(all, &Small::seconds), "s", "target 5; a peer 22 to 40");
  table.add("shrink_median_faults", median(all, &Small::faults), "faults",
            "target 1; a peer 1 to 6");
  table.add("shrink_median_operations", median(all, &Small::operations), "steps",
            "target 8; a peer 1 to 140");
  table.add("shrink_minimal", static_cast<double>(minimal) / failures, "of all",
            "target 1; a peer 0.5");
}

}  // namespace ordeal::bench
