#include <algorithm>

#include "tools/app/counterexample_file.hpp"
#include "tools/app/perform.hpp"
#include "tools/cli/commands.hpp"
#include "tools/cli/reference_flags.hpp"
#include "tools/cli/run_flags.hpp"
#include "tools/cli/usage.hpp"
#include "tools/exec/exec_protocol.hpp"
#include "tools/report/counterexample_text.hpp"
#include "tools/report/failure_probability_text.hpp"
#include "tools/report/run_page.hpp"
#include "tools/report/story.hpp"
#include "tools/scenario/load.hpp"
#include "tools/search/run_watch.hpp"

namespace ordeal::tools {
namespace {

constexpr std::uint64_t kContinuedEvents = 1'000'000;  // per resume point; at most about 1 s

CommandLine explain_command_line(ReferenceArgs& words) {
  CommandLine line(
      "explain", "explain REF [flags]",
      "explains why a run fails: the conditions it needs, their consequences, and the point after "
      "which the failure was inevitable.",
      {{"explain @last", "the most recent run"}, {"explain FILE@17", "a scenario and a seed"}});
  add_reference(line, words);
  return line;
}

// Returns the time at which the check that determines the run's verdict was violated.
sim::Time broken_at(const RunResult& result) {
  return window_of(result, *result.leading_check()).end;
}

// Describes the point after which the failure was inevitable, or returns an empty string if none is
// found. Uses the original run, because the minimal counterexample has no randomness left to vary.
std::string since_when_text(const Style& style, const ReferencedRun& asked) {
  const ReadyScenario& ready = asked.scenario;
  if (ready.scenario.protocol == kExec) return "";  // external programs cannot be rewound
  sim::StackPool stacks(ready.scenario.stack_size);
  const RunResult result = perform(ready, {asked.seed, {}, false, false}, stacks).result;
  const CheckResult& check = *result.leading_check();
  RunOptions options;
  options.seed = asked.seed;
  const Expectation claim{.violation = true,
                          .what = check.code == "PRP001" ? check.name : check.code};
  const std::uint64_t tries = kContinuedEvents / std::max<std::uint64_t>(result.event_count, 1);
  const auto bound = find_bound_to_come(
      ready.scenario, *ready.spec, options, claim, broken_at(result),
      {static_cast<int>(std::clamp<std::uint64_t>(tries, 20, 100)), processors(), 10});
  return bound ? '\n' + bound_text(style, *bound, result) : "";
}

// Returns the report of the minimal counterexample in `found.file`, including the point after which
// the original run was certain to fail.
std::string page_of(const Style& style, const SmallFile& found, const ReferencedRun& asked) {
  const protocols::ProtocolSpec& spec = *asked.scenario.spec;
  const LoadedScenario loaded = load_scenario(found.file, {spec});
  sim::require(loaded.scenario.has_value(), "a scenario that sim writes can be read");
  const ReadyScenario ready{found.file, *loaded.scenario, &spec};
  sim::StackPool stacks(ready.scenario.stack_size);
  const PerformOptions requested{ready.scenario.seeds.first, {}, false, false};
  FinishedRun run = perform(ready, requested, stacks);
  find_causes(ready, requested, run, stacks);
  return run_page({style,
                   ready.scenario,
                   run.result,
                   run.record,
                   {},
                   {},
                   small_run_text(found.small.scenario, found.small.is_minimal) +
                       since_when_text(style, asked)});
}

}  // namespace

ExitCode cmd_explain(const Args& arguments, const ProtocolSpecs& specs, Environment& env) {
  ReferenceArgs words;
  CommandLine line = explain_command_line(words);
  ExitCode exit = ExitCode::ok;
  const auto run = read_reference(line, words, arguments, specs, env, exit);
  if (!run) return exit;
  RunWatch::forget_interrupt();
  const RunWatch watch(&end_spinning);
  const auto found = find_small_file(*run, words.reference(), "", env, exit);
  const Style style = style_for(env, words.color.value_or("auto"), env.out_is_terminal);
  if (found) env.out << for_terminal(style, page_of(style, *found, *run));
  return exit;
}

std::string explain_help() {
  ReferenceArgs words;
  return explain_command_line(words).help();
}

}  // namespace ordeal::tools
