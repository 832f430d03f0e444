#include "tools/analysis/shrink/regression.hpp"

#include <algorithm>

#include "tools/analysis/shrink/explicit_run.hpp"
#include "tools/core/crash/watchdog.hpp"
#include "tools/core/run/regression_conditions.hpp"

namespace ordeal::tools {

bool has_failed(const RunResult& result) {
  if (result.verdict == RunVerdict::violation) return true;
  return result.failure && result.failure->kind != sim::FailureKind::script &&
         result.failure->kind != sim::FailureKind::spin;
}

namespace {

// Returns true if any client was served. A rejection by the replicated object counts as a response.
bool has_answered(const RunResult& result) {
  return std::ranges::any_of(result.clients.waits, &ClientWait::is_served);
}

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

// A run of traced programs may pass only because this is another machine, so it is never enough.
std::uint64_t passing_runs_needed(const Scenario& regression) {
  constexpr std::uint64_t kTracedRunsMin = 5;
  const bool depends_on_machine = regression.determinism() == protocols::Determinism::same_machine;
  return std::max<std::uint64_t>(regression.guards->runs, depends_on_machine ? kTracedRunsMin : 1);
}

// Returns true if the programs are known to be those that failed. No number of passing runs then
// shows a fix.
bool has_unchanged_programs(const Scenario& regression) {
  const BinaryHashes& kept = regression.guards->binaries;
  return !kept.empty() && changed_binaries_text(kept, regression).empty();
}

std::uint64_t replay_runs_max(const Scenario& regression) {
  const std::uint64_t needed = passing_runs_needed(regression);
  return regression.traits().has_slow_runs ? 4 * needed : 1'000 + 20 * needed;
}

}  // namespace

Scenario regression_variation(const Scenario& regression, std::uint64_t k) {
  Scenario near = regression;
  if (k == 0) return near;
  near.seeds = {k, k};
  near.randomness = sim::Randomness::drawn;
  if (!near.thread_pauses.empty() && k % 2 == 0) {  // Their sites may have moved.
    near.thread_pauses.clear();
    near.has_random_thread_pauses = true;
  }
  if (near.traits().has_fixed_configuration) return near;
  if (k % 3 == 1) near = at_pace(std::move(near), 2, 1);
  if (k % 3 == 2) near = at_pace(std::move(near), 1, 2);
  return with_more_clients(std::move(near), static_cast<int>(k / 3 % 3),
                           static_cast<int>(k / 9 % 3));
}

RegressionResult replay_regression(const Scenario& regression, const RunFirstSeed& run) {
  const std::uint64_t most = replay_runs_max(regression);
  const bool is_unchanged = has_unchanged_programs(regression);
  const std::uint64_t needed = is_unchanged ? most : passing_runs_needed(regression);
  RegressionResult replay;
  replay.scenario = regression;
  bool is_answered = false;
  while (replay.runs < most && replay.reached < needed && Watchdog::interrupted() == 0) {
    const Scenario near = regression_variation(regression, replay.runs);
    const RunResult result = run(near);
    ++replay.runs;
    if (result.failure && result.failure->kind == sim::FailureKind::spin) {
      replay.missing = result.failure->message;
      return replay;
    }
    if (has_failed(result)) {
      replay.regression_status = RegressionStatus::fails;
      replay.is_variation = replay.runs != 1;
      replay.scenario = near;
      return replay;
    }
    is_answered = is_answered || !result.clients.has_requests || has_answered(result);
    const std::string missing = describe_unmet_conditions(near, result);
    if (replay.runs == 1) replay.missing = missing;
    if (missing.empty()) ++replay.reached;
  }
  if (is_unchanged) {
    if (replay.missing.empty()) replay.missing = "the saved run does not replay on this machine";
  } else if (replay.reached < needed) {
    if (replay.missing.empty())
      replay.missing = "too few runs reach the trigger; the minimum is " + std::to_string(needed);
  } else if (is_answered || has_answered(run(without_faults(regression)))) {
    replay.regression_status = RegressionStatus::fixed;
  } else {
    replay.missing = "no client gets a response, even without the faults";
  }
  return replay;
}

}  // namespace ordeal::tools
