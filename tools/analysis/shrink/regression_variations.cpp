#include "tools/analysis/shrink/regression_variations.hpp"

#include <algorithm>
#include <utility>

#include "sim/core/hash.hpp"
#include "tools/analysis/shrink/explicit_run.hpp"
#include "tools/analysis/shrink/fault_events.hpp"
#include "tools/analysis/shrink/fault_model.hpp"
#include "tools/analysis/shrink/regression.hpp"
#include "tools/analysis/shrink/regression_source.hpp"
#include "tools/core/scenario/former_names.hpp"
#include "tools/core/scenario/load.hpp"
#include "tools/core/scenario/print.hpp"
#include "tools/core/session/fuzzing.hpp"

namespace ordeal::tools {
namespace {

// Scales the start times and durations of faults and steps by `times / parts`. The run time is
// never reduced.
Scenario at_pace(Scenario scenario, int times, int parts) {
  const auto change = [&](sim::Duration& span) { span = span * times / parts; };
  const auto change_time = [&](std::optional<sim::Time>& time) {
    if (time) time = sim::Time{} + time->time_since_epoch() * times / parts;
  };
  for (sim::PlannedFault& fault : scenario.faults) {
    change_time(fault.at);
    if (fault.lasts) change(*fault.lasts);
  }
  for (Step& step : scenario.steps) {
    change_time(step.at);
    change(step.duration);
  }
  if (times > parts) change(scenario.run_time);
  return scenario;
}

// Adds clients before and after the existing ones. With `before` = 1, "c1" becomes "c2" and
// therefore contacts a different server first.
Scenario with_more_clients(Scenario scenario, int before, int after) {
  scenario.clients.count += before + after;
  for (Step& step : scenario.steps) {
    if (step.client.size() < 2 || step.client == kOperator) continue;
    step.client = "c" + std::to_string(std::stoi(step.client.substr(1)) + before);
  }
  return scenario;
}

// Delays all timed faults alike, by up to the time of the first. A fault that only counts events
// waits for up to three times as many.
void delay_faults(Scenario& scenario, std::uint64_t random) {
  std::optional<sim::Duration> delay;
  for (sim::PlannedFault& fault : scenario.faults) {
    if (!fault.at) {
      fault.trigger->count += random % (2 * fault.trigger->count + 1);
      continue;
    }
    if (!delay) delay = fault.at->time_since_epoch() / 1'024 * static_cast<int>(random % 1'024);
    *fault.at += *delay;
  }
  scenario.run_time += delay.value_or(sim::Duration{});
}

// Pauses the script for 1 ms to 1 s before most of its steps, so that a node that has become slower
// still handles one step before the next begins. A pause beside `until` would miss the event.
void pause_between_steps(Scenario& scenario, std::uint64_t k) {
  Step pause;
  pause.duration = std::chrono::milliseconds(1 << 2 * ((k + 2) % 6));
  const auto is_timed = [](const Step& step) {
    return step.at || step.kind == StepKind::until || step.kind == StepKind::wait;
  };
  std::vector<Step> steps;
  for (const Step& step : scenario.steps) {
    if (!steps.empty() && !is_timed(steps.back()) && !is_timed(step) &&
        sim::mix(sim::mix(k) + steps.size()) % 4 != 0) {
      steps.push_back(pause);
      scenario.run_time += pause.duration;
    }
    steps.push_back(step);
  }
  scenario.steps = std::move(steps);
}

// Returns `scenario` as loading it gives it, with the k-th guess for the names that no longer
// exist.
std::optional<Scenario> reloaded(Scenario scenario, std::uint64_t k) {
  const RegressionGuard guards = *scenario.guards;
  scenario.guards->original.reset();
  std::optional<Scenario> loaded =
      load_scenario_text("-", resolved_text(scenario), scenario.backend->spec(), {},
                         {.allows_programs = scenario.traits().runs_processes, .renaming = k})
          .scenario;
  if (!loaded) return std::nullopt;
  scenario.guards = guards;
  scenario.faults = loaded->faults;
  scenario.random_faults = loaded->random_faults;
  scenario.each_fault = loaded->each_fault;
  scenario.steps = loaded->steps;
  return scenario;
}

// Each seed gets a start-up of its own. Runs of one trunk would be a single sample of a bug that
// depends on it.
Scenario reseeded(Scenario scenario, std::uint64_t k) {
  constexpr std::uint64_t kPrime = 2'147'483'647;  // Spreads the first runs over an enumeration.
  if (scenario.renamings > 1) scenario = reloaded(scenario, k).value_or(scenario);
  const std::uint64_t seed =
      scenario.each_fault ? k * kPrime % scenario.each_fault->combinations() + 1 : k;
  scenario.seeds = {seed, seed};
  scenario.randomness = sim::Randomness::drawn;
  if (has_trunk(scenario)) scenario.branch.from = seed;
  return scenario;
}

Scenario varied(Scenario scenario, std::uint64_t k) {
  if (has_performance_limit(scenario)) return scenario;
  if (!scenario.thread_pauses.empty() && k % 2 == 0) {  // Their sites may have moved.
    scenario.thread_pauses.clear();
    scenario.has_random_thread_pauses = true;
  }
  const bool is_fixed = scenario.server_traits().has_fixed_configuration;
  if (k % (is_fixed ? 2 : 4) == 1) delay_faults(scenario, sim::mix(k));
  if (k % 2 == 0) pause_between_steps(scenario, k / 2);
  if (is_fixed) return scenario;
  if (k % 3 == 1) scenario = at_pace(std::move(scenario), 2, 1);
  if (k % 3 == 2) scenario = at_pace(std::move(scenario), 1, 2);
  if (scenario.clients.count == 0) return scenario;
  return with_more_clients(std::move(scenario), static_cast<int>(k / 3 % 3),
                           static_cast<int>(k / 9 % 3));
}

// Appends copies of the fault phase, unless a fault never ends.
void repeat_faults(Scenario& scenario, int copies) {
  const std::vector<sim::PlannedFault> faults = scenario.faults;
  sim::Duration period = scenario.run_time;
  for (const sim::PlannedFault& fault : faults) {
    if (!fault.lasts) return;
    period = std::max(period, scenario.run_time + *fault.lasts);
  }
  for (int copy = 1; copy <= copies; ++copy) {
    for (sim::PlannedFault fault : faults) {
      fault.id = "again" + std::to_string(scenario.faults.size());
      fault.at = fault.at.value_or(sim::Time{}) + copy * period;
      scenario.faults.push_back(std::move(fault));
    }
  }
  scenario.run_time += copies * period;
}

Scenario with_repeated_episode(const Scenario& original, std::uint64_t k) {
  Scenario later = original;
  const sim::Duration delay = later.run_time / 256 * static_cast<int>(sim::mix(k + 1) % 1'024);
  repeat_faults(later, 3);
  for (sim::PlannedFault& fault : later.faults) fault.at = fault.at.value_or(sim::Time{}) + delay;
  later.run_time += delay;
  return reloaded(std::move(later), 0).value_or(original);
}

// Leaves `drawn` with the checks of `regression` and the further `properties`, as far as they
// apply.
void select_checks(const Scenario& regression, const Strings& properties, Scenario& drawn) {
  const auto is_kept = [&](const std::string& name) {
    return std::ranges::contains(regression.checks, name, &Check::name);
  };
  std::erase_if(drawn.checks, [&](const Check& check) { return !is_kept(check.name); });
  if (drawn.traits().runs_processes) return;
  // The properties may depend on the drawn settings.
  std::erase_if(drawn.checks, [](const Check& check) { return check.is<PropertyCheck>(); });
  for (const std::string& name : declared_properties(drawn, drawn.backend->spec())) {
    if (contains(properties, name) || is_kept(name)) add_property(name, drawn);
  }
}

Scenario in_unvaried_original(const Scenario& regression, std::uint64_t k) {
  Scenario original = *regression.guards->original;
  original.name = regression.name;
  original.known_failures = regression.known_failures;
  original.guards = regression.guards;
  std::erase_if(original.guards->reached, [](const FailureCondition& condition) {
    return condition.kind == FailureCondition::Kind::fault;  // of the saved run
  });
  if (k == 0) return original;
  // A sweep disables the random faults of another bug, which have these names only in that seed.
  for (const sim::RandomFaults& random : original.random_faults) {
    std::erase_if(original.overrides, [&](const auto& entry) {
      return entry.first.starts_with("faults/" + random.id + '/') &&
             entry.first.ends_with("/happens");
    });
  }
  return reseeded(std::move(original), k);
}

// Returns `run` with the name, the known failures and the guard of the original scenario.
Scenario with_guard_of(const Scenario& regression, Scenario run) {
  const Scenario original = in_original(regression, 0);
  run.name = original.name;
  run.known_failures = original.known_failures;
  run.guards = original.guards;
  return run;
}

}  // namespace

Scenario near_saved_run(const Scenario& regression, std::uint64_t k) {
  return k == 0 ? regression : varied(reseeded(regression, k), k);
}

Scenario in_original(const Scenario& regression, std::uint64_t k) {
  Scenario original = in_unvaried_original(regression, k);
  if (k == 0) return original;
  const bool is_scripted = original.random_faults.empty() && !original.each_fault &&
                           !(fault_ids(original).empty() && original.steps.empty());
  return is_scripted && k % 2 == 0 ? varied(std::move(original), k / 2) : original;
}

Scenario in_fault_model(const Scenario& regression, std::uint64_t k) {
  const Scenario run = in_original(regression, k);
  return FaultModel(*regression.guards->original).find_harsher_fault(run)
             ? in_unvaried_original(regression, k)
             : run;
}

Scenario with_more_work(const Scenario& regression, std::uint64_t k) {
  constexpr int kFactor = 4;
  Scenario run = in_unvaried_original(regression, k);
  auto& workload = run.workload;
  if (workload.operations_max) *workload.operations_max *= kFactor;
  if (k % 2 == 1 && workload.operations_per_minute != 0) {
    workload.operations_per_minute *= kFactor;
    return run;
  }
  for (sim::PlannedFault& fault : run.faults) {
    if (fault.at) fault.at = sim::Time{} + fault.at->time_since_epoch() * kFactor;
  }
  run.run_time *= kFactor;
  return run;
}

Scenario in_plain_sweep(const Scenario& regression, std::uint64_t k) {
  Scenario original = in_original(regression, 0);
  const std::uint64_t first = original.seeds.first;
  const std::uint64_t seed = first == 1 ? 1 + k : k % 2 == 0 ? first + k / 2 : 1 + k / 2;
  original.seeds = {seed, seed};
  return original;
}

Scenario at_drawn_times(const Scenario& regression, std::uint64_t k) {
  const Scenario original = in_fault_model(regression, k);
  Scenario timed = original;
  for (sim::PlannedFault& fault : timed.faults) {
    if (!std::exchange(fault.trigger, std::nullopt)) continue;
    const sim::Time armed = fault.at.value_or(sim::Time{});
    k = sim::mix(k + 1);
    fault.at = armed + (sim::Time{timed.run_time} - armed) / 1'024 * static_cast<int>(k % 1'024);
  }
  std::ranges::stable_sort(timed.faults, {}, &sim::PlannedFault::at);
  // The loader rejects a target that depends on the event.
  return reloaded(std::move(timed), 0).value_or(original);
}

