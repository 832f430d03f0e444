#pragma once
// Implements the driver, which turns workload operations into queries, and the admin commands.
//
// A `cas` is always a lightweight transaction; other operations use the configured levels. A
// transaction of the workload reads its keys one by one, and then writes one batch. As in the real
// drivers, plain writes carry a timestamp from the client's clock, which makes retries idempotent.

#include "protocols/api/protocol_spec.hpp"
#include "protocols/systems/cassandra/options.hpp"

namespace ordeal::protocols::cassandra {

/// Returns the client of `process`, which must be unique within the run.
std::unique_ptr<Client> make_client(sim::Node& machine, ProcessNumber process,
                                    const Options& options, const ClientOptions& client);

std::vector<CommandSpec> command_specs();

/// Runs one of command_specs().
CommandStatus run_command(sim::Node& admin, const Options& options, const Command& command);

}  // namespace ordeal::protocols::cassandra
