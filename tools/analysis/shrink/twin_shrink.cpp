#include "tools/analysis/shrink/twin_shrink.hpp"

#include <algorithm>

#include "tools/analysis/shrink/explicit_run.hpp"
#include "tools/analysis/shrink/server_shrink.hpp"
#include "tools/core/crash/guarded_run.hpp"
#include "tools/core/workload/commands.hpp"

namespace ordeal::tools {
namespace {

// Returns scripts for the run, the shortest first: the commands up to the violation that have the
// key of the last one, all commands up to the violation, and all commands.
std::vector<Scenario> scripts_of(const Scenario& run, const protocols::ProtocolSpec& spec) {
  RunOptions options;
  options.list_decisions = true;
  options.seed = run.seeds.first;
  const RunResult result = run_guarded(run, spec, options);
  const Scenario whole =
      with_operations_as_steps(with_effective_faults(run, result), result, Recovery::unchanged);
  const CheckResult* check = result.leading_check();
  if (!run.steps.empty() || check == nullptr || !check->property) return {whole};
  const sim::Time end = check->property->first_violation_at;
  Scenario prefix = whole;
  std::erase_if(prefix.steps, [&](const Step& step) { return step.at >= end; });
  std::erase_if(prefix.faults, [&](const sim::PlannedFault& fault) { return fault.at > end; });
  if (prefix.steps.empty()) return {whole};
  const sim::Duration needed =
      std::max(end.time_since_epoch(), run.branch.at.value_or(sim::Duration()));
  prefix.run_time = std::chrono::floor<std::chrono::seconds>(needed) + std::chrono::seconds(1);
  Scenario one_key = prefix;
  std::erase_if(one_key.steps, [&](const Step& step) {
    const Step& last = prefix.steps.back();
    return step.at != last.at && !mentions_key_of(step.operation.key, last.operation.key);
  });
  return {one_key, prefix, whole};
}

}  // namespace

std::optional<ShrinkResult> shrink_twin_run(CandidateRunner& runner, const Scenario& run,
                                            ShrinkOptions options) {
  if (!options.known || !runner.first({*options.known})) {
    const std::optional<ShrinkResult> scripted = runner.first(scripts_of(run, runner.spec()));
    options.known = scripted ? std::optional(scripted->scenario) : std::nullopt;
  }
  return shrink_server_run(runner, run, options);
}

}  // namespace ordeal::tools
