#include <filesystem>
#include <nlohmann/json.hpp>

#include "tools/analysis/failure/html_report.hpp"
#include "tools/analysis/shrink/counterexample_file.hpp"
#include "tools/commands/reference/read_reference.hpp"
#include "tools/core/cli/commands.hpp"
#include "tools/core/cli/run_flags.hpp"
#include "tools/core/session/referenced_run.hpp"
#include "tools/core/store/run_folder.hpp"
#include "tools/core/support/atomic_file.hpp"
#include "tools/core/support/json.hpp"
#include "tools/core/support/subprocess.hpp"

namespace ordeal::tools {
namespace {

// A run's folder takes only the report of the trace that is saved there.
std::string default_report_path(const ReferencedRun& run, std::uint64_t digest) {
  if (run.stored && run.stored->digest == digest) return run.stored->folder / kHtmlReportFile;
  return run.scenario.scenario.name + '_' + std::to_string(run.seed) + ".html";
}

// Returns the report that was saved with a slow run, unless the run has been shrunk since.
std::optional<std::string> saved_report(const ReferencedRun& run) {
  namespace fs = std::filesystem;
  if (!run.stored || !run.scenario.scenario.server_traits().has_slow_runs) return std::nullopt;
  const fs::path file = run.stored->folder / kHtmlReportFile;
  std::error_code ignored;
  if (fs::last_write_time(counterexample_path(run), ignored) >= fs::last_write_time(file, ignored))
    return std::nullopt;
  std::string report = read_file_or_empty(file);
  return report.empty() ? std::nullopt : std::optional(std::move(report));
}

// Opens `file` with `xdg-open` if there is a graphical desktop and stdout is a terminal.
void show_in_browser(const std::string& file, const Environment& env) {
  const bool has_desktop = env.has("DISPLAY") || env.has("WAYLAND_DISPLAY");
  if (!has_desktop || !env.out_is_terminal) return;
  const pid_t pid = start_subprocess({.argv = {"xdg-open", file}});
  if (pid > 0) wait_for_subprocess(pid);
}

}  // namespace

Result<ExitCode> cmd_open(const Invocation& call) {
  Environment& env = call.env;
  RunFlags flags;
  ORDEAL_TRY(read_jobs(call, flags));
  const WatchedRun run = ORDEAL_TRY(read_reference(call));
  const std::optional<std::string> output = call.value(flag::kOutput);
  std::uint64_t digest = run.stored ? run.stored->digest : 0;
  const std::string usual_file = output.value_or(default_report_path(run, digest));
  const ReportFormat format = usual_file.ends_with(".svg") ? ReportFormat::svg : ReportFormat::html;
  auto diagram = format == ReportFormat::html ? saved_report(run) : std::nullopt;
  if (!diagram) {
    diagram = render_run_report(format, run.scenario, run.seed, counterexample_path(run),
                                flags.jobs, &digest);
  }
  if (const int signal = Watchdog::interrupted()) return interrupted_by(signal);
  warn_if_digest_differs(run, digest, env);
  if (!diagram) {
    return Error{ExitCode::usage,
                 "an SVG diagram explains a violation or a crash, and seed " +
                     std::to_string(run.seed) +
                     " has neither; choose a failing seed, or an --output that ends in .html"};
  }
  std::string file = output.value_or(default_report_path(run, digest));
  if (std::error_code ignored; file != usual_file && std::filesystem::exists(usual_file, ignored)) {
    env.err << list_item_line("note: ", "showing the report that was saved with the run");
    file = usual_file;
  } else {
    ORDEAL_TRY(write_file_atomically(file, *diagram));
  }
  env.out << (call.has(flag::kJson) ? json_document("sim-open", {{"file", file}}) : file + '\n')
          << std::flush;
  show_in_browser(file, env);
  return ExitCode::ok;
}

}  // namespace ordeal::tools
