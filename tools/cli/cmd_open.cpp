#include "tools/app/counterexample_file.hpp"
#include "tools/app/execute_run.hpp"
#include "tools/app/referenced_run.hpp"
#include "tools/cli/commands.hpp"
#include "tools/cli/reference_flags.hpp"
#include "tools/cli/usage.hpp"
#include "tools/crash/watchdog.hpp"
#include "tools/deploy/deployment_protocol.hpp"
#include "tools/report/html/run_report_html.hpp"
#include "tools/report/run_report.hpp"
#include "tools/report/violation_context.hpp"
#include "tools/run/crash_codes.hpp"
#include "tools/store/run_folder.hpp"
#include "tools/support/atomic_file.hpp"
#include "tools/support/shell_quote.hpp"
#include "tools/support/subprocess.hpp"

namespace ordeal::tools {
namespace {

struct OpenArgs : ReferenceArgs {
  std::optional<std::string> output;
};

CommandLine open_command_line(OpenArgs& args) {
  CommandLine line(
      "open", "open REF [flags]",
      "writes an HTML report with a diagram of the run, and opens it if a browser is available.",
      {{"open @last", "the most recent run"},
       {"open FILE@17 --output run.html", "a scenario and a seed, into a file"}});
  line.add({"--output", "OUT.html", "output file; default: report.html in the run's folder"},
           args.output);
  add_reference(line, args);
  return line;
}

std::string output_path(const OpenArgs& args, const ReferencedRun& run) {
  if (args.output) return *args.output;
  if (run.stored) return (run.stored->folder / kHtmlReportFile).string();
  return run.scenario.scenario.name + '_' + std::to_string(run.seed) + ".html";
}

// For a violation or a crash, tries to find a minimal counterexample. If the scenario has no
// randomness, and so is already reduced, or has unmodified servers, instead marks the necessary
// faults in `run.record` and returns nullopt.
std::optional<ShrinkResult> find_need(const ValidatedScenario& validated, FinishedRun& run,
                                      sim::StackPool& stacks) {
  if (!is_shrinkable(run.record) || run.record.code == kStallCode || Watchdog::interrupted())
    return {};
  const bool is_cheap = validated.scenario.protocol != kDeployment;
  if (validated.scenario.randomness == sim::Randomness::drawn && is_cheap) {
    return quick_shrink(single_run_scenario(validated.scenario, run.result.seed, {}),
                        *validated.spec, run.record);
  }
  if (run.result.faults.size() > attributed_faults_max(validated.scenario)) return {};
  RunOptions options;
  options.seed = run.result.seed;
  options.stacks = &stacks;
  const std::vector<FaultAttribution> attributions =
      blame_faults(validated.scenario, *validated.spec, run.result, options);
  for (std::size_t i = 0; i < attributions.size(); ++i)
    run.record.faults[i].needed = attributions[i].needed;
  return {};
}

// Repeats the run and returns its HTML report, as `sim run` would generate it.
std::string html_report_of(const ReferencedRun& referenced) {
  const ValidatedScenario& validated = referenced.scenario;
  sim::StackPool stacks(validated.scenario.stack_size);
  const ExecuteOptions requested{referenced.seed, {}, false, false, true};
  FinishedRun run = execute_run(validated, requested, stacks);
  find_causes(validated, requested, run, stacks);
  classify_histories(validated, run);
  const std::optional<ShrinkResult> counterexample = find_need(validated, run, stacks);
  const TracedRun traced_run = traced(validated, requested, run.result, stacks);
  const Style plain{.color = false, .unicode = true};
  const std::string again = sim_command("run " + shell_quote(validated.file) + " --seed " +
                                        std::to_string(referenced.seed));
  return run_report_html(
      {validated.scenario, *validated.spec, run.result, run.record, traced_run.space_time, again,
       run_report({plain, validated.scenario, run.result, run.record, {}, {}, ""}),
       counterexample ? &*counterexample : nullptr, traced_run.counts});
}

// Opens `file` with `xdg-open` if there is a graphical desktop and stdout is a terminal.
void show_in_browser(const std::string& file, const Environment& env) {
  const bool has_desktop = env.has("DISPLAY") || env.has("WAYLAND_DISPLAY");
  if (!has_desktop || !env.out_is_terminal) return;
  const pid_t pid = start_subprocess({.argv = {"xdg-open", file}});
  if (pid > 0) wait_for_subprocess(pid);
}

}  // namespace

ExitCode cmd_open(const Args& arguments, const ProtocolSpecs& specs, Environment& env) {
  OpenArgs args;
  CommandLine line = open_command_line(args);
  ExitCode exit = ExitCode::ok;
  const auto run = read_reference(line, args, arguments, specs, env, exit);
  if (!run) return exit;
  Watchdog::clear_interrupt();
  const Watchdog watch(&exit_on_stall);
  const std::string diagram = html_report_of(*run);
  if (const int signal = Watchdog::interrupted()) return interrupted_by(signal);
  const std::string file = output_path(args, *run);
  if (const std::string problem = write_file_atomically(file, diagram); !problem.empty()) {
    env.err << list_item_line("error: ", problem);
    return ExitCode::output_lost;
  }
  env.out << file << '\n' << std::flush;
  show_in_browser(file, env);
  return ExitCode::ok;
}

std::string open_help() {
  OpenArgs args;
  return open_command_line(args).help();
}

}  // namespace ordeal::tools
