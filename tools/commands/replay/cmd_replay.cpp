#include <fstream>
#include <functional>
#include <nlohmann/json.hpp>

#include "sim/trace/trace.hpp"
#include "tools/analysis/shrink/regression.hpp"
#include "tools/commands/reference/read_reference.hpp"
#include "tools/commands/replay/debugger.hpp"
#include "tools/core/cli/commands.hpp"
#include "tools/core/cli/run_flags.hpp"
#include "tools/core/report/run_report.hpp"
#include "tools/core/session/execute_run.hpp"
#include "tools/core/session/referenced_run.hpp"
#include "tools/core/session/run_session.hpp"
#include "tools/core/store/events_file.hpp"
#include "tools/core/support/numbers.hpp"
#include "tools/core/support/parse_integer.hpp"
#include "tools/core/support/version.hpp"

namespace ordeal::tools {
namespace {

// The result of comparing a replay with the original run.
struct Comparison {
  std::string name;
  std::uint64_t stored_digest = 0;
  FinishedRun now;
  std::optional<EventDifference> difference;
  std::string remark;  // optional caveat about the comparison

  bool is_identical() const { return stored_digest == now.result.trace.digest && !difference; }
};

Comparison compare_with_stored(const ValidatedScenario& validated, const StoredRun& stored) {
  sim::StackPool stacks(validated.scenario.stack_size);
  Comparison comparison;
  comparison.name = stored.scenario + '@' + std::to_string(stored.seed);
  comparison.stored_digest = stored.digest;
  const ExecuteOptions requested{stored.seed, {}, false, false};
  std::ifstream file(stored.events_file(), std::ios::binary);
  if (file) {
    EventsComparison events(file);
    comparison.now =
        execute_run(validated, requested, stacks, std::bind_front(&EventsComparison::add, &events));
    comparison.difference = events.finish();
  } else {
    comparison.now = execute_run(validated, requested, stacks);
    if (!comparison.is_identical()) {
      comparison.remark = "the point of divergence is unknown: the events were not saved";
    }
  }
  if (stored.sim != sim_version()) {
    comparison.remark = "it was made by sim " + stored.sim + ", and this is " + sim_version();
    // Another version may word the labels of the same events differently.
    if (stored.digest == comparison.now.result.trace.digest) comparison.difference.reset();
  }
  const std::string changed = changed_binaries_text(stored.binaries, validated.scenario);
  if (!changed.empty()) comparison.remark = "changed since the run was saved: " + changed;
  return comparison;
}

Comparison compare_two_runs(const ReferencedRun& run) {
  const ValidatedScenario& validated = run.scenario;
  const std::uint64_t seed = run.seed;
  sim::StackPool stacks(validated.scenario.stack_size);
  Comparison comparison;
  comparison.name = validated.scenario.name + '@' + std::to_string(seed);
  const ExecuteOptions requested{seed, {}, false, false};
  comparison.now = execute_run(validated, requested, stacks);
  comparison.stored_digest = retrace(validated, requested, comparison.now.result, nullptr, stacks);
  comparison.remark = "no run of it is kept; it was run twice";
  if (run.differs_from_saved) {
    comparison.remark = "the run that is kept as " + comparison.name +
                        " used a different scenario (the file was edited since, or --set changed "
                        "it); this one was run twice";
  }
  return comparison;
}

std::string comparison_text(const Style& style, const Comparison& comparison) {
  const RunResult& now = comparison.now.result;
  std::string out;
  if (comparison.is_identical()) {
    out += "  " + style.painted(Tint::good, "identical trace") + "   " +
           counted(now.trace.event_count, "event") + "   digest " +
           sim::digest_text(now.trace.digest) + '\n';
  } else {
    out += "  " + style.painted(Tint::bad, "not the same trace") + "   digest " +
           sim::digest_text(comparison.stored_digest) + " was kept, " +
           sim::digest_text(now.trace.digest) + " came now\n";
    if (comparison.difference) {
      const auto side = [](const std::string& text) { return text.empty() ? "(no event)" : text; };
      out += "  the first event that differs is number " + grouped(comparison.difference->index) +
             ":\n";
      out += hanging("    kept  ", side(comparison.difference->stored));
      out += hanging("    now   ", side(comparison.difference->now));
    } else if (comparison.remark.empty()) {
      out += "  every kept event is the same, so the digest in run.json is wrong\n";
    }
  }
  return comparison.remark.empty() ? out : out + hanging("  ", comparison.remark);
}

Json comparison_json(const Comparison& comparison) {
  Json json = {{"identical", comparison.is_identical()},
               {"stored_digest", sim::digest_text(comparison.stored_digest)}};
  if (comparison.difference) {
    json["first_difference"] = {{"event", comparison.difference->index},
                                {"stored", comparison.difference->stored},
                                {"now", comparison.difference->now}};
  }
  if (!comparison.remark.empty()) json["note"] = comparison.remark;
  json["run"] = to_json(comparison.now.record);
  return json;
}

ExitCode print_outcome(const Comparison& comparison, const ValidatedScenario& validated,
                       const Invocation& call) {
  Environment& env = call.env;
  const bool identical = comparison.is_identical();
  if (call.has(flag::kJson)) {
    env.out << json_document("sim-replay", comparison_json(comparison));
  } else {
    const Style style = call.out_style();
    std::string page = header_text(style, validated.scenario, comparison.now.record);
    if (!comparison.now.record.title.empty()) {
      const std::string& code = comparison.now.record.key.code;
      page += hanging("  " + (code.empty() ? "" : code + ": "), comparison.now.record.title);
    }
    page += comparison_text(style, comparison);
    env.out << for_terminal(style, page) << counts_line(identical, !identical, 0) << std::flush;
  }
  return identical ? ExitCode::ok : ExitCode::broken;
}

// Implements --gdb. This program calls it twice: to start gdb, and again as gdb's child.
Result<ExitCode> debug(WatchedRun& run, const Invocation& call) {
  Environment& env = call.env;
  const ValidatedScenario& validated = run.scenario;
  if (std::uint64_t slice = 0;
      parse_unsigned(env.variable(kBreakSliceVariable).value_or(""), slice)) {
    run.watchdog.reset();  // Waiting at a breakpoint is not a stall.
    run_under_debugger(validated, run.seed, slice, env);
    return ExitCode::ok;
  }
  if (call.has(flag::kJson))
    return Error{ExitCode::usage, "--gdb and --json exclude each other", "CLI007"};
  if (validated.scenario.traits().runs_processes) return debug_traced_programs(call, run);
  if (call.has(flag::kNode) || call.has(flag::kProcess))
    return usage_error("CLI007",
                       "--node and --process select a program, but these nodes are C++ code");
  sim::Time at{};
  ORDEAL_TRY(read_instant(call, flag::kAt, at));
  sim::StackPool stacks(validated.scenario.stack_size);
  const RunResult result = execute_run(validated, {run.seed, {}, false, false}, stacks).result;
  if (!has_failed(result) && !call.has(flag::kAt)) {
    return Error{ExitCode::usage,
                 call.positionals[0] +
                     " does not fail: there is no event to stop at, unless --at gives a time",
                 "RUN002"};
  }
  const std::uint64_t slice =
      call.has(flag::kAt) ? slice_at(validated, result, at) : failing_slice(validated, result);
  run.watchdog.reset();
  if (const int signal = Watchdog::interrupted()) return interrupted_by(signal);
  Args arguments = call.arguments;
  arguments.insert(arguments.begin(), "replay");
  exec_debugger(arguments, slice);
  return missing_debugger_error();
}

}  // namespace

Result<ExitCode> cmd_replay(const Invocation& call) {
  if (!call.has(flag::kGdb) &&
      (call.has(flag::kAt) || call.has(flag::kNode) || call.has(flag::kProcess)))
    return usage_error("CLI007", "--at, --node and --process need --gdb");
  WatchedRun run = ORDEAL_TRY(read_reference(call));
  if (call.has(flag::kGdb)) return debug(run, call);
  const Comparison comparison =
      run.stored ? compare_with_stored(run.scenario, *run.stored) : compare_two_runs(run);
  if (const int signal = Watchdog::interrupted()) return interrupted_by(signal);
  return print_outcome(comparison, run.scenario, call);
}

}  // namespace ordeal::tools
