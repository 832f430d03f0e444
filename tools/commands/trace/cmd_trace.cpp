#include <algorithm>

#include "sim/trace/trace.hpp"
#include "tools/commands/trace/trace_text.hpp"
#include "tools/core/cli/commands.hpp"
#include "tools/core/cli/reference_flags.hpp"
#include "tools/core/cli/usage.hpp"
#include "tools/core/crash/guarded_run.hpp"
#include "tools/core/crash/watchdog.hpp"
#include "tools/core/report/run_report.hpp"
#include "tools/core/run/node_states.hpp"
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

struct TraceArgs : ReferenceArgs {
  Args kinds;
  Args nodes;
  std::optional<std::string> events;
  std::optional<std::string> between;
  std::optional<std::string> history;
  std::optional<std::string> at;
  std::optional<std::string> from;
  std::optional<std::string> to;
  bool causal = false;
  bool json = false;
};

CommandLine trace_command_line(TraceArgs& args) {
  CommandLine line("trace", "trace REF [flags]",
                   "prints the events of a run and their causal order.",
                   {{"trace @last", "every event of the most recent run"},
                    {"trace FILE@17 --only send,deliver", "only the messages of a new run"},
                    {"trace @last --at 13.98s", "node states at that time: roles, logs, data"},
                    {"trace @last --only send --json", "each message as a JSON object"},
                    {"trace @last --causal", "with Lamport times and vector clocks"},
                    {"trace @last --between 12,40", "did one happen before the other, and how?"},
                    {"trace @last --history 40", "the causal history of an event"}});
  line.add({"--causal", "", "show each event's Lamport time and vector clock"}, args.causal);
  line.add({"--only", "KINDS",
            "only events of these kinds: send,deliver,emit,...; clocks count only these"},
           args.kinds);
  line.add({"--node", "NAMES", "only events or states of these nodes"}, args.nodes);
  line.add({"--at", "TIME", "print each node's state at this time instead of events"}, args.at);
  line.add({"--from", "TIME", "only events from this time on"}, args.from);
  line.add({"--to", "TIME", "only events up to this time"}, args.to);
  line.add({"--events", "A..B", "only events A to B, or the single event A"}, args.events);
  line.add({"--between", "A,B", "which of the two events happened before the other"}, args.between);
  line.add({"--history", "A", "the events that happened before this one"}, args.history);
  line.add({"--json", "", "print only the events, as one JSON object per line"}, args.json);
  add_reference(line, args);
  return line;
}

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

std::optional<UsageError> read_kinds(const TraceArgs& args, TraceViewOptions& requested) {
  std::vector<std::string> known;
  for (std::size_t i = 0; i <= static_cast<std::size_t>(sim::EventKind::step); ++i) {
    known.emplace_back(sim::kind_text(static_cast<sim::EventKind>(i)));
  }
  for (const std::string& token : split(args.kinds)) {
    const auto found = std::find(known.begin(), known.end(), token);
    if (found == known.end()) {
      const std::string meant = nearest_or_completion(token, known);
      return UsageError{"CLI006", "--only: unknown event kind \"" + token + '"' +
                                      (meant.empty() ? "; the kinds are " + comma_list(known)
                                                     : did_you_mean(meant))};
    }
    requested.kinds.push_back(static_cast<sim::EventKind>(found - known.begin()));
  }
  return std::nullopt;
}

std::optional<UsageError> read_time(const std::string& flag, const std::optional<std::string>& text,
                                    sim::Time& time) {
  sim::Duration since{};
  if (text && !sim::parse_duration(*text, since)) {
    return UsageError{"CLI006", flag + " takes a time with its unit, as in " + flag +
                                    " 13.98s, not \"" + *text + '"'};
  }
  if (text) time = sim::Time{} + since;
  return std::nullopt;
}

std::optional<UsageError> read_times(const TraceArgs& args, TraceViewOptions& requested,
                                     sim::Time& at) {
  if (const auto error = read_time("--at", args.at, at)) return error;
  if (const auto error = read_time("--from", args.from, requested.from)) return error;
  return read_time("--to", args.to, requested.to);
}

std::optional<UsageError> read_view_options(const TraceArgs& args, TraceViewOptions& requested) {
  if (args.json && (args.causal || args.at || args.between || args.history)) {
    return UsageError{"CLI007",
                      "--json prints only events and cannot be used with --at, --between, --causal "
                      "and --history"};
  }
  if (args.at && (args.causal || !args.kinds.empty() || args.from || args.to || args.events ||
                  args.between || args.history)) {
    return UsageError{"CLI007",
                      "--at prints states instead of events, so it cannot be used with --between, "
                      "--causal, --events, --from, --history, --only and --to"};
  }
  requested.is_json = args.json;
  requested.is_causal = args.causal;
  requested.nodes = split(args.nodes);
  if (const auto error = read_kinds(args, requested)) return error;
  const auto wrong = [](const std::string& flag, const std::string& text,
                        const std::string& example) {
    return UsageError{"CLI006", flag + " takes event numbers, as in " + flag + ' ' + example +
                                    ", not \"" + text + '"'};
  };
  if (args.events && read_number(*args.events, requested.first)) {
    requested.last = requested.first;
  } else if (args.events && (!read_pair(*args.events, "..", requested.first, requested.last) ||
                             requested.first > requested.last)) {
    return wrong("--events", *args.events, "12..40");
  }
  if (args.between) {
    requested.between.emplace();
    if (!read_pair(*args.between, ",", requested.between->first, requested.between->second)) {
      return wrong("--between", *args.between, "12,40");
    }
  }
  if (args.history) {
    requested.history.emplace();
    if (!read_number(*args.history, *requested.history))
      return wrong("--history", *args.history, "40");
  }
  return std::nullopt;
}