Scenario in_later_episodes(const Scenario& regression, std::uint64_t k) {
  return with_repeated_episode(in_original(regression, 4 * k + 1), 2 * k);
}

Scenario in_longer_episodes(const Scenario& regression, std::uint64_t k) {
  const int tenths = 11 + static_cast<int>(sim::mix(k) % 10);
  return with_repeated_episode(at_pace(in_original(regression, 4 * k - 1), tenths, 10), 2 * k - 1);
}

Scenario over_whole_run(const Scenario& regression, std::uint64_t k) {
  Scenario longer = in_original(regression, 2 * k + 1);
  const RunResult result = run_and_confirm(longer);
  const auto added =
      std::max<sim::Duration>(result.simulated - result.setup_time - longer.run_time, {});
  longer.run_time += added;
  for (sim::PlannedFault& fault : longer.faults) {
    if (fault.at) *fault.at += added / 1'024 * static_cast<int>(sim::mix(k) % 1'024);
  }
  return longer;
}

Scenario in_rebuilt_original(const Scenario& regression, std::uint64_t k) {
  constexpr std::uint64_t kFirstSeed = 1'000'000;  // beyond those of near_saved_run()
  const Scenario near = near_saved_run(regression, kFirstSeed + k);
  const auto is_drawn = [](const Step& step) { return step.kind == StepKind::begin && step.at; };
  if (near.steps.empty() || !std::ranges::all_of(near.steps, is_drawn)) return near;
  Scenario rebuilt = near;
  rebuilt.steps.clear();
  rebuilt.workload.operations_max.reset();
  // Shrinking has dropped the rate, and clients without pauses would exhaust the budget.
  if (rebuilt.workload.operations_per_minute == 0) rebuilt.workload.operations_per_minute = 30 * 60;
  if (!rebuilt.traits().runs_processes) repeat_faults(rebuilt, 3);
  return reloaded(std::move(rebuilt), k).value_or(near);
}

