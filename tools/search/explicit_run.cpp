#include "tools/search/explicit_run.hpp"

#include <algorithm>

namespace ordeal::tools {
namespace {

bool is_of_a_plan(const std::string& decision) {
  return decision.starts_with("faults/") && decision.ends_with("/happens");
}

}  // namespace

std::vector<sim::PlannedFault> effective_faults(const Scenario& scenario, const RunResult& result) {
  std::vector<sim::PlannedFault> faults;
  for (const sim::FaultRecord& record : result.faults) {
    const auto planned = std::ranges::find(result.plan, record.id, &sim::PlannedFault::id);
    if (planned == result.plan.end() || !record.affected_any_node) continue;
    sim::PlannedFault& fault = faults.emplace_back(*planned);
    const sim::Duration rest = sim::Time{} + scenario.run_time - record.began;
    if (record.ended && (!fault.lasts || *fault.lasts > rest)) fault.lasts = rest;
  }
  // A fault has no record if the code under test crashed as it began, for example in a destructor.
  if (!result.failure || result.failure->crash_slice == 0) return faults;
  for (const sim::PlannedFault& planned : result.plan) {
    const bool is_due = !planned.at || *planned.at <= result.failure->time;
    const bool has_begun =
        std::ranges::count(result.faults, planned.id, &sim::FaultRecord::id) != 0;
    if (is_due && !has_begun) faults.push_back(planned);
  }
  return faults;
}

Scenario explicit_run(const Scenario& scenario, const RunResult& result, Recovery recovery) {
  Scenario out = scenario;
  out.seeds = {1, 1};
  out.randomness = sim::Randomness::none;
  out.random_faults.clear();
  out.each_fault.reset();
  out.faults = effective_faults(scenario, result);
  out.overrides.clear();
  for (const sim::DecisionRecord& decision : result.decisions) {
    if (is_of_a_plan(decision.name)) continue;
    out.overrides[decision.name] = decision.value;
  }
  for (const auto& [name, values] : std::exchange(out.randomized_settings, {})) {
    if (const auto drawn = out.overrides.extract("settings/" + name)) {
      out.settings[name] = drawn.mapped();
    }
  }
  if (!scenario.steps.empty() || result.requests.empty()) return out;
  out.steps = result.requests;
  out.workload.operations_max = 0;
  if (recovery == Recovery::unchanged) {
    std::erase_if(out.steps,
                  [&](const Step& step) { return *step.at >= sim::Time{} + out.run_time; });
    return out;
  }
  out.workload.final_reads = FinalReads::none;
  out.run_time += std::exchange(out.recovery_time, {});
  return out;
}

}  // namespace ordeal::tools
