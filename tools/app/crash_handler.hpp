#pragma once
// Reports a run during which the process must terminate, because the code under test spins, crashes
// or exits.

#include "sim/core/failure.hpp"
#include "tools/app/run_session.hpp"

namespace ordeal::tools {

/// Identifies the run in progress. The pointers are null if there is none; otherwise their targets
/// must outlive the run.
struct CrashContext {
  RunSession* session = nullptr;
  const ValidatedScenario* validated = nullptr;
  const SweepSummary* summary = nullptr;  ///< counts for the preceding seeds
  int worker_fd = -1;                     ///< in a worker: descriptor for sending the record
};

/// Returns the process-wide context used by `report_fatal_run()`.
CrashContext& crash_context();

/// Installs a `Watchdog` in a worker process so that crashes and stalls are reported before the
/// process ends. Call once, before the worker's first run.
void watch_worker(int stall_seconds);

/// A `Watchdog` callback that prints the report of the broken run and the totals, then terminates
/// the process. A worker sends the record to its parent instead of printing.
[[noreturn]] void report_fatal_run(const sim::Failure& failure);

}  // namespace ordeal::tools
