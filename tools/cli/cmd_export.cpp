#include "tools/app/perform.hpp"
#include "tools/app/referenced_run.hpp"
#include "tools/cli/commands.hpp"
#include "tools/cli/reference_flags.hpp"
#include "tools/cli/run_flags.hpp"
#include "tools/cli/usage.hpp"
#include "tools/report/export/formats.hpp"
#include "tools/scenario/fields.hpp"
#include "tools/search/run_watch.hpp"
#include "tools/support/atomic_file.hpp"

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

CommandLine export_command_line(ExportArgs& words) {
  CommandLine line("export", "export REF --to FORMAT [flags]",
                   "writes a run in the format of another tool.",
                   {{"export @last --to perfetto --output run.json", "for ui.perfetto.dev"},
                    {"export FILE@17 --to jepsen-edn", "a scenario and a seed, to stdout"}});
  std::string formats;
  for (const ExportFormat& format : export_formats()) {
    formats += (formats.empty() ? "" : "; ") + std::string(format.name) + ": ";
    formats += format.about;
  }
  line.add({"--to", "FORMAT", formats}, words.to);
  line.add({"--output", "FILE", "output file; default: stdout"}, words.output);
  add_reference(line, words);
  return line;
}

// Sets `found` to the format whose name uniquely starts with the `--to` argument, or returns a
// usage error.
std::optional<UsageError> find_format(const ExportArgs& words, const ExportFormat*& found) {
  if (!words.to) {
    return UsageError{"CLI008", "--to is missing: the formats are " + listed(names_of_formats())};
  }
  std::size_t count = 0;
  for (const ExportFormat& format : export_formats()) {
    if (!format.name.starts_with(*words.to)) continue;
    found = &format;
    ++count;
  }
  if (count == 1) return std::nullopt;
  return check_choice("--to", *words.to, names_of_formats());
}

}  // namespace

ExitCode cmd_export(const Args& arguments, const ProtocolSpecs& specs, Environment& env) {
  ExportArgs words;
  CommandLine line = export_command_line(words);
  ExitCode exit = ExitCode::ok;
  const ExportFormat* format = nullptr;
  const auto run = read_reference(line, words, arguments, specs, env, exit,
                                  [&] { return find_format(words, format); });
  if (!run) return exit;
  RunWatch::forget_interrupt();
  const RunWatch watch(&end_spinning);
  const ReadyScenario& ready = run->scenario;
  sim::StackPool stacks(ready.scenario.stack_size);
  const PerformOptions requested{run->seed, {}, false, false};
  const RunResult result = perform(ready, requested, stacks).result;
  if (const int signal = RunWatch::interrupted()) return interrupted_by(signal);
  if (format->is_of_clients && result.history.operations().empty()) {
    return report_usage_error({"CLI006", "--to " + std::string(format->name) +
                                             " exports client operations, and this run has "
                                             "none"},
                              line.usage(), style_for(env, "auto", env.err_is_terminal), env);
  }
  warn_of_another_trace(*run, result.digest, env);
  const auto write = [&](std::ostream& out) -> std::string {
    const auto retell = [&](const OnEvent& on_event) {
      retrace(ready, requested, on_event, stacks);
    };
    format->write({ready.scenario, result, retell}, out);
    return RunWatch::interrupted() ? "interrupted" : "";
  };
  const std::string problem =
      words.output ? write_file_atomically(*words.output, write) : write(env.out);
  if (const int signal = RunWatch::interrupted()) return interrupted_by(signal);
  if (problem.empty()) return ExitCode::ok;
  env.err << listed_line("error: ", problem);
  return ExitCode::output_lost;
}

std::string export_help() {
  ExportArgs words;
  return export_command_line(words).help();
}

}  // namespace ordeal::tools
