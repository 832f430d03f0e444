#pragma once
// Runs a scenario so that a crash of the code under test becomes an ordinary failure.
//
// A process cannot safely continue after a failed assertion or a memory error, so it never executes
// one. It forks a probe that performs the same run, and stays at least one slice behind it (see
// sim::Kernel::observe_slices()). If the probe dies in a slice, this process aborts its own run
// just before that slice, with the probe's error as the failure. It then has the complete history,
// trace and fault records, and an intact heap. See docs/design/crashes.md.

#include <functional>
#include <optional>

#include "tools/core/run/run.hpp"

namespace ordeal::tools {

/// Like run_scenario(), under the Watchdog and with a probe. A crash or stall is returned in
/// RunResult::failure, with its stack. The output of each node is returned as its log.
/// The run goes on after a known crash of a node; see known_exits.hpp.
/// An interrupt also ends the checks, and the caller must then discard the result.
/// External programs cannot crash this process, so their runs have no probe. Throws
/// std::system_error if the probe cannot be started. AddressSanitizer's full report takes most of a
/// second, so Failure::output contains it only if `wants_sanitizer_report` is set.
RunResult run_guarded(const Scenario& scenario, const protocols::ProtocolSpec& spec,
                      const RunOptions& options, bool wants_sanitizer_report = false);

/// Calls NodeBackend::settle_evidence() for the `result` of a run with these arguments.
/// run_guarded() does that itself.
void settle_evidence(const Scenario& scenario, const protocols::ProtocolSpec& spec,
                     const RunOptions& options, RunResult& result);

/// Returns the RunOptions::known_crashes with which run_guarded() performs this run. That takes one
/// run more than there are crashes, or none if the scenario lists no crash as known.
std::vector<sim::Failure> find_known_crashes(const Scenario& scenario,
                                             const protocols::ProtocolSpec& spec,
                                             RunOptions options);

/// Like run_guarded() for a run that was performed before and gave `result`. Needs no probe.
RunResult rerun_guarded(const Scenario& scenario, const protocols::ProtocolSpec& spec,
                        RunOptions options, const RunResult& result);

/// Turns probes and logs on or off for this process. Without them, runs take half the processor
/// time, and a crash ends the process. This suits a worker whose parent repeats such a run.
void use_probes(bool enabled);

/// Turns probes on while it exists. This suits a run that the parent would not repeat.
class ProbeScope {
 public:
  ProbeScope();
  ProbeScope(const ProbeScope&) = delete;
  ProbeScope& operator=(const ProbeScope&) = delete;
  ~ProbeScope() { use_probes(was_enabled_); }

 private:
  bool was_enabled_;
};

}  // namespace ordeal::tools
