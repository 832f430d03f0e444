#include "tools/analysis/export/formats.hpp"
#include "tools/core/cli/commands.hpp"
#include "tools/core/cli/reference_flags.hpp"
#include "tools/core/cli/run_flags.hpp"
#include "tools/core/cli/usage.hpp"
#include "tools/core/crash/watchdog.hpp"
#include "tools/core/scenario/fields.hpp"
#include "tools/core/session/execute_run.hpp"
#include "tools/core/session/referenced_run.hpp"
#include "tools/core/support/atomic_file.hpp"
#include "tools/core/support/printable.hpp"

namespace ordeal::tools {
namespace {

struct ExportArgs : ReferenceArgs {
  std::optional<std::string> to;
  std::optional<std::string> output;
};

Args names_of_formats() {
  Args names;
  for (const ExportFormat& format : export_formats()) names.emplace_back(format.name);
  return names;
}

CommandLine export_command_line(ExportArgs& args) {
  CommandLine line("export", "export REF --to FORMAT [flags]",
                   "writes a run in the format of another tool.",
                   {{"export @last --to perfetto --output run.json", "for ui.perfetto.dev"},
                    {"export FILE@17 --to jepsen-edn", "a scenario and a seed, to stdout"}});
  std::string formats;
  for (const ExportFormat& format : export_formats()) {
    formats += (formats.empty() ? "" : "; ") + std::string(format.name) + ": ";
    formats += format.about;
  }
  line.add({"--to", "FORMAT", formats}, args.to);
  line.add({"--output", "FILE", "output file; default: stdout"}, args.output);
  add_reference(line, args);
  return line;
}

// Sets `found` to the format whose name uniquely starts with the `--to` argument, or returns a
// usage error.
std::optional<UsageError> find_format(const ExportArgs& args, const ExportFormat*& found) {
  if (!args.to) {
    return UsageError{"CLI008",
                      "--to is missing: the formats are " + comma_list(names_of_formats())};
  }
  std::size_t count = 0;
  for (const ExportFormat& format : export_formats()) {
    if (!format.name.starts_with(*args.to)) continue;
    found = &format;
    ++count;
  }
  if (count == 1) return std::nullopt;
  return check_choice("--to", *args.to, names_of_formats());
}

}  // namespace

ExitCode cmd_export(const Args& arguments, const protocols::ProtocolCatalog& specs,
                    Environment& env) {
  ExportArgs args;
  CommandLine line = export_command_line(args);
  ExitCode exit = ExitCode::ok;
  const ExportFormat* format = nullptr;
  const auto run = read_reference(line, args, arguments, specs, env, exit,
                                  [&] { return find_format(args, format); });
  if (!run) return exit;
  Watchdog::clear_interrupt();
  const Watchdog watch(&exit_on_stall);
  const ValidatedScenario& validated = run->scenario;
  sim::StackPool stacks(validated.scenario.stack_size);
  const ExecuteOptions requested{run->seed, {}, false, false};
  // A run whose events are observed keeps its history, however long it is.
  const RunResult result = execute_run(validated, requested, stacks, [](auto&&...) {}).result;
  if (const int signal = Watchdog::interrupted()) return interrupted_by(signal);
  if (format->needs_clients && result.history.operations().empty()) {
    return report_usage_error({"CLI006", "--to " + std::string(format->name) +
                                             " exports client operations, and this run has "
                                             "none"},
                              line.usage(), style_for(env, "auto", env.err_is_terminal), env);
  }
  warn_if_digest_differs(*run, result.digest, env);
  const auto write = [&](std::ostream& out) -> std::string {
    const auto replay_events = [&](const OnEvent& on_event) {
      retrace(validated, requested, result, on_event, stacks);
    };
    format->write({validated.scenario, result, replay_events}, out);
    return Watchdog::interrupted() ? "interrupted" : "";
  };
  const auto write_escaped = [&](std::ostream& file) {
    EscapingStream out(file);  // as on stdout
    return write(out);
  };
  const std::string problem =
      args.output ? write_file_atomically(*args.output, write_escaped) : write(env.out);
  if (const int signal = Watchdog::interrupted()) return interrupted_by(signal);
  if (problem.empty()) return ExitCode::ok;
  env.err << list_item_line("error: ", problem);
  return ExitCode::output_lost;
}

std::string export_help() {
  ExportArgs args;
  return export_command_line(args).help();
}

}  // namespace ordeal::tools
