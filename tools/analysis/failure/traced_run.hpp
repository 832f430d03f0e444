#pragma once
// Collects the data for the diagram of a run, by repeating the run.

#include <cstdint>

#include "tools/analysis/html/space_time.hpp"
#include "tools/core/session/execute_run.hpp"

namespace ordeal::tools {

/// The data collected from a run's events for its diagram.
struct TracedRun {
  SpaceTime space_time;
  EventCounts counts;
  std::uint64_t digest = 0;  ///< of the events that were collected
};

/// Repeats the run that produced `result`, or reads its stored events if `uses_stored_events` is
/// set or the run is nondeterministic. Passes each event to `on_event`, if set.
/// REQUIRES: `result` came from a run with the same `validated` and `requested`.
TracedRun traced(const ValidatedScenario& validated, const ExecuteOptions& requested,
                 const RunResult& result, sim::StackPool& stacks, const OnEvent& on_event = nullptr,
                 bool uses_stored_events = false);

}  // namespace ordeal::tools
