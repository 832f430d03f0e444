#pragma once
// Ties faults that begin at fixed times to events of a run. An edit that delays the code under test
// then delays the fault too.

#include <functional>
#include <optional>
#include <vector>

#include "tools/core/run/run.hpp"

namespace ordeal::tools {

/// An event at which a fault can begin.
struct TriggerEvent {
  sim::Trigger trigger;  ///< Its count is 1.
  sim::NodeId node;
  sim::Time time;
  std::uint64_t index = 0;  ///< in the trace
  /// True for a line of a log, which no trigger can name. `trigger.name` is its log_pattern_of().
  bool is_log_line = false;
};

/// A run with its decisions, and with the events that a scenario can name as triggers.
struct ObservedRun {
  RunResult result;
  std::vector<TriggerEvent> events;
};

/// Calls run_first_seed(), and then confirm_known_failures().
RunResult run_and_confirm(const Scenario& scenario, RunOptions options = {});
/// Likewise, and collects the events of the fault phase.
ObservedRun observe_first_seed(const Scenario& scenario, RunOptions options = {});

/// Lets each timed fault begin at a preceding event, if the run `still_fails` that way.
Scenario tie_faults_to_events(Scenario scenario,
                              const std::function<bool(const RunResult&)>& still_fails);

/// Returns the scenario of `run` with each timed fault moved back to an event of one of its
/// victims, which `seed` chooses. No fault moves into an earlier one, so limits such as `max_down`
/// still hold. With `is_delayed`, a fault follows its event or a line of the log after up to 16 ms,
/// because most system calls are no events. Returns nullopt if no fault can move.
std::optional<Scenario> move_faults_to_events(const Scenario& scenario, const ObservedRun& run,
                                              std::uint64_t seed, bool is_delayed = false);

/// Runs `run`. Returns true if each of its faults begins after the events for which the fault with
/// that id waits in `triggered`.
bool follows_triggers(const Scenario& run, const Scenario& triggered);

}  // namespace ordeal::tools
