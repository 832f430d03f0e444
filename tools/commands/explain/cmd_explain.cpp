#include <algorithm>
#include <nlohmann/json.hpp>

#include "tools/analysis/explain/failure_probability_text.hpp"
#include "tools/analysis/failure/causes.hpp"
#include "tools/analysis/shrink/counterexample_file.hpp"
#include "tools/analysis/shrink/counterexample_text.hpp"
#include "tools/commands/reference/read_reference.hpp"
#include "tools/commands/shrink/counterexample_json.hpp"
#include "tools/core/cli/commands.hpp"
#include "tools/core/cli/run_flags.hpp"
#include "tools/core/report/run_report.hpp"
#include "tools/core/report/violation_context.hpp"
#include "tools/core/run/crash_codes.hpp"
#include "tools/core/scenario/load.hpp"
#include "tools/core/scenario/load_checks.hpp"

namespace ordeal::tools {
namespace {

constexpr std::uint64_t kContinuedEvents = 1'000'000;  // per resume point; at most about 1 s

// Returns the time at which the check that determines the run's verdict was violated, or the last
// instant before a crash.
sim::Time broken_at(const RunResult& result) {
  const sim::Time end = result.failure ? result.failure->time - sim::Duration(1) : sim::kEndOfTime;
  return result.has_crashed() ? end : std::min(end, window_of(result, *result.leading_check()).end);
}

// Returns the violation that continuations are tested for; none for a crash.
Expectation violation_of(const RunResult& result) {
  if (result.has_crashed()) return {};
  const CheckResult& check = *result.leading_check();
  return {.violation = true, .violation_name = check.property ? check.name : check.code};
}

// The original run, and the rate at which it fails when it is resumed with new seeds.
struct ResumedRun {
  RunResult result;
  FailureProbability probability;
};

// Finds when the failure became likely, or returns nullopt. Uses the original run, because the
// counterexample may have no randomness left to vary.
std::optional<ResumedRun> resume(const ReferencedRun& referenced, int jobs) {
  const ValidatedScenario& validated = referenced.scenario;
  const Rewinding rewinding = validated.scenario.traits().rewinding;
  if (rewinding == Rewinding::none) return {};
  sim::StackPool stacks(validated.scenario.stack_size);
  RunResult result = execute_run(validated, {referenced.seed, {}, false, false}, stacks).result;
  if (result.failure && crash_code(*result.failure) == kStallCode) return {};  // too slow
  // A figure of the whole run has no single instant of failure, and runs under load are expensive.
  if (!result.has_crashed() && is_load_code(result.leading_check()->code)) return {};
  RunOptions options;
  options.seed = referenced.seed;
  const std::uint64_t tries =
      kContinuedEvents / std::max<std::uint64_t>(result.trace.event_count, 1);
  ContinuationOptions continuations{static_cast<int>(std::clamp<std::uint64_t>(tries, 20, 100)),
                                    jobs, 10};
  if (result.has_crashed()) continuations.tries = 20;  // Each needs its own process.
  // Each costs a whole run. With fewer than six, no two confidence intervals could be disjoint.
  if (rewinding == Rewinding::replay) continuations = {10, jobs, 300};
  // A continuation gets as much time as the run had. Given a day, all of them would fail.
  Scenario scenario = validated.scenario;
  if (!result.ended_by.empty()) scenario.run_time = result.simulated - result.setup_time;
  const auto bound = find_failure_probability(
      scenario, *validated.spec, options, violation_of(result), broken_at(result), continuations);
  if (!bound) return {};
  return ResumedRun{std::move(result), *bound};
}

// The run of the counterexample, with its causes, and the resumed original run.
struct FailureExplanation {
  ValidatedScenario validated;
  FinishedRun run;
  std::optional<ResumedRun> resumed;
};

FailureExplanation explain_failure(const CounterexampleFile& found, const ReferencedRun& referenced,
                                   int jobs) {
  const protocols::ProtocolSpec& spec = *referenced.scenario.spec;
  const std::optional<Scenario> loaded = reload_scenario(found.file, spec);
  sim::require(loaded.has_value(), "a scenario that sim writes can be read");
  const ValidatedScenario validated{found.file, *loaded, &spec};
  sim::StackPool stacks(validated.scenario.stack_size);
  const ExecuteOptions requested{validated.scenario.seeds.first, {}, false, false, true};
  FinishedRun run = execute_run(validated, requested, stacks);
  find_causes(validated, requested, run, stacks);
  return {validated, std::move(run), resume(referenced, jobs)};
}

// `explanation` is unset after an interrupt.
std::string explain_text(const Style& style, const CounterexampleFile& found,
                         const std::optional<FailureExplanation>& explanation) {
  std::string text = counterexample_text(found.counterexample);
  if (!explanation) return text + "interrupted; saved as " + found.file + '\n';
  const auto& [validated, run, resumed] = *explanation;
  if (resumed)
    text += '\n' + failure_probability_text(style, resumed->probability, resumed->result);
  return run_report({style, validated.scenario, run.result, run.record, {}, {}, text});
}

Json failure_rate_json(const FailureRate& rate) {
  const RateInterval interval = confidence_interval(rate);
  return {{"from_ns", rate.from.time_since_epoch().count()},
          {"continued", rate.continued},
          {"failed", rate.failed},
          {"broken", rate.broken},
          {"low_percent", interval.low_percent},
          {"high_percent", interval.high_percent}};
}

Json explain_json(const CounterexampleFile& found,
                  const std::optional<FailureExplanation>& explanation) {
  Json json = {{"counterexample", counterexample_json(found)}};
  if (!explanation) return json;
  const RunResult& result = explanation->run.result;
  json["counterexample"]["run"] = to_json(explanation->run.record);
  json["causes"] = Json::array();
  for (const sim::TraceEvent& event : result.trace.causes) {
    json["causes"].push_back({{"time_ns", event.time.time_since_epoch().count()},
                              {"event", sim::Trace::text(event, {&result.node_names})}});
  }
  if (!explanation->resumed) return json;
  const FailureProbability& probability = explanation->resumed->probability;
  for (const FailureRate& rate : probability.samples)
    json["failure_rates"].push_back(failure_rate_json(rate));
  json["uncertain"] = failure_rate_json(probability.uncertain);
  json["inevitable"] = failure_rate_json(probability.inevitable);
  return json;
}

}  // namespace

Result<ExitCode> cmd_explain(const Invocation& call) {
  RunFlags flags;
  ORDEAL_TRY(read_search_flags(call, flags));
  const WatchedRun run = ORDEAL_TRY(read_reference(call));
  const CounterexampleFile found =
      ORDEAL_TRY(shrink_to_file(run, call.positionals[0], "", flags, call.env));
  std::optional<FailureExplanation> explanation;
  if (!Watchdog::interrupted()) explanation.emplace(explain_failure(found, run, flags.jobs));
  const int signal = Watchdog::interrupted();
  if (signal != 0) explanation.reset();
  const Style style = call.out_style();
  call.env.out << (call.has(flag::kJson)
                       ? json_document("sim-explain", explain_json(found, explanation))
                       : for_terminal(style, explain_text(style, found, explanation)));
  return interrupted_by(signal);
}

}  // namespace ordeal::tools
