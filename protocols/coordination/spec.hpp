#pragma once
// Describes the ZooKeeper protocol (`coordination`) to the test harness.

#include "protocols/api/protocol_spec.hpp"
#include "protocols/coordination/server.hpp"

namespace ordeal::protocols::coordination {

/// Returns the options selected by the cluster's settings and variant.
Options options_of(const Cluster& cluster);

/// Returns the protocol descriptor: settings, variants, and factories for nodes, clients and
/// properties.
ProtocolSpec spec();

}  // namespace ordeal::protocols::coordination
