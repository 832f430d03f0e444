#pragma once
// Reports a run during which the process must terminate, because the code under test spins, crashes
// or exits although its probe did not, for example after it has corrupted the heap.

#include "sim/core/failure.hpp"
#include "tools/core/session/run_session.hpp"

namespace ordeal::tools {

/// Identifies the run in progress. The pointers are null if there is none; otherwise their targets
/// must outlive the run.
struct CrashContext {
  RunSession* session = nullptr;
  const ValidatedScenario* validated = nullptr;
  const SweepSummary* summary = nullptr;  ///< counts for the preceding seeds
};

/// Returns the process-wide context used by `report_fatal_run()`.
CrashContext& crash_context();

/// A `Watchdog` callback that prints the report of the broken run and the totals, then terminates
/// the process.
[[noreturn]] void report_fatal_run(const sim::Failure& failure);

}  // namespace ordeal::tools
