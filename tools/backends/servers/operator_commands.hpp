#pragma once
// Runs the `commands` of node groups when the fault `operate` asks for them.

#include "tools/backends/servers/deployment_state.hpp"

namespace ordeal::tools {

/// Installs the watcher that starts the commands. Each runs on its node beside the server, for at
/// most a minute, and may fail. `state` must outlive the run.
void serve_operator_commands(sim::World& world, DeploymentState& state);

/// Runs `arguments` on `node`, and logs its start and its end under `name`. Returns true if it has
/// succeeded within `timeout`. REQUIRES: called from a fiber of `node`.
bool run_logged_command(sim::Node& node, DeploymentState& state, const std::string& name,
                        const Arguments& arguments, sim::Duration timeout);

}  // namespace ordeal::tools
