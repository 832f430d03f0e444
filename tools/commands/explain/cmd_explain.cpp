#include <algorithm>

#include "tools/analysis/explain/failure_probability_text.hpp"
#include "tools/analysis/failure/causes.hpp"
#include "tools/analysis/shrink/counterexample_file.hpp"
#include "tools/analysis/shrink/counterexample_text.hpp"
#include "tools/core/cli/commands.hpp"
#include "tools/core/cli/reference_flags.hpp"
#include "tools/core/cli/run_flags.hpp"
#include "tools/core/cli/usage.hpp"
#include "tools/core/crash/watchdog.hpp"
#include "tools/core/report/run_report.hpp"
#include "tools/core/report/violation_context.hpp"
#include "tools/core/run/crash_codes.hpp"
#include "tools/core/scenario/load.hpp"
#include "tools/core/scenario/load_checks.hpp"

namespace ordeal::tools {
namespace {

constexpr std::uint64_t kContinuedEvents = 1'000'000;  // per resume point; at most about 1 s

CommandLine explain_command_line(SearchArgs& args) {
  CommandLine line(
      "explain", "explain REF [flags]",
      "explains why a run fails: the conditions it needs, their consequences, and when the failure "
      "became likely.",
      {{"explain @last", "the most recent run"}, {"explain FILE@17", "a scenario and a seed"}});
  add_search_flags(line, args);
  return line;
}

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

// Describes when the failure became likely, or returns an empty string if that is not found. Uses
// the original run, because the counterexample may have no randomness left to vary.
std::string resumed_runs_text(const Style& style, const ReferencedRun& referenced, int jobs) {
  const ValidatedScenario& validated = referenced.scenario;
  const Rewinding rewinding = validated.scenario.traits().rewinding;
  if (rewinding == Rewinding::none) return "";
  sim::StackPool stacks(validated.scenario.stack_size);
  const RunResult result =
      execute_run(validated, {referenced.seed, {}, false, false}, stacks).result;
  if (result.failure && crash_code(*result.failure) == kStallCode) return "";  // too slow
  // A figure of the whole run has no single instant of failure, and runs under load are expensive.
  if (!result.has_crashed() && is_load_code(result.leading_check()->code)) return "";
  RunOptions options;
  options.seed = referenced.seed;
  const std::uint64_t tries = kContinuedEvents / std::max<std::uint64_t>(result.event_count, 1);
  ContinuationOptions continuations{static_cast<int>(std::clamp<std::uint64_t>(tries, 20, 100)),
                                    jobs, 10};
  if (result.has_crashed()) continuations.tries = 20;  // Each needs its own process.
  // Each costs a whole run. With fewer than six, no two confidence intervals could be disjoint.
  if (rewinding == Rewinding::replay) continuations = {10, jobs, 300};
  // A continuation gets as much time as the run had. Given a day, all of them would fail.
  Scenario scenario = validated.scenario;
  if (!result.ended_by.empty()) scenario.run_time = result.simulated;
  const auto bound = find_failure_probability(
      scenario, *validated.spec, options, violation_of(result), broken_at(result), continuations);
  return bound ? '\n' + failure_probability_text(style, *bound, result) : "";
}

// Returns the report of the counterexample in `found.file`, and of the resumed original run.
std::string report_of(const Style& style, const CounterexampleFile& found,
                      const ReferencedRun& referenced, int jobs) {
  const protocols::ProtocolSpec& spec = *referenced.scenario.spec;
  const std::optional<Scenario> loaded = reload_scenario(found.file, spec);
  sim::require(loaded.has_value(), "a scenario that sim writes can be read");
  const ValidatedScenario validated{found.file, *loaded, &spec};
  sim::StackPool stacks(validated.scenario.stack_size);
  const ExecuteOptions requested{validated.scenario.seeds.first, {}, false, false, true};
  FinishedRun run = execute_run(validated, requested, stacks);
  find_causes(validated, requested, run, stacks);
  return run_report(
      {style,
       validated.scenario,
       run.result,
       run.record,
       {},
       {},
       counterexample_text(found.counterexample) + resumed_runs_text(style, referenced, jobs)});
}

}  // namespace

ExitCode cmd_explain(const Args& arguments, const protocols::ProtocolCatalog& specs,
                     Environment& env) {
  SearchArgs args;
  CommandLine line = explain_command_line(args);
  ExitCode exit = ExitCode::ok;
  RunFlags flags;
  const auto run = read_reference(line, args, arguments, specs, env, exit,
                                  [&] { return read_search_flags(args, env, flags); });
  if (!run) return exit;
  Watchdog::clear_interrupt();
  const Watchdog watch(&exit_on_stall);
  const auto found = shrink_to_file(*run, args.reference(), "", flags, env, exit);
  const Style style = style_for(env, args.color.value_or("auto"), env.out_is_terminal);
  if (!found) return exit;
  std::string report = exit == ExitCode::ok ? report_of(style, *found, *run, flags.jobs) : "";
  if (const int signal = Watchdog::interrupted()) {
    exit = interrupted_by(signal);
    report =
        counterexample_text(found->counterexample) + "interrupted; saved as " + found->file + '\n';
  }
  env.out << for_terminal(style, report);
  return exit;
}

std::string explain_help() {
  SearchArgs args;
  return explain_command_line(args).help();
}

}  // namespace ordeal::tools
