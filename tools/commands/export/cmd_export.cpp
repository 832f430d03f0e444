#include "tools/analysis/export/formats.hpp"
#include "tools/commands/reference/read_reference.hpp"
#include "tools/core/cli/commands.hpp"
#include "tools/core/scenario/fields.hpp"
#include "tools/core/session/execute_run.hpp"
#include "tools/core/session/referenced_run.hpp"
#include "tools/core/support/atomic_file.hpp"
#include "tools/core/support/printable.hpp"

namespace ordeal::tools {
namespace {

Args names_of_formats() {
  Args names;
  for (const ExportFormat& format : export_formats()) names.emplace_back(format.name);
  return names;
}

// Returns the only format whose name starts with the `--format` argument.
Result<const ExportFormat*> find_format(const std::optional<std::string>& name) {
  if (!name) {
    return usage_error("CLI008",
                       "--format is missing: the formats are " + comma_list(names_of_formats()));
  }
  std::vector<const ExportFormat*> found;
  for (const ExportFormat& format : export_formats()) {
    if (format.name.starts_with(*name)) found.push_back(&format);
  }
  if (found.size() != 1) ORDEAL_TRY(check_choice("--format", *name, names_of_formats()));
  return found.front();
}

}  // namespace

Result<ExitCode> cmd_export(const Invocation& call) {
  Environment& env = call.env;
  const ExportFormat* format = ORDEAL_TRY(find_format(call.value(flag::kFormat)));
  const WatchedRun run = ORDEAL_TRY(read_reference(call));
  const ValidatedScenario& validated = run.scenario;
  sim::StackPool stacks(validated.scenario.stack_size);
  const ExecuteOptions requested{run.seed, {}, false, false};
  // A run whose events are observed keeps its history, however long it is.
  const RunResult result = execute_run(validated, requested, stacks, [](auto&&...) {}).result;
  if (const int signal = Watchdog::interrupted()) return interrupted_by(signal);
  if (format->needs_clients && result.history.operations().empty()) {
    return usage_error("CLI006", "--format " + std::string(format->name) +
                                     " exports client operations, and this run has none");
  }
  warn_if_digest_differs(run, result.trace.digest, env);
  const auto write = [&](std::ostream& out) -> Status {
    const auto replay_events = [&](const OnEvent& on_event) {
      retrace(validated, requested, result, on_event, stacks);
    };
    format->write({validated.scenario, result, replay_events}, out);
    if (const int signal = Watchdog::interrupted()) return Error{interrupted_by(signal)};
    return {};
  };
  const auto write_escaped = [&](std::ostream& file) {
    EscapingStream out(file);  // as on stdout
    return write(out);
  };
  const auto file = call.value(flag::kOutput);
  ORDEAL_TRY(file ? write_file_atomically(*file, write_escaped) : write(env.out));
  return interrupted_by(Watchdog::interrupted());
}

}  // namespace ordeal::tools
