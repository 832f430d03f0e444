#pragma once
// Runs a client program as a traced process on a client's node. The program uses the line protocol
// of `sim record` (tools/core/workload/line_protocol.hpp). It is started before the first request,
// and killed after an indeterminate operation.

#include <memory>

#include "protocols/api/protocol_spec.hpp"
#include "tools/backends/servers/deployment.hpp"

namespace ordeal::tools {

/// Returns the client of one logical process; see ProtocolSpec::client. In a twin run, a successful
/// command has the text of its response in Outcome::result. REQUIRES: `program` outlives the
/// client.
std::unique_ptr<protocols::Client> make_line_client(const protocols::Cluster& cluster,
                                                    sim::Node& machine,
                                                    protocols::ProcessNumber process,
                                                    const protocols::ClientOptions& options,
                                                    const ClientProgram& program);

}  // namespace ordeal::tools
