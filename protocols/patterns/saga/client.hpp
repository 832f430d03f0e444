#pragma once
// Implements the client of the `counter` workload, and the admin command `reject`.
//
// `add x 2` runs a saga. It is ok if the saga completed, and fails if the saga was compensated.
// `read x` returns the total of the first service, or of the service that `through` names. A read
// has no effects, so the client simply gives up at its timeout.

#include <memory>
#include <string>

#include "protocols/api/protocol_spec.hpp"
#include "protocols/patterns/saga/options.hpp"

namespace ordeal::protocols::saga {

/// Returns the client for the logical process `process`.
std::unique_ptr<Client> make_client(sim::Node& machine, ProcessNumber process,
                                    const Options& options, const ClientOptions& client);

/// Makes the service named by the argument `at` reject its next step.
CommandStatus run_reject_command(sim::Node& admin, const Options& options, const Command& command);

}  // namespace ordeal::protocols::saga
