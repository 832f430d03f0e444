#pragma once
// Registers the Dynamo-style store with the test harness.

#include "protocols/algorithms/lww_quorum/peer.hpp"
#include "protocols/api/protocol_spec.hpp"

namespace ordeal::protocols::lww_quorum {

/// Returns the node options for the cluster's settings and variant.
Options options_of(const Cluster& cluster);

/// Returns the protocol descriptor for `lww_quorum`.
ProtocolSpec spec();

/// Returns the configurations and faults under which the protocol must be correct.
FuzzSpec fuzz_spec();

}  // namespace ordeal::protocols::lww_quorum
