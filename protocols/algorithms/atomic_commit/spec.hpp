#pragma once
// Registers the atomic commitment protocols with the test harness.

#include "protocols/algorithms/atomic_commit/options.hpp"
#include "protocols/api/protocol_spec.hpp"

namespace ordeal::protocols::atomic_commit {

/// Returns the node options for the cluster's settings and variant.
Options options_of(const Cluster& cluster);

/// Returns the protocol descriptor for `atomic_commit`.
ProtocolSpec spec();

/// Returns the configurations and faults under which the protocol must be correct.
FuzzSpec fuzz_spec();

}  // namespace ordeal::protocols::atomic_commit
