#pragma once
// Implements the client of the register workload, and the admin commands.

#include <memory>
#include <string>
#include <vector>

#include "protocols/api/protocol_spec.hpp"
#include "protocols/patterns/upgrades/options.hpp"

namespace ordeal::protocols::upgrades {

/// Returns a client that picks a random node for each operation, as a load balancer would. Writes
/// go to the producers and reads to the callers. Without producers, writes go where reads go, and
/// without callers, reads go to the servers.
std::unique_ptr<Client> make_client(sim::Node& machine, ProcessNumber process, Options options,
                                    const ClientOptions& client);

std::vector<CommandSpec> command_specs();

/// Executes a command of command_specs().
CommandStatus run_command(sim::Node& admin, const Options& options, const Command& command);

}  // namespace ordeal::protocols::upgrades
