#include "tools/analysis/shrink/explicit_run.hpp"

#include <algorithm>
#include <map>
#include <string_view>

#include "tools/core/run/programs.hpp"
#include "tools/core/run/recovery.hpp"

namespace ordeal::tools {
namespace {

bool is_of_a_plan(const std::string& decision) {
  return decision.starts_with("faults/") && decision.ends_with("/happens");
}

std::vector<sim::PlannedFault> effective_faults(const Scenario& scenario, const RunResult& result) {
  std::vector<sim::PlannedFault> faults;
  std::map<std::string_view, const sim::PlannedFault*> plan;
  for (const sim::PlannedFault& planned : result.choices.plan) plan.emplace(planned.id, &planned);
  for (const sim::FaultRecord& record : result.faults) {
    const auto planned = plan.find(record.id);
    if (planned == plan.end() || !record.affected_any_node) continue;
    sim::PlannedFault& fault = faults.emplace_back(*planned->second);
    const sim::Duration rest = sim::Time{result.setup_time} + scenario.run_time - record.began;
    if (record.ended && (!fault.lasts || *fault.lasts > rest)) fault.lasts = rest;
  }
  // A fault has no record if the code under test crashed as it began, for example in a destructor.
  if (!result.failure || result.failure->crash_slice == 0) return faults;
  for (const sim::PlannedFault& planned : result.choices.plan) {
    const bool is_due = !planned.at || *planned.at + result.setup_time <= result.failure->time;
    const bool has_begun = std::ranges::contains(result.faults, planned.id, &sim::FaultRecord::id);
    if (is_due && !has_begun) faults.push_back(planned);
  }
  return faults;
}

}  // namespace

Scenario with_effective_faults(Scenario scenario, const RunResult& result) {
  scenario.faults = effective_faults(scenario, result);
  scenario.random_faults.clear();
  scenario.each_fault.reset();
  return scenario;
}

Scenario with_operations_as_steps(Scenario scenario, const RunResult& result, Recovery recovery) {
  if (!scenario.steps.empty() || result.choices.requests.empty()) return scenario;
  scenario.steps = result.choices.requests;
  scenario.workload.operations_max = 0;
  if (recovery == Recovery::as_steps) {
    scenario.workload.final_reads = FinalReads::none;
    const sim::Duration longest = longest_prolongation(scenario) + longest_recovery(scenario);
    scenario.run_time +=
        std::max(scenario.recovery_time, std::min(longest, result.simulated - scenario.run_time));
    set_recovery_time(scenario, {});
  } else if (result.clients.recovery.workload_end !=
             sim::kEndOfTime) {  // It may have been prolonged.
    scenario.run_time =
        std::max(scenario.run_time, result.clients.recovery.workload_end - sim::Time{});
  }
  std::erase_if(scenario.steps,
                [&](const Step& step) { return *step.at >= sim::Time{} + scenario.run_time; });
  return scenario;
}

Scenario explicit_run(const Scenario& scenario, const RunResult& result, Recovery recovery) {
  Scenario out = with_effective_faults(scenario, result);
  out.seeds = {1, 1};
  out.randomness = sim::Randomness::none;
  if (!result.ended_by.empty()) out.run_time = result.simulated;
  out.overrides.clear();
  for (const sim::DecisionRecord& decision : result.choices.decisions) {
    if (is_of_a_plan(decision.name)) continue;
    out.overrides[decision.name] = decision.value;
  }
  for (const auto& [name, values] : std::exchange(out.randomized_settings, {})) {
    if (const auto drawn = out.overrides.extract("settings/" + name)) {
      out.settings[name] = drawn.mapped();
    }
  }
  return with_operations_as_steps(std::move(out), result, recovery);
}

Scenario with_drawn_settings(Scenario scenario) {
  sim::Decisions decisions(trunk_seed(scenario, scenario.seeds.first), scenario.overrides,
                           scenario.randomness);
  scenario.settings = draw_settings(scenario, decisions);
  for (const auto& [name, values] : std::exchange(scenario.randomized_settings, {}))
    scenario.overrides.erase("settings/" + name);
  return scenario;
}

Scenario without_faults(Scenario scenario) {
  scenario.random_faults.clear();
  scenario.each_fault.reset();
  return without_faults(std::move(scenario), [](const sim::PlannedFault&) { return true; });
}

Scenario without_faults(Scenario scenario,
                        const std::function<bool(const sim::PlannedFault&)>& is_removed) {
  std::erase_if(scenario.faults, is_removed);
  std::erase_if(scenario.steps, [&](const Step& step) {
    return step.kind == StepKind::fault && is_removed(step.fault);
  });
  const std::vector<std::string> kept = fault_ids(scenario);
  std::erase_if(scenario.steps, [&](const Step& step) {
    return step.kind == StepKind::end && !std::ranges::contains(kept, step.name);
  });
  return scenario;
}

void set_recovery_time(Scenario& scenario, sim::Duration recovery_time) {
  scenario.recovery_time = scenario.recovery_time_max = recovery_time;
  if (recovery_time != sim::Duration::zero()) return;
  std::erase_if(scenario.checks, [](const Check& check) { return check.is<ProgressCheck>(); });
}

}  // namespace ordeal::tools
