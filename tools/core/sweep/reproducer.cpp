#include "tools/core/sweep/reproducer.hpp"

#include <algorithm>

#include "tools/core/crash/guarded_run.hpp"
#include "tools/core/crash/watchdog.hpp"

namespace ordeal::tools {

Recurrence recurrence_of(const RunResult& result, const FailureKey& key, sim::Time due) {
  if (result.has(key)) return Recurrence::same_failure;
  // A run that leaves its script has not staged the failure, which is an outcome in itself.
  const bool is_aborted = result.failure && result.failure->kind != sim::FailureKind::script;
  if (!is_aborted && result.ended_by.empty()) return Recurrence::no_failure;
  const bool is_unchecked = std::ranges::any_of(result.checks, [&](const CheckResult& check) {
    return check.name == key.check && check.verdict == RunVerdict::inconclusive;
  });
  return is_unchecked || sim::Time{result.simulated} <= due ? Recurrence::undecided
                                                            : Recurrence::no_failure;
}

sim::Overrides Variation::all_overrides() const {
  sim::Overrides all = overrides;
  for (const std::string& id : disabled_faults) all["faults/" + id + "/happens"] = "false";
  return all;
}

sim::Time failure_time(const RunRecord& record, const FailureKey& key) {
  const auto failure = std::ranges::find(record.failures, key, &RunFailure::key);
  return failure == record.failures.end() ? sim::kEndOfTime
                                          : sim::Time{sim::Duration(failure->at_ns)};
}

RunResult run_first_seed(const Scenario& scenario, const protocols::ProtocolSpec& spec,
                         RunOptions options) {
  options.seed = scenario.seeds.first;
  std::optional<sim::StackPool> stacks;
  if (options.stacks == nullptr) options.stacks = &stacks.emplace(scenario.stack_size);
  return run_guarded(scenario, spec, options);
}

Reproducer::Reproducer(Scenario scenario, const protocols::ProtocolSpec& spec,
                       const RunRecord& original, sim::Overrides overrides,
                       const std::optional<FailureKey>& key) {
  const FailureKey wanted = key.value_or(original.key);
  scenario.focus = FailurePattern::exactly(wanted);
  const auto stacks = std::make_shared<sim::StackPool>(scenario.stack_size);
  run_ = [=, &spec, seed = original.seed,
          due = failure_time(original, wanted)](const Variation& variation) {
    if (Watchdog::interrupted()) return Reproduction();
    RunOptions options;
    options.seed = seed;
    options.overrides = variation.all_overrides();
    options.overrides.insert(overrides.begin(), overrides.end());
    options.on_event = variation.on_event;
    options.stacks = stacks.get();
    const RunResult result = run_guarded(scenario, spec, options);
    if (Watchdog::interrupted()) return Reproduction();
    return Reproduction{recurrence_of(result, wanted, due), record_of(scenario, result)};
  };
}

}  // namespace ordeal::tools
