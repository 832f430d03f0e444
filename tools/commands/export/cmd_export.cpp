#include "tools/analysis/export/formats.hpp"
#include "tools/analysis/html/packet_labels.hpp"
#include "tools/commands/reference/read_reference.hpp"
#include "tools/core/cli/commands.hpp"
#include "tools/core/scenario/fields.hpp"
#include "tools/core/session/execute_run.hpp"
#include "tools/core/session/referenced_run.hpp"
#include "tools/core/support/atomic_file.hpp"
#include "tools/core/support/printable.hpp"

namespace ordeal::tools {
namespace {

using Flags = std::vector<const Flag*>;

// A format for the state of one node at one time.
struct StateFormat {
  std::string_view name;
  Result<ExitCode> (*write)(const Invocation& call);
  bool has_process;
};
constexpr StateFormat kStateFormats[] = {{"files", &export_files, false},
                                         {"core", &export_core, true}};

// Returns the only name of a format that starts with the `--format` argument.
Result<std::string> format_name(const std::optional<std::string>& start) {
  Args names;
  for (const ExportFormat& format : export_formats()) names.emplace_back(format.name);
  for (const StateFormat& format : kStateFormats) names.emplace_back(format.name);
  if (!start)
    return usage_error("CLI008", "--format is missing: the formats are " + comma_list(names));
  Args found = names;
  std::erase_if(found, [&](const std::string& name) { return !name.starts_with(*start); });
  if (found.size() != 1) ORDEAL_TRY(check_choice("--format", *start, names));
  return found.front();
}

Status check_flags(const Invocation& call, const std::string& format, bool needs_output,
                   const Flags& unused) {
  if (needs_output && !call.has(flag::kOutput))
    return usage_error("CLI008", "--format " + format + " needs --output");
  const auto given =
      std::ranges::find_if(unused, [&](const Flag* each) { return call.has(*each); });
  if (given == unused.end()) return {};
  return usage_error("CLI007",
                     "--format " + format + " has no use for " + std::string((*given)->name));
}

}  // namespace

Result<ExitCode> cmd_export(const Invocation& call) {
  Environment& env = call.env;
  const std::string name = ORDEAL_TRY(format_name(call.value(flag::kFormat)));
  for (const StateFormat& state : kStateFormats) {
    if (state.name != name) continue;
    ORDEAL_TRY(check_flags(call, name, true, state.has_process ? Flags{} : Flags{&flag::kProcess}));
    return state.write(call);
  }
  const auto format = std::ranges::find(export_formats(), name, &ExportFormat::name);
  ORDEAL_TRY(
      check_flags(call, name, format->is_capture, {&flag::kAt, &flag::kNode, &flag::kProcess}));
  const WatchedRun run = ORDEAL_TRY(read_reference(call));
  const ValidatedScenario& validated = run.scenario;
  sim::StackPool stacks(validated.scenario.stack_size);
  const ExecuteOptions requested{
      .seed = run.seed, .overrides = {}, .caches_events = !format->is_capture};
  bool has_packets = false;
  std::vector<std::pair<std::uint64_t, sim::TraceEvent>> captured;
  const auto observe = [&](std::uint64_t index, const sim::TraceEvent& event, sim::NodeNames) {
    const bool is_packet = segment_of(event) != nullptr;
    has_packets |= is_packet;
    if (format->is_capture && (is_packet || event.kind == sim::EventKind::fault))
      captured.emplace_back(index, event);
  };
  // A run whose events are observed keeps its history, however long it is.
  const RunResult result = execute_run(validated, requested, stacks, observe).result;
  if (const int signal = Watchdog::interrupted()) return interrupted_by(signal);
  if (format->is_capture && !has_packets)
    return usage_error("CLI006",
                       "--format " + name + " exports TCP and UDP, and this run uses neither");
  if (format->needs_clients && result.history.operations().empty()) {
    return usage_error("CLI006", "--format " + std::string(format->name) +
                                     " exports client operations, and this run has none");
  }
  warn_if_digest_differs(run, result.trace.digest, env);
  const auto write = [&](std::ostream& out) -> Status {
    const auto replay_events = [&](const OnEvent& on_event) {
      if (format->is_capture) {
        for (const auto& [index, event] : captured) on_event(index, event, {&result.node_names});
      } else if (!result.trace.events.empty()) {
        replay_stored_events(result, on_event);
      } else {
        retrace(validated, {run.seed, {}}, result, on_event, stacks);
      }
    };
    format->write({validated.scenario, result, replay_events}, out);
    if (const int signal = Watchdog::interrupted()) return Error{interrupted_by(signal)};
    return {};
  };
  const auto write_escaped = [&](std::ostream& file) {
    EscapingStream out(file);  // as on stdout
    return write(format->is_capture ? file : out);
  };
  const auto file = call.value(flag::kOutput);
  ORDEAL_TRY(file ? write_file_atomically(*file, write_escaped) : write(env.out));
  return interrupted_by(Watchdog::interrupted());
}

}  // namespace ordeal::tools
