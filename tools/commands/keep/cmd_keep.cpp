#include <chrono>
#include <filesystem>
#include <nlohmann/json.hpp>

#include "tools/analysis/shrink/counterexample_file.hpp"
#include "tools/analysis/shrink/new_regression.hpp"
#include "tools/commands/keep/regressions.hpp"
#include "tools/commands/reference/read_reference.hpp"
#include "tools/core/cli/commands.hpp"
#include "tools/core/crash/guarded_run.hpp"
#include "tools/core/session/execute_run.hpp"
#include "tools/core/session/referenced_run.hpp"
#include "tools/core/support/json.hpp"
#include "tools/core/support/shell_quote.hpp"
#include "tools/core/support/utc_text.hpp"
#include "tools/core/support/version.hpp"

namespace ordeal::tools {
namespace {

// Returns the minimal counterexample that `sim shrink` saved in the run's directory, or else the
// run's own scenario with its seed.
Result<ValidatedScenario> smallest_of(const ReferencedRun& run, const Invocation& call) {
  ValidatedScenario validated = run.scenario;
  validated.scenario.seeds = {run.seed, run.seed};
  const std::filesystem::path counterexample =
      run.stored ? run.stored->folder / kCounterexampleFile : std::filesystem::path();
  std::error_code ignored;
  if (counterexample.empty() || !std::filesystem::exists(counterexample, ignored)) return validated;
  const ValidatedScenarios read = ORDEAL_TRY(read_scenarios(
      {counterexample.string()}, {}, call.specs, call.env, call.color(), "nothing was kept"));
  return read.front();
}

ExitCode print_outcome(const SavedRegression& kept, const Scenario& regression,
                       const Invocation& call) {
  Environment& env = call.env;
  const Style style = call.out_style();
  if (call.has(flag::kJson)) {
    env.out << json_document("sim-keep", {{"file", kept.file.string()},
                                          {"already_kept", kept.already_existed},
                                          {"guards_against", regression.about}});
    return ExitCode::ok;
  }
  std::string page = hanging(
      "", (kept.already_existed ? "this run is kept already: " : "kept as ") + kept.file.string());
  page += hanging("  guards against ", regression.about);
  page += command_lines("  " + padded("replay", 9), sim_command("run " + shell_quote(kept.file)));
  env.out << for_terminal(style, page) << std::flush;
  return ExitCode::ok;
}

}  // namespace

Result<ExitCode> cmd_keep(const Invocation& call) {
  const WatchedRun run = ORDEAL_TRY(read_reference(call));
  ValidatedScenario validated = ORDEAL_TRY(smallest_of(run, call));
  sim::StackPool stacks(validated.scenario.stack_size);
  const RunFirstSeed run_first = [&](const Scenario& scenario) {
    validated.scenario = scenario;
    return execute_run(validated, {scenario.seeds.first, {}, false, false}, stacks).result;
  };
  const Scenario failing = validated.scenario;
  std::optional<Scenario> regression;
  run_rehearsed(failing, [&] { regression = new_regression(failing, run_first); });
  if (const int signal = Watchdog::interrupted()) return interrupted_by(signal);
  if (!regression) {
    return Error{ExitCode::usage, call.positionals[0] + " does not fail: there is nothing to keep",
                 "RUN002"};
  }
  const auto today = std::chrono::floor<std::chrono::days>(std::chrono::system_clock::now());
  const std::string since = "Kept " + utc_text(today) + " with sim " + sim_version() + ", of " +
                            run.scenario.scenario.name + '@' + std::to_string(run.seed) + '.';
  const std::string folder = call.value(flag::kOutput).value_or("regressions");
  const SavedRegression kept =
      ORDEAL_TRY(save_regression(folder, *regression, since, *validated.spec));
  return print_outcome(kept, *regression, call);
}

}  // namespace ordeal::tools
