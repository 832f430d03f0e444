// The part of RunSession that decides which results of shards a command uses, and whether they are
// complete.

#include <algorithm>

#include "tools/core/session/run_session.hpp"
#include "tools/core/support/numbers.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {

// The seeds of the day are not those of any shard with `--seeds`, so its results count too.
std::vector<std::uint64_t> RunSession::merged_seeds(const Scenario& scenario) {
  if (flags_.seeds || flags_.results.empty()) return {};
  std::vector<std::uint64_t> seeds = shard_results_.seeds(origin_of(scenario), true);
  if (!seeds.empty() || !flags_.time ||
      flags_.seeds_for(scenario).range.first != flags_.daily_seeds.first)
    return seeds;
  return shard_results_.seeds(origin_of(scenario), false);
}

// Returns true if the shards have no results of `scenario`, and its own seeds cannot replace them.
bool RunSession::lacks_results(const Scenario& scenario) {
  if (shard_results_.has(origin_of(scenario)) || flags_.replays(scenario) ||
      scenario.expect.violation || scenario.randomness == sim::Randomness::none)
    return false;
  const SeedRange range = flags_.seeds_for(scenario).range;
  const auto is_unlisted = [&](std::uint64_t seed) {
    return seed < range.first || seed > range.last;
  };
  const auto has_other_seeds = [&](const auto& entry) {
    const auto& [origin, source] = entry;
    return !source.timed_shards.empty() ||
           (source.scenario == scenario.name &&
            std::ranges::any_of(shard_results_.seeds(origin, false), is_unlisted));
  };
  return shard_results_.sources().empty() ||
         std::ranges::any_of(shard_results_.sources(), has_other_seeds);
}

void RunSession::check_results(const std::vector<ValidatedScenario>& scenarios) {
  // With --seeds, the command runs the missing seeds itself.
  if (flags_.seeds || flags_.results.empty()) return;
  for (const ValidatedScenario& each : scenarios) {
    if (lacks_results(each.scenario))
      report_unchecked(each.file, "--results has no run of " + each.scenario.name +
                                      " in its current form; the shards need the same scenario, "
                                      "known failures, programs and flags");
    if (flags_.time || !merged_seeds(each.scenario).empty()) continue;
    const std::vector<std::uint64_t> seeds = shard_results_.seeds(origin_of(each.scenario), false);
    const SeedRange range = flags_.seeds_for(each.scenario).range;
    if (seeds.empty() || flags_.replays(each.scenario) ||
        (seeds.front() >= range.first && seeds.back() <= range.last))
      continue;
    report_unchecked(each.file, "--results has other seeds of " + each.scenario.name +
                                    " than the scenario lists; repeat the shards' --seeds");
  }
  check_shards(scenarios);
}

void RunSession::check_shards(const std::vector<ValidatedScenario>& scenarios) {
  for (const auto& [origin, source] : shard_results_.sources()) {
    const ValidatedScenario* namesake = nullptr;
    bool is_used = false;
    for (const ValidatedScenario& each : scenarios) {
      if (each.scenario.name == source.scenario) namesake = &each;
      is_used |= origin_of(each.scenario) == origin;
    }
    if (namesake == nullptr) continue;
    const bool supplies_seeds = is_used && !merged_seeds(namesake->scenario).empty();
    if (source.timed_shards.empty() && !supplies_seeds) continue;
    const std::vector<std::uint64_t> seeds = shard_results_.seeds(origin, false);
    if (source.timed_shards.empty() && !seeds.empty() &&
        seeds.back() - seeds.front() >= seeds.size())
      warn("--results lacks some seeds of " + source.scenario + "; repeat --seeds to run those");
    if (is_used && !source.missing_shards().empty()) {
      report_unchecked(namesake->file, "--results has no run of " + source.scenario +
                                           " from shard " + joined(source.missing_shards(), ", "));
    } else if (!is_used && source.failures > 0) {
      report_unchecked(namesake->file,
                       source.first_file.string() + " has results of " + source.scenario +
                           " with other flags, programs or another scenario, including " +
                           counted(source.failures, "failure") +
                           "; merge them separately, or remove them");
    }
  }
}

}  // namespace ordeal::tools
