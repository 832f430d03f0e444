#pragma once
// Implements the users of the cluster: the clients of the workload, and the admin commands.
//
// A key of the register workload names an application, and its value is the application's image.
// `write x = 2` is `kubectl apply`: it creates x, or changes its image, which starts a rolling
// update if x is a StatefulSet. `delete x` deletes the application and therefore its pods.

#include <memory>
#include <string>
#include <vector>

#include "protocols/api/protocol_spec.hpp"
#include "protocols/systems/kubernetes/options.hpp"

namespace ordeal::protocols::kubernetes {

std::unique_ptr<Client> make_client(sim::Node& machine, ProcessNumber process,
                                    const Options& options, const ClientOptions& client);

/// Returns the admin commands `scale`, `delete_pod` and `rollout_status`.
std::vector<CommandSpec> command_specs();
/// Runs one of these commands, as AdminCommands::run_command does.
CommandStatus run_command(sim::Node& admin, const Options& options, const Command& command);

}  // namespace ordeal::protocols::kubernetes
