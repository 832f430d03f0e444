#pragma once
// Lists the phases of a deployment.

#include <array>

#include "tools/backends/servers/phase.hpp"

namespace ordeal::tools {

/// Returns a phase, or null if the deployment does not need it.
using PhaseFactory = std::unique_ptr<DeploymentPhase>(const PhaseContext& context);

PhaseFactory make_test_phase, make_state_probe_phase, make_operator_phase, make_recovery_phase,
    make_readiness_phase, make_replica_phase;

/// In the order of their turns.
inline constexpr std::array kDeploymentPhases = {
    &make_test_phase,         // Lets the tests end, and runs the final ones.
    &make_state_probe_phase,  // Exists only in a control run, and ends it.
    &make_operator_phase,     // Completes the replacement of a member.
    &make_recovery_phase,     // Restarts servers, so it precedes the wait for them.
    &make_readiness_phase,    // Ends the run unless all servers become ready.
    &make_replica_phase,      // Compares the replicas for the last time.
};

}  // namespace ordeal::tools