RunFamily with_properties(const RunFamily& family, const std::vector<std::string>& names) {
  return [family, names](const Scenario& regression, std::uint64_t k) {
    Scenario scenario = family(regression, k);
    for (const std::string& name : names) add_property(name, scenario);
    return scenario;
  };
}

RunFamily in_fuzzed_source(const Scenario& regression, const std::vector<std::string>& fixed) {
  std::optional<Scenario> source = fuzzed_scenario(regression, fixed);
  if (!source) return nullptr;
  return [source = std::move(*source)](const Scenario& kept, std::uint64_t k) {
    Scenario run = source;
    run.drawn.reset();
    run.expect = {};
    run.seeds = {k, k};
    return with_guard_of(kept, std::move(run));
  };
}

RunFamily in_new_draws(const Scenario& regression, const std::vector<std::string>& properties,
                       const std::vector<std::string>& fixed) {
  const std::optional<Scenario> fuzzed = fuzzed_scenario(regression, fixed);
  const std::shared_ptr<const Fuzzer> fuzzer = fuzzed ? fuzzer_like(*fuzzed, fixed) : nullptr;
  if (!fuzzer) return nullptr;
  return [fuzzer, properties](const Scenario& kept, std::uint64_t k) {
    Scenario drawn = drawn_scenario(*fuzzer, k);
    select_checks(kept, properties, drawn);
    return with_guard_of(kept, std::move(drawn));
  };
}

