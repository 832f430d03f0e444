#pragma once
// Finds the events and the waits that led to a failure, by repeating its run.

#include "tools/analysis/shrink/disk_losses.hpp"
#include "tools/core/session/execute_run.hpp"

namespace ordeal::tools {

/// If a property or a crash determines the verdict, stores the chain of events that led to it in
/// `run.result.trace.causes`, for the report. For unmodified servers, whose events have no
/// such chains, adds their logs and connections to the diagnostics instead. May rerun the scenario.
void find_causes(const ValidatedScenario& validated, const ExecuteOptions& requested,
                 FinishedRun& run, sim::StackPool& stacks);

/// Returns the unsynced changes that power cuts undid before a violation of traced programs, and
/// lists them in the diagnostics of `run`. Must follow find_causes(). May rerun the scenario.
DiskLosses find_disk_losses(const ValidatedScenario& validated, const ExecuteOptions& requested,
                            FinishedRun& run, sim::StackPool& stacks);

/// Returns the number of runs that a report may spend on reduce_reported_losses().
std::uint64_t report_loss_runs(const RunRecord& record);

/// Reduces the result of find_disk_losses() with at most `runs_max` runs, and updates that list.
void reduce_reported_losses(const ValidatedScenario& validated, const ExecuteOptions& requested,
                            FinishedRun& run, std::uint64_t runs_max, DiskLosses& losses);

/// If the verdict is due to an outage or a violated `eventually` property, finds the wait-for
/// relations between nodes during that period and adds them to the result and the record. May rerun
/// the scenario.
void find_waits(const ValidatedScenario& validated, const ExecuteOptions& requested,
                FinishedRun& run, sim::StackPool& stacks);

}  // namespace ordeal::tools
