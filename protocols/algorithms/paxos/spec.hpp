#pragma once
// Registers Paxos with the test harness.

#include "protocols/algorithms/paxos/paxos.hpp"
#include "protocols/api/protocol_spec.hpp"

namespace ordeal::protocols::paxos {

/// Returns the server options for the cluster's settings and variant.
Options options_of(const Cluster& cluster);

/// Returns the protocol descriptor for Paxos.
ProtocolSpec spec();

/// Returns the configurations and faults under which the protocol must be correct.
FuzzSpec fuzz_spec();

}  // namespace ordeal::protocols::paxos
