#pragma once
// Registers the Chandy-Lamport algorithm with the test harness.

#include "protocols/algorithms/chandy_lamport/layer.hpp"
#include "protocols/api/protocol_spec.hpp"

namespace ordeal::protocols::chandy_lamport {

/// Returns the options for the cluster's settings and variant.
Options options_of(const Cluster& cluster);

/// Returns the protocol descriptor for `chandy_lamport`.
ProtocolSpec spec();

/// Returns the configurations and faults under which the protocol must be correct.
FuzzSpec fuzz_spec();

}  // namespace ordeal::protocols::chandy_lamport
