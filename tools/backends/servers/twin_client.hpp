#pragma once
// Sends each command to the original system and to its twin at the same instant, through two client
// programs, and passes the outcomes to the TwinCheck. The history gets the original's outcome.
//
// An unknown outcome would end the comparison, so commands keep clear of faults. The client waits
// while a server is not ready or a fault is about to begin. After a server has restarted, both
// programs are started again, so that both systems lose their connections and sessions alike.

#include <memory>

#include "protocols/api/protocol_spec.hpp"

namespace ordeal::tools {

/// Like make_line_client(). REQUIRES: the deployment has a twin.
std::unique_ptr<protocols::Client> make_twin_client(const protocols::Cluster& cluster,
                                                    sim::Node& machine,
                                                    protocols::ProcessNumber process,
                                                    const protocols::ClientOptions& options);

}  // namespace ordeal::tools