// Returns an error message if `requested` refers to a node or event that the run does not have, or
// an empty string otherwise.
std::string missing_in(const RunResult& result, const TraceViewOptions& requested) {
  const std::uint64_t count = result.events.size();
  const auto is_none = [&](std::uint64_t event) { return event > count; };
  for (const std::string& name : requested.nodes) {
    const auto& names = result.node_names;
    if (std::find(names.begin(), names.end(), name) == names.end()) {
      return "the run has no node " + name;
    }
  }
  const bool is_beyond = (requested.history && is_none(*requested.history)) ||
                         (requested.between && (is_none(requested.between->first) ||
                                                is_none(requested.between->second)));
  return is_beyond ? "the run has only " + counted(count, "event") : "";
}

ExitCode show_nodes(const ReferencedRun& run, sim::Time at, const std::vector<std::string>& only,
                    const CommandLine& line, sim::StackPool& stacks, Environment& env) {
  const std::vector<std::string>& servers = run.scenario.scenario.nodes;
  for (const std::string& name : only) {
    if (std::ranges::count(servers, name) > 0) continue;
    return report_usage_error(
        {"CLI006", "--at shows the states of " + comma_list(servers) + ", but not of " + name},
        line.usage(), style_for(env, "auto", env.err_is_terminal), env);
  }
  RunOptions options;
  options.seed = run.seed;
  options.stacks = &stacks;
  options.part = RunPart::trace;
  if (!run.scenario.scenario.traits().runs_processes) {
    const auto failure = run_guarded(run.scenario.scenario, *run.scenario.spec, options).failure;
    if (failure && failure->crash_slice != 0 && failure->time <= at) {
      at = failure->time - sim::Duration(1);
      env.err << list_item_line("note: ", "showing the nodes just before the crash at " +
                                              sim::seconds_text(failure->time.time_since_epoch()));
    }
  }
  options.on_world = &Watchdog::watch;
  const std::vector<std::string> nodes =
      node_statuses_at(at, run.scenario.scenario, *run.scenario.spec, options, only);
  if (const int signal = Watchdog::interrupted()) return interrupted_by(signal);
  for (const std::string& node : nodes) env.out << node << '\n';
  return ExitCode::ok;
}

}  // namespace

ExitCode cmd_trace(const Args& arguments, const protocols::ProtocolCatalog& specs,
                   Environment& env) {
  TraceArgs args;
  CommandLine line = trace_command_line(args);
  ExitCode exit = ExitCode::ok;
  TraceViewOptions requested;
  sim::Time at{};
  const auto run = read_reference(line, args, arguments, specs, env, exit, [&] {
    const auto error = read_times(args, requested, at);
    return error ? error : read_view_options(args, requested);
  });
  if (!run) return exit;
  Watchdog::clear_interrupt();
  const Watchdog watch(&exit_on_stall);
  sim::StackPool stacks(run->scenario.scenario.stack_size);
  if (args.at) return show_nodes(*run, at, requested.nodes, line, stacks, env);
  // Print each event on a single line when the output goes to a program, unless a screen width was
  // specified.
  requested.no_wrap = !env.out_is_terminal && terminal().columns == Terminal{}.columns;
  const FinishedRun finished = execute_run(run->scenario, {run->seed, {}, true, false}, stacks);
  if (const int signal = Watchdog::interrupted()) return interrupted_by(signal);
  warn_if_digest_differs(*run, finished.result.digest, env);
  if (const std::string missing = missing_in(finished.result, requested); !missing.empty()) {
    return report_usage_error({"CLI006", missing}, line.usage(),
                              style_for(env, "auto", env.err_is_terminal), env);
  }
  if (args.json) {
    env.out << trace_text(finished.result, requested) << std::flush;
    return ExitCode::ok;
  }
  const Style style = style_for(env, args.color.value_or("auto"), env.out_is_terminal);
  env.out << for_terminal(style, header_text(style, run->scenario.scenario, finished.record) +
                                     trace_text(finished.result, requested))
          << std::flush;
  return ExitCode::ok;
}

std::string trace_help() {
  TraceArgs args;
  return trace_command_line(args).help();
}

}  // namespace ordeal::tools
