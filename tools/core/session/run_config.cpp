#include "tools/core/session/run_config.hpp"

#include <algorithm>

namespace ordeal::tools {

int RunFlags::stall_limit(const Scenario& scenario) const {
  return scenario.traits().runs_processes ? 10 * stall_seconds : stall_seconds;
}

std::optional<sim::Duration> RunFlags::hard_time_limit(sim::Duration used) const {
  constexpr sim::Duration kGraceMin = std::chrono::seconds(5);
  if (!time) return std::nullopt;
  return *time - std::min(used, *time) + std::max(kGraceMin, *time / 10);
}

bool RunFlags::replays(const Scenario& scenario) const {
  return scenario.guards && (!has_seed_flag() || seed_count(seeds->range) == 1);
}

SeedChoice RunFlags::seeds_for(const Scenario& scenario) const {
  if (replays(scenario) && !has_seed_flag())
    return {{scenario.seeds.first, scenario.seeds.first}, "the regression"};
  if (seeds) return *seeds;
  // Two kinds of scenario keep their own seeds. One that expects a violation specifies the seeds
  // that expose it, and one without randomness behaves the same for every seed.
  const bool has_own = scenario.expect.violation || scenario.randomness == sim::Randomness::none;
  if (time && !has_own) return {.range = daily_seeds, .source = "new each day", .is_daily = true};
  const bool is_default = scenario.seeds.first == 1 && scenario.seeds.last == 1;
  return {scenario.seeds, is_default ? "default" : "the scenario"};
}

std::optional<SeedChoice> RunFlags::shard_seeds(const Scenario& scenario) const {
  const SeedRange all = seeds_for(scenario).range;
  if (replays(scenario) || all.first == all.last) return std::nullopt;
  if (time) {
    if (shard->number > seed_count(all)) return std::nullopt;
    // The seeds of a trunk stay together, so that they share its snapshot.
    const bool has_blocks = has_trunk(scenario) && seed_count(all) / kSeedsPerTrunk >= shard->count;
    const std::uint64_t block = has_blocks ? kSeedsPerTrunk : 1;
    return SeedChoice{
        {all.first + (shard->number - 1) * block, all.last}, "--shard", {}, shard->count, block};
  }
  const auto begin_of = [&](std::uint64_t part) {
    const sim::uint128 count = sim::uint128{all.last - all.first} + 1;
    return all.first + count * part / shard->count;
  };
  const sim::uint128 begin = begin_of(shard->number - 1);
  const sim::uint128 end = begin_of(shard->number);  // may be 2^64
  if (begin == end) return std::nullopt;
  return SeedChoice{{static_cast<std::uint64_t>(begin), static_cast<std::uint64_t>(end - 1)},
                    "--shard"};
}

}  // namespace ordeal::tools
