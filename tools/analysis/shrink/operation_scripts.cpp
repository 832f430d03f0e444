#include "tools/analysis/shrink/operation_scripts.hpp"

#include <algorithm>
#include <map>
#include <set>

#include "tools/analysis/shrink/explicit_run.hpp"
#include "tools/core/report/violation_context.hpp"
#include "tools/core/sweep/reproducer.hpp"
#include "tools/core/workload/commands.hpp"

namespace ordeal::tools {
namespace {

Scenario with_only_culprits(Scenario script, const RunResult& result, const CheckResult& check) {
  std::set<sim::Time> witness;
  if (check.report) {
    for (const checkers::OperationId id : check.report->witness)
      witness.emplace(sim::Duration(result.history.operation(id).invoked_ns));
  }
  const Step last = script.steps.back();
  std::erase_if(script.steps, [&](const Step& step) {
    if (!witness.empty()) return !witness.contains(*step.at);
    return step.at != last.at && !mentions_key_of(step.operation.key, last.operation.key);
  });
  return script;
}

}  // namespace

std::vector<Scenario> operation_scripts(const Scenario& run, const protocols::ProtocolSpec& spec) {
  const RunResult result = run_first_seed(run, spec, {.list_decisions = true});
  const Scenario whole =
      with_operations_as_steps(with_effective_faults(run, result), result, Recovery::unchanged);
  const CheckResult* check = result.leading_check();
  if (!run.steps.empty() || check == nullptr) return {whole};
  const sim::Time end = window_of(result, *check).end;
  Scenario prefix = whole;
  std::erase_if(prefix.steps, [&](const Step& step) { return step.at >= end; });
  std::erase_if(prefix.faults, [&](const sim::PlannedFault& fault) { return fault.at > end; });
  if (prefix.steps.empty()) return {whole};
  const sim::Duration needed =
      std::max(end.time_since_epoch(), run.branch.at.value_or(sim::Duration()));
  prefix.run_time = std::min<sim::Duration>(
      whole.run_time, std::chrono::floor<std::chrono::seconds>(needed) + std::chrono::seconds(1));
  return {with_only_culprits(prefix, result, *check), prefix, whole};
}

std::vector<Scenario> without_idle_clients(Scenario script) {
  constexpr int kSeedCount = 4;
  std::map<std::string, std::string> names;
  for (Step& step : script.steps) {
    if (!step.client.starts_with('c')) continue;
    step.client =
        names.try_emplace(step.client, 'c' + std::to_string(names.size() + 1)).first->second;
  }
  if (names.empty() || std::ssize(names) >= script.clients.count) return {};
  script.clients.count = static_cast<int>(names.size());
  std::vector<Scenario> variations;
  for (int i = 0; i < kSeedCount; ++i) {
    variations.push_back(script);
    script.seeds.first = ++script.seeds.last;
  }
  return variations;
}

}  // namespace ordeal::tools
