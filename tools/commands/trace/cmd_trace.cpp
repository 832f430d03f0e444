#include <algorithm>

#include "sim/trace/trace.hpp"
#include "tools/commands/reference/read_reference.hpp"
#include "tools/commands/trace/system_call_log.hpp"
#include "tools/commands/trace/trace_text.hpp"
#include "tools/core/cli/commands.hpp"
#include "tools/core/cli/run_flags.hpp"
#include "tools/core/crash/guarded_run.hpp"
#include "tools/core/report/run_report.hpp"
#include "tools/core/run/node_states.hpp"
#include "tools/core/run/operation_cells.hpp"
#include "tools/core/scenario/fields.hpp"
#include "tools/core/session/execute_run.hpp"
#include "tools/core/session/referenced_run.hpp"
#include "tools/core/session/run_session.hpp"
#include "tools/core/support/numbers.hpp"
#include "tools/core/support/parse_integer.hpp"
#include "tools/core/support/suggest.hpp"
#include "tools/core/support/version.hpp"

namespace ordeal::tools {
namespace {

std::vector<std::string> split(const std::vector<std::string>& lists) {
  std::vector<std::string> args;
  for (const std::string& list : lists) {
    std::size_t begin = 0;
    while (begin <= list.size()) {
      const std::size_t end = std::min(list.find(',', begin), list.size());
      args.push_back(list.substr(begin, end - begin));
      begin = end + 1;
    }
  }
  return args;
}

bool read_number(const std::string& text, std::uint64_t& number) {
  return parse_unsigned(text, number) && number > 0;
}

// Parses two positive integers separated by `separator`.
bool read_pair(const std::string& text, const std::string& separator, std::uint64_t& first,
               std::uint64_t& second) {
  const std::size_t at = text.find(separator);
  return at != std::string::npos && read_number(text.substr(0, at), first) &&
         read_number(text.substr(at + separator.size()), second);
}

Status read_kinds(const Invocation& call, TraceViewOptions& requested) {
  std::vector<std::string> known;
  for (std::size_t i = 0; i <= static_cast<std::size_t>(sim::EventKind::step); ++i) {
    known.emplace_back(sim::kind_text(static_cast<sim::EventKind>(i)));
  }
  for (const std::string& token : split(call.values(flag::kOnly))) {
    const auto found = std::find(known.begin(), known.end(), token);
    if (found == known.end()) {
      const std::string meant = nearest_or_completion(token, known);
      return usage_error("CLI006", "--only: unknown event kind \"" + token + '"' +
                                       (meant.empty() ? "; the kinds are " + comma_list(known)
                                                      : did_you_mean(meant)));
    }
    requested.kinds.push_back(static_cast<sim::EventKind>(found - known.begin()));
  }
  return {};
}

Status read_event_numbers(const Invocation& call, TraceViewOptions& requested) {
  const auto wrong = [&](const Flag& flag, const std::string& example) {
    return bad_value(flag.name, "event numbers, as in " + std::string(flag.name) + ' ' + example,
                     *call.value(flag));
  };
  const auto events = call.value(flag::kEvents);
  if (events && read_number(*events, requested.first)) {
    requested.last = requested.first;
  } else if (events && (!read_pair(*events, "..", requested.first, requested.last) ||
                        requested.first > requested.last)) {
    return wrong(flag::kEvents, "12..40");
  }
  if (const auto text = call.value(flag::kBetween)) {
    auto& [first, second] = requested.between.emplace();
    if (!read_pair(*text, ",", first, second)) return wrong(flag::kBetween, "12,40");
    if (call.value(flag::kFormat) == "jsonl") {
      return usage_error("CLI007", "--between has no answer in JSON lines: use --json");
    }
  }
  const auto history = call.value(flag::kHistory);
  if (!history || read_number(*history, requested.history.emplace())) return {};
  return wrong(flag::kHistory, "40");
}

Status conflict_with_at(const Invocation& call, Format format) {
  if (!call.has(flag::kAt)) return {};
  if (format != Format::human) {
    return usage_error("CLI007",
                       "--json and --format print only events and cannot be used with --at");
  }
  for (const Flag& other : {flag::kBetween, flag::kCausal, flag::kEvents, flag::kHistory,
                            flag::kOnly, flag::kSince, flag::kUntil}) {
    if (!call.has(other)) continue;
    return usage_error("CLI007",
                       "--at prints states instead of events, so it cannot be used with --between, "
                       "--causal, --events, --history, --only, --since and --until");
  }
  return {};
}

Status conflict_with_syscalls(const Invocation& call) {
  if (!call.has(flag::kSyscalls)) return {};
  for (const Flag* other : {&flag::kAt, &flag::kBetween, &flag::kCausal, &flag::kEvents,
                            &flag::kHistory, &flag::kOnly}) {
    if (!call.has(*other)) continue;
    return usage_error("CLI007", "--syscalls prints no events, so it cannot be used with " +
                                     std::string(other->name));
  }
  return {};
}

Status read_view_options(const Invocation& call, TraceViewOptions& requested, sim::Time& at) {
  ORDEAL_TRY(read_instant(call, flag::kAt, at));
  ORDEAL_TRY(read_instant(call, flag::kSince, requested.from));
  ORDEAL_TRY(read_instant(call, flag::kUntil, requested.to));
  ORDEAL_TRY(read_output_format(call, requested.format));
  ORDEAL_TRY(conflict_with_syscalls(call));
  ORDEAL_TRY(conflict_with_at(call, requested.format));
  requested.is_causal = call.has(flag::kCausal);
  for (const std::string& name : split(call.values(flag::kNode)))
    requested.nodes.push_back(read_process_name(name).client);
  ORDEAL_TRY(read_kinds(call, requested));
  return read_event_numbers(call, requested);
}

// Fails if `requested` refers to a node or event that the run does not have.
Status check_references(const RunResult& result, const TraceViewOptions& requested) {
  const std::uint64_t count = result.trace.events.size();
  const auto is_none = [&](std::uint64_t event) { return event > count; };
  for (const std::string& name : requested.nodes) {
    const auto& names = result.node_names;
    if (std::find(names.begin(), names.end(), name) == names.end()) {
      return usage_error("CLI006", "the run has no node " + name);
    }
  }
  const bool is_beyond = (requested.history && is_none(*requested.history)) ||
                         (requested.between && (is_none(requested.between->first) ||
                                                is_none(requested.between->second)));
  if (!is_beyond) return {};
  return usage_error("CLI006", "the run has only " + counted(count, "event"));
}

Result<ExitCode> show_nodes(const ReferencedRun& run, sim::Time at,
                            const std::vector<std::string>& only, sim::StackPool& stacks,
                            const Invocation& call) {
  Environment& env = call.env;
  const std::vector<std::string>& servers = run.scenario.scenario.nodes;
  for (const std::string& name : only) {
    if (std::ranges::contains(servers, name)) continue;
    return usage_error("CLI006",
                       "--at shows the states of " + comma_list(servers) + ", but not of " + name);
  }
  RunOptions options;
  options.seed = run.seed;
  options.stacks = &stacks;
  options.part = RunPart::trace;
  if (!run.scenario.scenario.traits().runs_processes) {
    const RunResult result = run_guarded(run.scenario.scenario, *run.scenario.spec, options);
    const std::optional<sim::Failure>& failure = result.failure;
    options.known_crashes = result.known_exits;
    if (failure && failure->crash_slice != 0 && failure->time <= at) {
      at = failure->time - sim::Duration(1);
      env.err << list_item_line("note: ", "showing the nodes just before the crash at " +
                                              sim::seconds_text(failure->time.time_since_epoch()));
    }
  }
  options.on_world = [&run](sim::World* world) {
    Watchdog::watch(world, run.scenario.scenario.server_traits().stall_seconds_min);
  };
  const std::vector<std::string> nodes =
      node_statuses_at(at, run.scenario.scenario, *run.scenario.spec, options, only);
  if (const int signal = Watchdog::interrupted()) return interrupted_by(signal);
  for (const std::string& node : nodes) env.out << node << '\n';
  return ExitCode::ok;
}

Result<ExitCode> show_system_calls(const ReferencedRun& run, const TraceViewOptions& requested,
                                   sim::StackPool& stacks, const Invocation& call) {
  const Scenario& scenario = run.scenario.scenario;
  if (scenario.determinism() != protocols::Determinism::same_machine) {
    return usage_error("CLI007", "--syscalls needs nodes that are traced external programs");
  }
  const LoggedRun logged = log_system_calls(run, requested, stacks);
  if (const int signal = Watchdog::interrupted()) return interrupted_by(signal);
  warn_if_digest_differs(run, logged.finished.result.trace.digest, call.env);
  ORDEAL_TRY(check_references(logged.finished.result, requested));
  if (requested.format == Format::human) {
    const Style style = call.out_style();
    call.env.out << for_terminal(style, header_text(style, scenario, logged.finished.record));
  }
  call.env.out << logged.text << std::flush;
  return ExitCode::ok;
}

}  // namespace

Result<ExitCode> cmd_trace(const Invocation& call) {
  Environment& env = call.env;
  TraceViewOptions requested;
  sim::Time at{};
  ORDEAL_TRY(read_view_options(call, requested, at));
  const WatchedRun run = ORDEAL_TRY(read_reference(call));
  sim::StackPool stacks(run.scenario.scenario.stack_size);
  if (call.has(flag::kAt)) return show_nodes(run, at, requested.nodes, stacks, call);
  if (call.has(flag::kSyscalls)) return show_system_calls(run, requested, stacks, call);
  // Print each event on a single line when the output goes to a program, unless a screen width was
  // specified.
  requested.no_wrap = !env.out_is_terminal && terminal().columns == Terminal{}.columns;
  const FinishedRun finished = execute_run(run.scenario, {run.seed, {}, true, false}, stacks);
  if (const int signal = Watchdog::interrupted()) return interrupted_by(signal);
  warn_if_digest_differs(run, finished.result.trace.digest, env);
  ORDEAL_TRY(check_references(finished.result, requested));
  if (requested.format != Format::human) {
    env.out << trace_text(finished.result, requested) << std::flush;
    return ExitCode::ok;
  }
  const Style style = call.out_style();
  env.out << for_terminal(style, header_text(style, run.scenario.scenario, finished.record) +
                                     trace_text(finished.result, requested))
          << std::flush;
  return ExitCode::ok;
}

}  // namespace ordeal::tools
