#pragma once
// The validated configuration of `sim run`, independent of how it was given.

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "sim/core/decision.hpp"
#include "tools/core/scenario/scenario.hpp"
#include "tools/core/store/shard_results.hpp"
#include "tools/core/support/environment.hpp"

namespace ordeal::tools {

enum class Format : std::uint8_t { human, json, jsonl };
/// Selects which runs are saved. `automatic` saves single runs and the failures of a sweep.
enum class Keep : std::uint8_t { automatic, fail, all, none };
enum class ProgressMode : std::uint8_t { automatic, bar, plain, json, none };

/// A seed range and the source that specified it.
struct SeedChoice {
  SeedRange range;
  std::string source;  ///< e.g. "--seed", "SIM_SEEDS", "the scenario", "default"
  /// The deadline from `--for`. No seed is started after it.
  std::optional<std::chrono::steady_clock::time_point> until = {};
  std::uint64_t stride = 1;      ///< See SweepOptions.
  std::uint64_t block_size = 1;  ///< Likewise.
  bool is_daily = false;         ///< Neither the user nor the scenario has chosen these seeds.
};

/// The validated options of `sim run`.
struct RunFlags {
  std::vector<std::string> files;
  std::optional<SeedChoice> seeds;    ///< if unset, each scenario uses its own
  std::optional<sim::Duration> time;  ///< wall-clock limit for all scenarios together
  SeedRange daily_seeds;  ///< With `time`: the seeds for scenarios that are expected to pass.
  bool continues_campaigns = true;          ///< See campaign_state.hpp.
  std::optional<Shard> shard;               ///< the part of the seeds to run here
  std::vector<std::string> results;         ///< paths of results from other machines
  std::uint64_t failures_max = UINT64_MAX;  ///< a sweep stops after this many failing seeds
  std::vector<std::string> sets;
  sim::Overrides overrides;
  bool decisions = false;
  Format format = Format::human;
  std::optional<std::string> junit;    ///< output path
  std::optional<std::string> diagram;  ///< output path for the reported run's diagram
  std::string runs_dir = "runs";
  std::string runs_dir_source = "default";
  Keep keep = Keep::automatic;
  int jobs = 1;  ///< defaults to the number of processors
  std::string jobs_source = "default";
  bool quiet = false;
  std::string color = "auto";
  ProgressMode progress = ProgressMode::automatic;
  std::optional<std::uint64_t> budget;  ///< checker search steps per key
  bool verify = false;                  ///< verify the checkers' certificates
  /// Always find the strongest satisfied and weakest violated consistency models.
  bool classify = false;
  int stall_seconds = 10;

  /// Returns how many wall-clock seconds a run may go without an event. External programs get ten
  /// times as long, because they may start slowly and have their own limit.
  int stall_limit(const Scenario& scenario) const;
  /// Returns the time after which runs in progress are ended, when `used` of `time` has passed. It
  /// includes a grace period. Returns nothing without `time`.
  std::optional<sim::Duration> hard_time_limit(sim::Duration used = {}) const;
  /// Returns true if a flag specifies the seeds.
  bool has_seed_flag() const { return seeds && seeds->source.starts_with("--"); }
  /// Returns true if `scenario` is a regression that is only replayed. If a flag specifies several
  /// seeds, its saved run is also swept.
  bool replays(const Scenario& scenario) const;
  /// Returns the seeds to run for `scenario`.
  SeedChoice seeds_for(const Scenario& scenario) const;
  /// Returns this shard's part of the seeds. With `time`, the shards take turns, because it is not
  /// known how far they will get. Empty for regressions and single seeds, which are left to the
  /// invocation that merges the results, and if there are too few seeds for this shard to get any.
  /// REQUIRES: `shard` is set.
  std::optional<SeedChoice> shard_seeds(const Scenario& scenario) const;
};

}  // namespace ordeal::tools
