#include "tools/core/session/execute_run.hpp"

#include <algorithm>
#include <chrono>
#include <cstdlib>
#include <deque>
#include <filesystem>
#include <fstream>
#include <functional>

#include "tools/analysis/fuzz/fuzz_coverage.hpp"
#include "tools/core/crash/guarded_run.hpp"
#include "tools/core/crash/watchdog.hpp"
#include "tools/backends/servers/deployment_protocol.hpp"
#include "tools/backends/maelstrom/exec_protocol.hpp"
#include "tools/analysis/html/run_report_html.hpp"
#include "tools/backends/servers/server_timeline.hpp"
#include "tools/analysis/failure/wait_graph.hpp"
#include "tools/core/run/check_run.hpp"
#include "tools/core/run/load_metrics.hpp"
#include "tools/core/store/events_file.hpp"
#include "tools/core/support/descriptor.hpp"

namespace ordeal::tools {
namespace {

RunOptions options_of(const ExecuteOptions& requested, sim::StackPool& stacks) {
  RunOptions options;
  options.seed = requested.seed;
  options.overrides = requested.overrides;
  options.keep_events = requested.events;
  options.list_decisions = requested.decisions;
  options.stacks = &stacks;
  return options;
}

// Adds the fuzzer's choices to the result of a drawn scenario.
void describe_draw(const ValidatedScenario& validated, const ExecuteOptions& requested,
                   RunResult& result) {
  if (validated.draws_faults()) {
    std::erase_if(result.warnings,
                  [](const auto& text) { return text.starts_with(kNoEffectCode); });
  }
  if (result.verdict != RunVerdict::pass) {
    result.findings.push_back(drawn_configuration(validated.scenario, *validated.spec));
  }
  if (!requested.decisions) return;
  const auto decisions = validated.fuzzer->draw(requested.seed, true).decisions;
  result.decisions.insert(result.decisions.begin(), decisions.begin(), decisions.end());
}

// Returns an unlinked temporary file, which disappears when the stream is closed. The stream is
// not open if no file can be created.
std::fstream scratch_file() {
  namespace fs = std::filesystem;
  std::error_code ignored;
  std::string path = fs::temp_directory_path(ignored) / "sim-XXXXXX";
  const Descriptor created(::mkstemp(path.data()));
  if (!created) return {};
  std::fstream file(path, std::ios::in | std::ios::out | std::ios::binary);
  fs::remove(path, ignored);
  return file;
}

// Runs the scenario twice and describes the first event that differs.
std::string difference_text(const ValidatedScenario& validated, const ExecuteOptions& requested,
                            const RunResult& result, sim::StackPool& stacks) {
  constexpr std::uint64_t kEventsMax = 4'000'000;  // more would fill the disk
  if (result.event_count > kEventsMax)
    return "The divergence was not located: the run has too many events.";
  std::fstream file = scratch_file();
  if (!file.is_open()) return "The divergence was not located: $TMPDIR is not writable.";
  EventsWriter writer(file, validated.scenario.name, requested.seed);
  retrace(validated, requested, result, std::bind_front(&EventsWriter::add, &writer), stacks);
  file.seekg(0);
  EventsComparison comparison(file);
  retrace(validated, requested, result, std::bind_front(&EventsComparison::add, &comparison),
          stacks);
  const auto difference = comparison.finish();
  if (!difference) return "The divergence was not located: two more runs were identical.";
  const auto side = [](const std::string& text) { return text.empty() ? "(no event)" : text; };
  return "Event " + std::to_string(difference->index) + " was \"" + side(difference->stored) +
         "\" one time and \"" + side(difference->now) + "\" another.";
}

// Returns how often to repeat a run of exec programs. A short run may depend on a single coin flip,
// which one repetition misses half of the time; a long run has many chances to diverge.
std::uint64_t repetitions_of(const Scenario& scenario, const RunResult& result) {
  constexpr std::uint64_t kBudgetEvents = 2'000;
  constexpr std::uint64_t kEventsPerLaunch = 100;  // the cost of starting a program
  if (result.failure) return 1;
  const std::uint64_t cost = result.event_count + kEventsPerLaunch * scenario.nodes.size();
  return std::max<std::uint64_t>(kBudgetEvents / cost, 1);
}

// Repeats a run whose events were kept. Returns a sentence about the first event that differs, or
// nothing if the traces are equal.
std::optional<std::string> first_divergence(const ValidatedScenario& validated,
                                            const ExecuteOptions& requested,
                                            const RunResult& result, sim::StackPool& stacks) {
  std::optional<std::string> found;
  const auto compare = [&](std::uint64_t index, const sim::TraceEvent& event,
                           sim::NodeNames names) {
    if (found || index > result.events.size()) return;
    const sim::TraceEvent& original = result.events[index - 1];
    if (original.chain == event.chain) return;
    found = "Event " + std::to_string(index) + " was `" + sim::Trace::text(original, names) +
            "` in one run and `" + sim::Trace::text(event, names) + "` in the other.";
  };
  if (retrace(validated, requested, result, compare, stacks) == result.digest) return std::nullopt;
  return found.value_or("One run has more events than the other.");
}

// Installs observers that add to `space_time` the diagram data that trace events lack: node states,
// clock readings and cuts. A cut is a set of events on different nodes that the diagram connects
// with a line, such as a global snapshot (see protocols::CutCallback).
void record_node_states(const protocols::ProtocolSpec& spec, sim::World& world,
                        SpaceTime& space_time) {
  if (spec.watch_states) {
    spec.watch_states(world, [&](const sim::Node& node, const auto& rows) {
      space_time.add_state(world.trace().count(), node, rows);
    });
  }
  if (spec.watch_cuts) {
    spec.watch_cuts(world, [&](const std::string& cut, const std::string& words) {
      space_time.add_cut(world.trace().count(), cut, words);
    });
  }
  const auto look = [&](const sim::Node& node) { space_time.add_clock(world.now(), node); };
  world.watch_clocks(look);
  for (std::uint32_t id = 0; id < world.node_count(); ++id) look(world.node(sim::NodeId{id}));
}

// Extends `options` so that `traced` receives the run's events and the node states reported by the
// protocol.
void film(const ValidatedScenario& validated, TracedRun& traced, RunOptions& options) {
  options.on_event = [&traced, others = options.on_event](
                         std::uint64_t index, const sim::TraceEvent& event, sim::NodeNames names) {
    traced.space_time.add(index, event);
    traced.counts.add(event);
    if (others) others(index, event, names);
  };
  options.on_world = [&, others = options.on_world](sim::World* world) {
    if (world != nullptr) record_node_states(*validated.spec, *world, traced.space_time);
    if (others) others(world);
  };
}

// Adds the logs and connections around a violation to the diagnostics of `run`.
void add_server_timeline(const ValidatedScenario& validated, const ExecuteOptions& requested,
                         FinishedRun& run, sim::StackPool& stacks) {
  if (run.result.verdict != RunVerdict::violation || Watchdog::interrupted()) return;
  ServerTimeline timeline(run.result, *run.result.leading_check());
  const auto add = [&](std::uint64_t, const sim::TraceEvent& event, sim::NodeNames) {
    timeline.add(event);
  };
  retrace(validated, requested, run.result, add, stacks);
  protocols::Diagnostic diagnostic = timeline.diagnostic();
  if (diagnostic.lines.empty()) return;
  run.result.findings.insert(run.result.findings.begin(), std::move(diagnostic));
  run.record.findings = run.result.findings;
}

}  // namespace

bool runs_untraced_programs(const Scenario& scenario) {
  return scenario.protocol == kExec && !is_traced(scenario.settings);
}

FinishedRun execute_run(const ValidatedScenario& validated, const ExecuteOptions& requested,
                        sim::StackPool& stacks, const OnEvent& on_event) {
  const auto begin = std::chrono::steady_clock::now();
  FinishedRun run;
  RunOptions options = options_of(requested, stacks);
  options.on_event = on_event;
  // Untraced programs may behave differently on a rerun, so retain their events.
  options.keep_events = options.keep_events || runs_untraced_programs(validated.scenario);
  run.result = run_guarded(validated.scenario, *validated.spec, options, requested.is_reported);
  const auto wall = std::chrono::steady_clock::now() - begin;
  if (validated.fuzzer) describe_draw(validated, requested, run.result);
  run.record = record_of(validated.scenario, run.result);
  run.record.metrics = load_metrics(validated.scenario, run.result);
  run.record.wall_ns = std::chrono::duration_cast<std::chrono::nanoseconds>(wall).count();
  return run;
}

std::uint64_t retrace(const ValidatedScenario& validated, const ExecuteOptions& requested,
                      const RunResult& result, const OnEvent& on_event, sim::StackPool& stacks,
                      TracedRun* traced) {
  RunOptions options = options_of(requested, stacks);
  options.on_event = on_event;
  options.part = RunPart::trace;
  if (traced != nullptr) film(validated, *traced, options);
  return rerun_guarded(validated.scenario, *validated.spec, options, result.failure).digest;
}

std::uint64_t replay_stored_events(const RunResult& result, const OnEvent& on_event,
                                   TracedRun* traced) {
  for (std::size_t i = 0; i < result.events.size(); ++i) {
    if (traced != nullptr) traced->space_time.add(i + 1, result.events[i]);
    if (traced != nullptr) traced->counts.add(result.events[i]);
    if (on_event) on_event(i + 1, result.events[i], {&result.node_names});
  }
  return result.digest;
}

TracedRun empty_traced_run(const ValidatedScenario& validated, const RunResult& result) {
  return {SpaceTime(focus_point(result), validated.scenario.protocol == kDeployment),
          EventCounts(bucket_width_of(validated.scenario))};
}

TracedRun traced(const ValidatedScenario& validated, const ExecuteOptions& requested,
                 const RunResult& result, sim::StackPool& stacks) {
  TracedRun traced = empty_traced_run(validated, result);
  if (result.determinism == protocols::Determinism::nondeterministic) {
    replay_stored_events(result, nullptr, &traced);
  } else {
    retrace(validated, requested, result, nullptr, stacks, &traced);
  }
  return traced;
}

bool is_repeatable(const ValidatedScenario& validated, const ExecuteOptions& requested,
                   const RunResult& result, sim::StackPool& stacks) {
  constexpr std::uint64_t kRepeatedEventsMax = 10'000'000;  // a few seconds
  const bool is_slow = runs_external_programs(validated.scenario.protocol) ||
                       result.event_count > kRepeatedEventsMax;
  RunOptions options = options_of(requested, stacks);
  options.part = is_slow ? RunPart::beginning : RunPart::trace;
  return rerun_guarded(validated.scenario, *validated.spec, options, result.failure).digest ==
         (is_slow ? result.prefix_digest : result.digest);
}

void check_exec_determinism(const ValidatedScenario& validated, const ExecuteOptions& requested,
                            FinishedRun& run, sim::StackPool& stacks) {
  using enum protocols::Determinism;
  if (run.result.determinism != unchecked) return;
  std::optional<std::string> divergence;
  for (auto left = repetitions_of(validated.scenario, run.result); left > 0 && !divergence;
       --left) {
    divergence = first_divergence(validated, requested, run.result, stacks);
    if (Watchdog::interrupted()) return;
  }
  run.result.determinism = run.record.determinism = divergence ? nondeterministic : lockstep;
  if (!divergence || run.result.failure)
    return;  // a program may die at a different point each time
  run.result.warnings.push_back(
      std::string(kNondeterministicCode) +
      ": the programs are nondeterministic: the same seed gave two different traces, so the "
      "verdict "
      "may differ next time. " +
      *divergence +
      " Seed random generators from SIM_SEED and the node's name, and do not read the real clock.");
  run.record.warnings = run.result.warnings;
}

void mark_nondeterministic(const ValidatedScenario& validated, const ExecuteOptions& requested,
                           FinishedRun& run, sim::StackPool& stacks) {
  const char* const hint =
      runs_external_programs(validated.scenario.protocol)
          ? "A program may use the processor's random number instructions, or read a file of this "
            "machine that changes."
          : "Look for rand(), a real clock, a pointer used as a key, uninitialized memory, or a "
            "static variable that survives from one run to the next.";
  // A verdict that cannot be reproduced is withdrawn, but the report still mentions it.
  sim::Failure failure;
  failure.kind = sim::FailureKind::program;
  failure.crash_slice = run.result.failure ? run.result.failure->crash_slice : 0;
  failure.message =
      std::string(kNondeterministicCode) +
      ": nondeterminism: two runs with the same seed differed\n" +
      hanging("  ", "The first run ended in " + std::string(run_verdict_text(run.record.verdict)) +
                        (run.record.title.empty() ? "." : ": " + run.record.title + '.')) +
      hanging("  ", difference_text(validated, requested, run.result, stacks)) +
      hanging("  ", hint);
  failure.message.pop_back();
  run.result.failure = std::move(failure);
  run.result.verdict = RunVerdict::broken;
  run.result.checks.clear();
  const std::int64_t wall_ns = run.record.wall_ns;
  run.record = record_of(validated.scenario, run.result);
  run.record.wall_ns = wall_ns;
  // Code in this process can still be replayed, which shows the first difference.
  if (!runs_external_programs(validated.scenario.protocol)) return;
  run.record.determinism = protocols::Determinism::nondeterministic;
}

void classify_histories(const ValidatedScenario& validated, FinishedRun& run) {
  classify_histories(validated.scenario, run.result);
  add_model_bounds(run.result, run.record);
}

void find_causes(const ValidatedScenario& validated, const ExecuteOptions& requested,
                 FinishedRun& run, sim::StackPool& stacks) {
  constexpr std::size_t kCausesMax = 8;
  constexpr std::size_t kRecentMax = 10'000;  // most causes lie within this many events
  if (validated.scenario.protocol == kDeployment) {
    return add_server_timeline(validated, requested, run, stacks);
  }
  const CheckResult* leading = run.result.leading_check();
  const bool has_crashed = run.result.has_crashed();
  if (!has_crashed && (leading == nullptr || !leading->property)) return;
  std::vector<sim::TraceEvent>& causes = run.result.causes;
  std::uint64_t wanted =
      has_crashed ? run.result.failure->event : leading->property->first_violation_event;
  while (wanted != 0 && causes.size() < kCausesMax && !Watchdog::interrupted()) {
    std::deque<sim::TraceEvent> recent;  // window that ends at event `wanted`
    const auto remember = [&](std::uint64_t index, const sim::TraceEvent& event, sim::NodeNames) {
      if (index > wanted) return;
      recent.push_back(event);
      if (recent.size() > kRecentMax) recent.pop_front();
    };
    retrace(validated, requested, run.result, remember, stacks);
    if (recent.empty()) return;
    const std::uint64_t first = wanted - recent.size() + 1;
    while (wanted >= first && wanted != 0 && causes.size() < kCausesMax) {
      causes.push_back(recent[wanted - first]);
      wanted = causes.back().cause;
    }
  }
}

void find_waits(const ValidatedScenario& validated, const ExecuteOptions& requested,
                FinishedRun& run, sim::StackPool& stacks) {
  constexpr sim::Duration kBefore = std::chrono::seconds(1);
  const CheckResult* leading = run.result.leading_check();
  if (leading == nullptr || leading->verdict != RunVerdict::violation) return;
  std::optional<Outage> span = leading->outage;
  // Exclude the end of the outage, so that the events that ended it are not reported as its cause.
  if (span && leading->check.served_within) {
    span->ended = std::min(span->ended, span->began + *leading->check.served_within);
  }
  const auto& property = leading->property;
  if (property && property->kind == protocols::PropertyKind::eventually) {
    span = {property->first_violation_at - kBefore, property->first_violation_at};
  }
  if (!span || Watchdog::interrupted()) return;
  WaitGraph waits(run.result, validated.scenario.nodes.size(), *span);
  const auto add = [&](std::uint64_t, const sim::TraceEvent& event, sim::NodeNames) {
    waits.add(event);
  };
  if (run.result.determinism == protocols::Determinism::nondeterministic) {
    replay_stored_events(run.result, add, nullptr);
  } else {
    retrace(validated, requested, run.result, add, stacks);
  }
  protocols::Diagnostic diagnostic = waits.diagnostic();
  if (diagnostic.lines.empty()) return;
  run.result.findings.push_back(std::move(diagnostic));
  run.record.findings = run.result.findings;
}

}  // namespace ordeal::tools
