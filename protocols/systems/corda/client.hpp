#pragma once
// Implements the clients of the `bank` workload, and the admin command `cheat`.
//
// A transaction of writes issues cash; an identical one is a retry. Two adds that cancel out are a
// payment. No node has the whole ledger, so a transaction of reads acts as an auditor: it collects
// the transactions of the accounts' holders and sums the states that none of them consumes. The
// union contains all its dependencies, so its total is constant, although it may be out of date.

#include <memory>
#include <string>

#include "protocols/api/protocol_spec.hpp"
#include "protocols/systems/corda/options.hpp"

namespace ordeal::protocols::corda {

std::unique_ptr<Client> make_client(sim::Node& machine, ProcessNumber process,
                                    const Options& options, const ClientOptions& client);

CommandSpec cheat_spec();
/// Acts as a dishonest owner, who has the key and the transactions of the account `from`, and sends
/// an illegal payment to `to`. Succeeds if the payee accepts it.
CommandStatus cheat(sim::Node& admin, const Options& options, const Command& command);

}  // namespace ordeal::protocols::corda
