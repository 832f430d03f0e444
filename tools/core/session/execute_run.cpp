#include "tools/core/session/execute_run.hpp"

#include <algorithm>
#include <chrono>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <functional>

#include "checkers/core/stop.hpp"
#include "tools/core/crash/guarded_run.hpp"
#include "tools/core/crash/watchdog.hpp"
#include "tools/core/run/check_run.hpp"
#include "tools/core/run/load_metrics.hpp"
#include "tools/core/session/fuzzing.hpp"
#include "tools/core/store/events_file.hpp"
#include "tools/core/support/descriptor.hpp"
#include "tools/core/sweep/fault_attribution.hpp"

namespace ordeal::tools {
namespace {

RunOptions options_of(const ExecuteOptions& requested, sim::StackPool& stacks) {
  RunOptions options;
  options.seed = requested.seed;
  options.overrides = requested.overrides;
  options.keep_events = requested.events || requested.caches_events;
  if (requested.caches_events) options.kept_bytes_max = 32 << 20;
  options.list_decisions = requested.decisions;
  options.stacks = &stacks;
  return options;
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
  if (result.trace.event_count > kEventsMax)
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
  const std::uint64_t cost = result.trace.event_count + kEventsPerLaunch * scenario.nodes.size();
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
    if (found || index > result.trace.events.size()) return;
    const sim::TraceEvent& original = result.trace.events[index - 1];
    if (original.chain == event.chain) return;
    found = "Event " + std::to_string(index) + " was `" + sim::Trace::text(original, names) +
            "` in one run and `" + sim::Trace::text(event, names) + "` in the other.";
  };
  if (retrace(validated, requested, result, compare, stacks) == result.trace.digest)
    return std::nullopt;
  return found.value_or("One run has more events than the other.");
}

FinishedRun finished(const ValidatedScenario& validated, const RunOptions& options,
                     RunResult result, std::chrono::steady_clock::time_point begin) {
  const auto wall = std::chrono::steady_clock::now() - begin;
  confirm_known_failures(validated.scenario, *validated.spec, options, result);
  const std::optional<FailurePattern>& focus = validated.scenario.focus;
  if (focus && result.verdict >= RunVerdict::broken && !result.has(*focus))
    result.warnings.push_back({"", "this is another failure than the focus, " + focus->text()});
  FinishedRun run{std::move(result), {}};
  if (validated.fuzzer) describe_draw(validated, options.list_decisions, run.result);
  run.record = record_of(validated.scenario, run.result);
  run.record.metrics = load_metrics(validated.scenario, run.result);
  run.record.wall_ns = std::chrono::duration_cast<std::chrono::nanoseconds>(wall).count();
  return run;
}

}  // namespace

FinishedRun execute_run(const ValidatedScenario& validated, const ExecuteOptions& requested,
                        sim::StackPool& stacks, const OnEvent& on_event) {
  const auto begin = std::chrono::steady_clock::now();
  RunOptions options = options_of(requested, stacks);
  options.on_event = on_event;
  // Untraced programs may behave differently on a rerun, so retain their events.
  options.keep_events =
      options.keep_events || validated.scenario.determinism() == protocols::Determinism::unchecked;
  return finished(validated, options,
                  run_guarded(validated.scenario, *validated.spec, options, requested.is_reported),
                  begin);
}

std::optional<RunRecord> execute_branch(
    const ValidatedScenario& validated, const ExecuteOptions& requested, sim::StackPool& stacks,
    BranchRunner& branches, const std::function<RunRecord(const FinishedRun&)>& summarize) {
  const auto begin = std::chrono::steady_clock::now();
  const RunOptions options = options_of(requested, stacks);
  return branches.run(validated.scenario, *validated.spec, options, [&](RunResult& result) {
    settle_evidence(validated.scenario, *validated.spec, options, result);
    return summarize(finished(validated, options, std::move(result), begin));
  });
}

std::uint64_t retrace(const ValidatedScenario& validated, const ExecuteOptions& requested,
                      const RunResult& result, const OnEvent& on_event, sim::StackPool& stacks,
                      const std::function<void(sim::World*)>& on_world) {
  RunOptions options = options_of(requested, stacks);
  options.on_event = on_event;
  options.part = RunPart::trace;
  options.on_world = on_world;
  return rerun_guarded(validated.scenario, *validated.spec, options, result).trace.digest;
}

std::uint64_t replay_stored_events(const RunResult& result, const OnEvent& on_event) {
  for (std::size_t i = 0; i < result.trace.events.size(); ++i) {
    if (on_event) on_event(i + 1, result.trace.events[i], {&result.node_names});
  }
  return result.trace.digest;
}

bool is_repeatable(const ValidatedScenario& validated, const ExecuteOptions& requested,
                   const RunResult& result, sim::StackPool& stacks) {
  constexpr std::uint64_t kRepeatedEventsMax = 10'000'000;  // a few seconds
  // External programs may first diverge in a recovery, which the beginning of a run lacks.
  const bool is_slow =
      !validated.scenario.traits().runs_processes && result.trace.event_count > kRepeatedEventsMax;
  RunOptions options = options_of(requested, stacks);
  options.part = is_slow ? RunPart::beginning : RunPart::trace;
  return rerun_guarded(validated.scenario, *validated.spec, options, result).trace.digest ==
         (is_slow ? result.trace.prefix_digest : result.trace.digest);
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
      {std::string(kNondeterministicCode),
       "the programs are nondeterministic: the same seed gave two different traces, so the "
       "verdict may differ next time. " +
           *divergence +
           " Seed random generators from SIM_SEED and the node's name, and do not read the real "
           "clock."});
  run.record.warnings = run.result.warnings;
}

void mark_nondeterministic(const ValidatedScenario& validated, const ExecuteOptions& requested,
                           FinishedRun& run, sim::StackPool& stacks) {
  const char* const hint =
      validated.scenario.traits().runs_processes
          ? "A program may use the processor's random number instructions in generated code, or "
            "read a file of this machine that changes."
          : "Look for rand(), a real clock, a pointer used as a key, uninitialized memory, or a "
            "static variable that survives from one run to the next.";
  // A verdict that cannot be reproduced is withdrawn, but the report still mentions it.
  sim::Failure failure;
  failure.kind = sim::FailureKind::program;
  failure.crash_slice = run.result.failure ? run.result.failure->crash_slice : 0;
  failure.code = kNondeterministicCode;
  failure.message = "nondeterminism: two runs with the same seed differed";
  failure.details =
      hanging("  ", "The first run ended in " + std::string(run_verdict_text(run.record.verdict)) +
                        (run.record.title.empty() ? "." : ": " + run.record.title + '.')) +
      hanging("  ", difference_text(validated, requested, run.result, stacks)) +
      hanging("  ", hint);
  failure.details.pop_back();
  run.result.is_failure_known = false;
  run.result.failure = std::move(failure);
  run.result.verdict = RunVerdict::broken;
  run.result.checks.clear();
  run.update_record(validated.scenario);
  // Code in this process can still be replayed, which shows the first difference.
  if (!validated.scenario.traits().runs_processes) return;
  run.record.determinism = protocols::Determinism::nondeterministic;
}

void classify_histories(const ValidatedScenario& validated, FinishedRun& run) {
  const checkers::StopWhen stop(&Watchdog::interrupted);
  classify_histories(validated.scenario, run.result);
  add_model_bounds(run.result, run.record);
}

}  // namespace ordeal::tools
