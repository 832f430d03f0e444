#pragma once
// Derives the configuration of real processes from a scenario, which was written for simulation.

#include <string>
#include <vector>

#include "protocols/runtime/cluster_config.hpp"
#include "tools/backends/record/real_time_loop.hpp"
#include "tools/core/scenario/scenario.hpp"

namespace ordeal::tools {

/// Returns the configuration of the scenario's cluster as the node or client `name` runs it,
/// without addresses. Throws SetupError if the scenario's nodes are external programs.
protocols::runtime::ClusterConfig cluster_config_of(const Scenario& scenario,
                                                    const std::string& name = {});

/// Sets the addresses in `config` from the peers file `path`. Throws SetupError unless the file
/// lists exactly the nodes of `config`.
void read_addresses(const std::string& path, const protocols::ProtocolSpec& spec,
                    protocols::runtime::ClusterConfig& config);

/// Removes the faults and checks that need a simulator from `scenario`, and returns a warning for
/// each part that is not applied. Throws SetupError if the scenario has a script, or if no check
/// would remain.
std::vector<protocols::Warning> restrict_to_real_processes(Scenario& scenario);

/// Records in `result` the checks and faults of `requested` that restrict_to_real_processes() has
/// removed from `restricted`. The run is inconclusive if that was a named check, or all faults.
void account_for_omissions(const Scenario& requested, const Scenario& restricted,
                           RunResult& result);

/// Returns true if those omissions make every run without a violation inconclusive.
bool cannot_pass(const Scenario& requested, const Scenario& restricted);

}  // namespace ordeal::tools
