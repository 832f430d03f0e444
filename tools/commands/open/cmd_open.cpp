#include "tools/analysis/failure/html_report.hpp"
#include "tools/analysis/shrink/counterexample_file.hpp"
#include "tools/core/cli/commands.hpp"
#include "tools/core/cli/reference_flags.hpp"
#include "tools/core/cli/usage.hpp"
#include "tools/core/crash/watchdog.hpp"
#include "tools/core/session/referenced_run.hpp"
#include "tools/core/store/run_folder.hpp"
#include "tools/core/support/atomic_file.hpp"
#include "tools/core/support/subprocess.hpp"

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
       {"open FILE@17 --output run.html", "a scenario and a seed, into a file"},
       {"open @last --output cause.svg", "only the diagram that explains the failure"}});
  line.add({"--output", "FILE", "an .html or .svg file; default: report.html in the run's folder"},
           args.output);
  add_reference(line, args);
  return line;
}

std::string output_path(const OpenArgs& args, const ReferencedRun& run) {
  if (args.output) return *args.output;
  if (run.stored) return (run.stored->folder / kHtmlReportFile).string();
  return run.scenario.scenario.name + '_' + std::to_string(run.seed) + ".html";
}

// Opens `file` with `xdg-open` if there is a graphical desktop and stdout is a terminal.
void show_in_browser(const std::string& file, const Environment& env) {
  const bool has_desktop = env.has("DISPLAY") || env.has("WAYLAND_DISPLAY");
  if (!has_desktop || !env.out_is_terminal) return;
  const pid_t pid = start_subprocess({.argv = {"xdg-open", file}});
  if (pid > 0) wait_for_subprocess(pid);
}

}  // namespace

ExitCode cmd_open(const Args& arguments, const protocols::ProtocolCatalog& specs,
                  Environment& env) {
  OpenArgs args;
  CommandLine line = open_command_line(args);
  ExitCode exit = ExitCode::ok;
  const auto run = read_reference(line, args, arguments, specs, env, exit);
  if (!run) return exit;
  Watchdog::clear_interrupt();
  const Watchdog watch(&exit_on_stall);
  const std::string file = output_path(args, *run);
  const std::optional<Scenario> shrunk =
      read_counterexample_file(counterexample_path(*run), *run->scenario.spec);
  const std::optional<std::string> diagram = file.ends_with(".svg")
                                                 ? svg_report_of(run->scenario, run->seed, shrunk)
                                                 : html_report_of(run->scenario, run->seed, shrunk);
  if (const int signal = Watchdog::interrupted()) return interrupted_by(signal);
  if (!diagram) {
    env.err << list_item_line(
        "error: ", "an SVG diagram explains a violation or a crash, and seed " +
                       std::to_string(run->seed) +
                       " has neither; choose a failing seed, or an --output that ends in .html");
    return ExitCode::usage;
  }
  if (const std::string problem = write_file_atomically(file, *diagram); !problem.empty()) {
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
