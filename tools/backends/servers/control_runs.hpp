#pragma once
// Decides two kinds of evidence by control runs, which interfere with the programs in ways that the
// run itself must not. A control run never contributes a failure.
//
// - A script with a known `FAIL:` line fails anyway, so its exit code does not show whether a check
//   without a message has failed too. In the control run, the known checks pass; see
//   ScriptSource::force_checks().
// - A state command that prints the same before and after the workload may be unable to see the
//   data. The control run stops the clients after their requests, and runs it then; see
//   state_probe_phase.cpp.

#include <functional>

#include "tools/backends/servers/control_facts.hpp"
#include "tools/core/run/run.hpp"

namespace ordeal::tools {

/// Performs a run of the scenario whose deployment has these options.
using DeploymentRunner = std::function<RunResult(Scenario, const ControlOptions&)>;

/// Implements NodeBackend::settle_evidence(). Does nothing if `result` has a new failure.
void settle_by_control_runs(const Scenario& scenario, const DeploymentRunner& run,
                            RunResult& result);

}  // namespace ordeal::tools
