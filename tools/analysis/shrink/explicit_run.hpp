#pragma once
// Converts a run into a scenario that lists its faults, operations and random choices, so that
// they can be removed one by one.

#include "tools/core/run/run.hpp"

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

/// Returns `scenario` with the faults that affected a target in place of its generators, ordered by
/// start time. A fault that lasted until the end of the fault phase gets a duration that heals it
/// at that time. The seed and the workload are kept.
/// REQUIRES: `result` is a run of `scenario` with `list_decisions` set.
Scenario with_effective_faults(Scenario scenario, const RunResult& result);

/// Returns `scenario` with the operations of `result` as timed steps in place of its workload. A
/// scripted scenario is returned unchanged. REQUIRES: as for with_effective_faults().
Scenario with_operations_as_steps(Scenario scenario, const RunResult& result, Recovery recovery);

/// Returns `scenario` with the values that its first seed draws in place of randomized settings.
Scenario with_drawn_settings(Scenario scenario);

/// Returns `scenario` without its faults, fault generators and fault steps.
Scenario without_faults(Scenario scenario);
/// Returns `scenario` without the listed faults and fault steps that `is_removed` selects.
Scenario without_faults(Scenario scenario,
                        const std::function<bool(const sim::PlannedFault&)>& is_removed);

/// Gives `scenario` a recovery phase of exactly this length.
void set_recovery_time(Scenario& scenario, sim::Duration recovery_time);

}  // namespace ordeal::tools
