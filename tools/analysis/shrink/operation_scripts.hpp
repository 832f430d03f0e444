#pragma once
// Replaces the workload of a failing run of servers by a script, whose operations can be removed.

#include <vector>

#include "tools/core/run/run.hpp"

namespace ordeal::tools {

/// Runs `run` once, and returns scenarios that list its faults and its operations as timed steps.
/// The shortest comes first: the likely culprits, then all operations up to the violation, and then
/// all. The culprits are those of the checker's witness, or else those with the last one's key.
/// REQUIRES: `run` has no set-up phase.
std::vector<Scenario> operation_scripts(const Scenario& run, const protocols::ProtocolSpec& spec);

/// Returns variations of `script` that have only the clients that its steps use, renumbered from
/// c1, or none if it uses all. Another client draws other latencies, so they have several seeds.
std::vector<Scenario> without_idle_clients(Scenario script);

}  // namespace ordeal::tools
