#pragma once
// Converts a run into a scenario without randomness by writing out all its random choices.

#include "tools/run/run.hpp"

namespace ordeal::tools {

/// How explicit_run() represents the recovery phase: by extending the run and turning its
/// operations into script steps (`as_steps`), or by keeping it unchanged (`unchanged`).
enum class Recovery : std::uint8_t { as_steps, unchanged };

/// Returns a scenario that spells out the run: the faults that affected a target, the client
/// operations as timed steps, and every other decision as an override. A scripted scenario keeps
/// its script and workload. The new scenario may behave differently from the run, because an
/// operation issued by a step wakes different fibers than one issued by the workload.
/// REQUIRES: `result` is a run of `scenario` with `list_decisions` set.
Scenario explicit_run(const Scenario& scenario, const RunResult& result, Recovery recovery);

/// Returns the faults that affected a target, ordered by start time. A fault that lasted until the
/// end of the fault phase gets a duration that heals it at that time.
/// REQUIRES: `result` comes from a run of `scenario` with `list_decisions`.
std::vector<sim::PlannedFault> effective_faults(const Scenario& scenario, const RunResult& result);

}  // namespace ordeal::tools
