#include "tools/cli/commands.hpp"
#include "tools/cli/perform.hpp"
#include "tools/cli/referenced_run.hpp"
#include "tools/cli/run_flags.hpp"
#include "tools/cli/usage.hpp"
#include "tools/export/formats.hpp"
#include "tools/scenario/fields.hpp"
#include "tools/search/run_watch.hpp"
#include "tools/store/whole_file.hpp"

namespace ordeal::tools {
namespace {

struct ExportWords : ReferenceWords {
  std::optional<std::string> to;
  std::optional<std::string> output;
};

Words names_of_formats() {
  Words names;
  for (const ExportFormat& format : export_formats()) names.emplace_back(format.name);
  return names;
}

CommandLine export_command_line(ExportWords& words) {
  CommandLine line("export", "export REF --to FORMAT [flags]",
                   "writes a run in the format of another tool.",
                   {{"export @last --to perfetto --output run.json", "for ui.perfetto.dev"},
                    {"export FILE@17 --to jepsen-edn", "of a scenario and a seed, to stdout"}});
  std::string formats;
  for (const ExportFormat& format : export_formats()) {
    formats += (formats.empty() ? "" : "; ") + std::string(format.name) + ": ";
    formats += format.about;
  }
  line.add({"--to", "FORMAT", formats}, words.to);
  line.add({"--output", "FILE", "where it is written; default: stdout"}, words.output);
  add_reference(line, words);
  return line;
}

// Sets `found` to the format whose name uniquely starts with the `--to` argument, or returns a
// usage error.
std::optional<UsageError> find_format(const ExportWords& words, const ExportFormat*& found) {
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

ExitCode cmd_export(const Words& arguments, const Rooms& rooms, Surroundings& around) {
  ExportWords words;
  CommandLine line = export_command_line(words);
  ExitCode exit = ExitCode::ok;
  const ExportFormat* format = nullptr;
  const auto run = read_reference(line, words, arguments, rooms, around, exit,
                                  [&] { return find_format(words, format); });
  if (!run) return exit;
  RunWatch::forget_interrupt();
  const RunWatch watch(&end_spinning);
  const ReadyScenario& ready = run->scenario;
  sim::StackPool stacks(ready.scenario.stack_size);
  const RunWish wish{run->seed, {}, false, false};
  const RunResult result = perform(ready, wish, stacks).result;
  if (const int signal = RunWatch::interrupted()) return interrupted_by(signal);
  if (format->is_of_clients && result.history.operations().empty()) {
    return tell_usage_error({"CLI006", "--to " + std::string(format->name) +
                                           " writes what clients did, and in this run they did "
                                           "nothing"},
                            line.usage(), style_for(around, "auto", around.err_is_terminal),
                            around);
  }
  warn_of_another_trace(*run, result.digest, around);
  const auto write = [&](std::ostream& out) -> std::string {
    const auto retell = [&](const OnEvent& on_event) { retrace(ready, wish, on_event, stacks); };
    format->write({ready.scenario, result, retell}, out);
    return RunWatch::interrupted() ? "interrupted" : "";
  };
  const std::string problem =
      words.output ? write_whole_file(*words.output, write) : write(around.out);
  if (const int signal = RunWatch::interrupted()) return interrupted_by(signal);
  if (problem.empty()) return ExitCode::ok;
  around.err << listed_line("error: ", problem);
  return ExitCode::output_lost;
}

std::string export_help() {
  ExportWords words;
  return export_command_line(words).help();
}

}  // namespace ordeal::tools
