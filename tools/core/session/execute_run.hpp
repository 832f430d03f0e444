#pragma once
// Executes timed, interruptible runs for the subcommands. A run is a deterministic function of its
// arguments, so details that are needed later are obtained by running it again instead of being
// kept in memory.

#include <cstdint>
#include <functional>
#include <optional>
#include <string>

#include "tools/core/run/run.hpp"
#include "tools/core/run/run_metrics.hpp"
#include "tools/core/run/run_record.hpp"
#include "tools/core/session/validated_scenario.hpp"
#include "tools/core/sweep/branch_runner.hpp"

namespace ordeal::tools {

struct FinishedRun {
  RunResult result;
  RunRecord record;

  /// Derives `record` again after a change to `result`. Keeps the wall-clock time.
  void update_record(const Scenario& scenario) {
    const std::int64_t wall_ns = record.wall_ns;
    record = record_of(scenario, result);
    record.wall_ns = wall_ns;
  }
};

/// The options of one run.
struct ExecuteOptions {
  std::uint64_t seed = 1;
  sim::Overrides overrides;
  bool events = false;  ///< retain all trace events, for causal analysis
  /// Whether to list the run's decisions in its result.
  bool decisions = false;
  bool is_reported = false;    ///< whether a failure will be shown, with a sanitizer's full report
  bool caches_events = false;  ///< like `events`, unless they need more than 32 MiB
};

/// Runs the scenario once with `run_guarded()` and measures the wall-clock time. Passes each
/// event to `on_event`, if set.
FinishedRun execute_run(const ValidatedScenario& validated, const ExecuteOptions& requested,
                        sim::StackPool& stacks, const OnEvent& on_event = nullptr);

/// Like execute_run(), but starts from a snapshot, and returns only the result of `summarize`.
/// Returns nothing if that is not possible.
std::optional<RunRecord> execute_branch(
    const ValidatedScenario& validated, const ExecuteOptions& requested, sim::StackPool& stacks,
    BranchRunner& branches, const std::function<RunRecord(const FinishedRun&)>& summarize);

/// Repeats the run that produced `result` for its trace only, without computing a verdict, and
/// returns the digest. Passes each event to `on_event` and the world to `on_world`, if they are
/// set.
std::uint64_t retrace(const ValidatedScenario& validated, const ExecuteOptions& requested,
                      const RunResult& result, const OnEvent& on_event, sim::StackPool& stacks,
                      const std::function<void(sim::World*)>& on_world = nullptr);

/// Like `retrace()`, but uses the events stored in `result`. For nondeterministic runs, which
/// cannot be repeated.
std::uint64_t replay_stored_events(const RunResult& result, const OnEvent& on_event);

/// Checks determinism by repeating the run. Returns true if the digests match. A run of external
/// programs is always repeated in full. Of another that takes more than a few seconds, only the
/// first quarter is.
bool is_repeatable(const ValidatedScenario& validated, const ExecuteOptions& requested,
                   const RunResult& result, sim::StackPool& stacks);

/// Repeats a run of exec programs whose determinism is `unchecked`; does nothing for other runs.
/// The run becomes `lockstep` if every repetition has the same trace. Otherwise it becomes
/// `nondeterministic`, with a warning that shows the first differing event. The verdict does not
/// change.
void check_exec_determinism(const ValidatedScenario& validated, const ExecuteOptions& requested,
                            FinishedRun& run, sim::StackPool& stacks);

/// Marks `run` as broken after a rerun produced a different digest. The failure message names the
/// first event that differs between two further runs.
void mark_nondeterministic(const ValidatedScenario& validated, const ExecuteOptions& requested,
                           FinishedRun& run, sim::StackPool& stacks);

/// Finds the strongest consistency models that the run's histories satisfy and the weakest that
/// they violate, and adds them to the result and the record.
void classify_histories(const ValidatedScenario& validated, FinishedRun& run);

}  // namespace ordeal::tools
