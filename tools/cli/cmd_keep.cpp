#include <chrono>
#include <filesystem>

#include "tools/app/counterexample_file.hpp"
#include "tools/app/perform.hpp"
#include "tools/app/referenced_run.hpp"
#include "tools/cli/commands.hpp"
#include "tools/cli/reference_flags.hpp"
#include "tools/cli/run_flags.hpp"
#include "tools/cli/usage.hpp"
#include "tools/search/new_regression.hpp"
#include "tools/search/run_watch.hpp"
#include "tools/store/regressions.hpp"
#include "tools/support/shell_word.hpp"
#include "tools/support/version.hpp"

namespace ordeal::tools {
namespace {

struct KeepArgs : ReferenceArgs {
  std::optional<std::string> to;
};

CommandLine keep_command_line(KeepArgs& words) {
  CommandLine line("keep", "keep REF [flags]",
                   "saves a failure as a regression test: a self-contained scenario to commit.",
                   {{"keep @last", "the most recent run"},
                    {"keep raft@17 --to tests/regressions", "in another folder"},
                    {"run regressions", "run all regression tests"}});
  line.add({"--to", "FOLDER", "folder of regression tests; default: regressions"}, words.to);
  add_reference(line, words);
  return line;
}

std::string today() {
  const auto now = std::chrono::floor<std::chrono::days>(std::chrono::system_clock::now());
  const std::chrono::year_month_day day(now);
  const auto two = [](unsigned number) {
    return (number < 10 ? "0" : "") + std::to_string(number);
  };
  return std::to_string(static_cast<int>(day.year())) + '-' +
         two(static_cast<unsigned>(day.month())) + '-' + two(static_cast<unsigned>(day.day()));
}

// Returns the minimal counterexample that `sim shrink` saved in the run's directory, or else the
// run's own scenario with its seed. Empty, with `exit` set, if the saved file is invalid.
std::optional<ReadyScenario> smallest_of(const ReferencedRun& run, const ProtocolSpecs& specs,
                                         const std::string& color, Environment& env,
                                         ExitCode& exit) {
  ReadyScenario ready = run.scenario;
  ready.scenario.seeds = {run.seed, run.seed};
  const std::filesystem::path small =
      run.stored ? run.stored->folder / kSmallFile : std::filesystem::path();
  std::error_code ignored;
  if (small.empty() || !std::filesystem::exists(small, ignored)) return ready;
  const ReadyScenarios read =
      read_scenarios({small.string()}, {}, specs, env, color, "nothing was kept");
  exit = read.exit;
  return read.scenarios.empty() ? std::nullopt : std::optional(read.scenarios.front());
}

ExitCode report_nothing_failed(const std::string& reference, Environment& env) {
  const Style style = style_for(env, "auto", env.err_is_terminal);
  env.err << listed_line(style.painted(Tint::bad, "error[RUN002]:") + ' ',
                         reference + " does not fail: there is nothing to keep");
  return ExitCode::usage;
}

ExitCode print_outcome(const KeptRegression& kept, const Scenario& regression, const Style& style,
                       Environment& env) {
  if (!kept.error.empty()) {
    env.err << listed_line(style.painted(Tint::bad, "error:") + ' ', kept.error);
    return ExitCode::output_lost;
  }
  std::string page = hanging(
      "", (kept.was_there ? "this run is kept already: " : "kept as ") + kept.file.string());
  page += hanging("  guards against ", regression.about);
  page += command_lines("  " + padded("replay", 9), as_typed("run " + shell_word(kept.file)));
  env.out << for_terminal(style, page) << std::flush;
  return ExitCode::ok;
}

}  // namespace

ExitCode cmd_keep(const Args& arguments, const ProtocolSpecs& specs, Environment& env) {
  KeepArgs words;
  CommandLine line = keep_command_line(words);
  ExitCode exit = ExitCode::ok;
  const auto run = read_reference(line, words, arguments, specs, env, exit);
  if (!run) return exit;
  const std::string color = words.color.value_or("auto");
  auto ready = smallest_of(*run, specs, color, env, exit);
  if (!ready) return exit;
  RunWatch::forget_interrupt();
  const RunWatch watch(&end_spinning);
  sim::StackPool stacks(ready->scenario.stack_size);
  const RunFirst run_first = [&](const Scenario& scenario) {
    ready->scenario = scenario;
    return perform(*ready, {scenario.seeds.first, {}, false, false}, stacks).result;
  };
  const auto regression = new_regression(Scenario(ready->scenario), run_first);
  if (const int signal = RunWatch::interrupted()) return interrupted_by(signal);
  if (!regression) return report_nothing_failed(words.reference(), env);
  const std::string since = "Kept " + today() + " with sim " + sim_version() + ", of " +
                            run->scenario.scenario.name + '@' + std::to_string(run->seed) + '.';
  return print_outcome(
      keep_regression(words.to.value_or("regressions"), *regression, since, *ready->spec),
      *regression, style_for(env, color, env.out_is_terminal), env);
}

std::string keep_help() {
  KeepArgs words;
  return keep_command_line(words).help();
}

}  // namespace ordeal::tools