std::optional<Scenario> after_slow_start(const Scenario& scenario, const RunResult& result) {
  if (!scenario.traits().runs_processes) return std::nullopt;
  const auto& operations = result.history.operations();
  const auto is_update = [](const checkers::Operation& each) {
    return each.function != checkers::Function::read;
  };
  const bool has_updates = std::ranges::any_of(operations, is_update);
  const auto served = std::ranges::find_if(operations, [&](const checkers::Operation& each) {
    return each.is_ok() && is_update(each) == has_updates;
  });
  const bool has_workload = scenario.clients.count != 0;
  if (has_workload ? scenario.workload.is_script_only() : !scenario.steps.empty())
    return std::nullopt;
  const sim::Duration first_service =
      served != operations.end() ? sim::Duration(served->completed_ns) : result.simulated;
  const sim::Duration delay =
      (has_workload ? first_service : result.cluster.startup) - result.setup_time;
  if (delay >= kRecoveryTimeMax) return std::nullopt;
  if (3 * delay < scenario.run_time) return std::nullopt;
  Scenario later = scenario.random_faults.empty() && !scenario.each_fault
                       ? scenario
                       : with_effective_faults(scenario, result);
  later.run_time += delay;
  for (sim::PlannedFault& fault : later.faults) {
    if (fault.at) *fault.at += delay;
  }
  return later;
}

}  // namespace ordeal::tools
