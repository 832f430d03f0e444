// The part of RunSession that decides which results of shards a command uses, and whether they are
// complete.

#include <algorithm>

#include "sim/core/loaded_objects.hpp"
#include "tools/core/session/run_session.hpp"
#include "tools/core/support/atomic_file.hpp"
#include "tools/core/support/modules.hpp"
#include "tools/core/support/numbers.hpp"
#include "tools/core/support/text.hpp"
#include "tools/core/support/version.hpp"

namespace ordeal::tools {
namespace {

// Returns the files that determine the behavior of C++ protocols. The system's libraries may differ
// between the machines of one sweep. The loaded modules differ between commands, so their sources
// stand for them.
std::vector<std::filesystem::path> own_code_files(const Environment& env) {
  namespace fs = std::filesystem;
  std::vector<fs::path> files;
  if (build_complete_program != nullptr && env.has(kModuleBuilderVariable)) {
    for (const char* folder : {"sim", "protocols", "checkers", "tools"}) {
      const fs::path sources =
          fs::path(*env.variable(kModuleBuilderVariable)).replace_filename(folder);
      std::error_code ignored;
      for (const auto& entry : fs::recursive_directory_iterator(sources, ignored)) {
        if (entry.path().native().ends_with("pp")) files.push_back(entry);
      }
    }
    files.push_back(own_program());
    return files;
  }
  for (const auto& [bias, path] : sim::loaded_objects()) {
    const bool is_of_compiler = path.contains("/libstdc++.so") || path.contains("/libgcc_s.so");
    if (!path.starts_with("/lib") && !path.starts_with("/usr/lib") && !is_of_compiler)
      files.emplace_back(path);
  }
  return files;
}

// Returns the seeds of `source` with a failure that is not in `known`. An entry with `needs` does
// not count, because only another run shows whether it applies.
std::vector<std::uint64_t> failed_seeds(const ShardResults::Source& source,
                                        std::vector<KnownFailure> known) {
  std::erase_if(known, [](const KnownFailure& each) { return !each.needs.empty(); });
  std::vector<std::uint64_t> seeds;
  for (const auto& [seed, keys] : source.failures) {
    if (!std::ranges::all_of(keys, [&](const FailureKey& key) { return is_known(known, key); }))
      seeds.push_back(seed);
  }
  return seeds;
}

}  // namespace

std::string RunSession::hash_own_code() const {
  std::uint64_t sum = 0;  // independent of the order of the files
  for (const auto& file : own_code_files(env_)) sum += sim::hash_bytes(read_file_or_empty(file));
  return sim::digest_text(sum);
}

bool RunSession::exchanges_results() const {
  return flags_.shard || !flags_.results.empty() || flags_.format == Format::jsonl;
}

const RunOrigin& RunSession::origin_of(const Scenario& scenario) {
  const auto [entry, is_new] = origins_.try_emplace(scenario.hash);
  if (!is_new) return entry->second;
  std::string programs = scenario.traits().runs_processes ? "" : own_code_;
  if (exchanges_results()) {
    for (const auto& [name, hash] : scenario.backend->code_hashes()) programs += hash;
  }
  return entry->second = {sim::digest_text(scenario.hash), overrides_text(), sim_version(),
                          programs.empty() ? "" : sim::digest_text(sim::hash_bytes(programs))};
}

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

// A failure of another build counts too, because the command does not run its seed again.
void RunSession::check_omitted_failures(const ValidatedScenario& validated) {
  const SeedRange range = flags_.seeds_for(validated.scenario).range;
  for (const auto& [origin, source] : shard_results_.sources()) {
    if (origin.scenario_hash != origin_of(validated.scenario).scenario_hash) continue;
    for (const auto& [seed, failure] : source.failures) {
      if (seed >= range.first && seed <= range.last) continue;
      return report_unchecked(
          validated.file, "--results has a failure of " + validated.scenario.name + " in seed " +
                              std::to_string(seed) +
                              ", which this command omits; repeat the shards' --seeds");
    }
  }
}

// The command runs the seeds of another build again, but not those of another scenario.
void RunSession::check_unused_failures(const std::vector<ValidatedScenario>& scenarios) {
  for (const auto& [origin, source] : shard_results_.sources()) {
    const bool is_covered = std::ranges::any_of(scenarios, [&](const ValidatedScenario& each) {
      const RunOrigin& own = origin_of(each.scenario);
      return own == origin ||
             (own.scenario_hash == origin.scenario_hash && own.overrides == origin.overrides &&
              (flags_.seeds || source.timed_shards.empty()));
    });
    std::vector<KnownFailure> known;
    for (const ValidatedScenario& each : scenarios) {
      if (each.scenario.name == source.scenario && !each.scenario.guards)
        known = each.scenario.known_failures;
    }
    const std::size_t count = failed_seeds(source, known).size();
    if (is_covered || count == 0) continue;
    report_unchecked(source.first_file.string(),
                     source.first_file.string() + " has results of " + source.scenario +
                         " with other flags, programs or another scenario, including " +
                         counted(count, "failure") + "; merge them separately, or remove them");
  }
}

void RunSession::check_results(const std::vector<ValidatedScenario>& scenarios) {
  if (flags_.results.empty()) return;
  check_unused_failures(scenarios);
  if (flags_.seeds) {  // The command runs the missing seeds itself.
    for (const ValidatedScenario& each : scenarios) check_omitted_failures(each);
    return;
  }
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
    }
  }
}

}  // namespace ordeal::tools
