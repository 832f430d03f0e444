#pragma once
// Registers Raft with the test harness.

#include "protocols/algorithms/raft/raft.hpp"
#include "protocols/api/protocol_spec.hpp"

namespace ordeal::protocols::raft {

/// Returns the server options for the cluster's settings and variant.
Options options_of(const Cluster& cluster);

/// Returns the protocol descriptor for Raft.
ProtocolSpec spec();

/// Returns the configurations and faults under which the protocol must be correct.
FuzzSpec fuzz_spec();

}  // namespace ordeal::protocols::raft
