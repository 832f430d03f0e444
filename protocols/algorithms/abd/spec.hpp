#pragma once
// Registers ABD with the test harness.

#include "protocols/algorithms/abd/process.hpp"
#include "protocols/api/protocol_spec.hpp"

namespace ordeal::protocols::abd {

/// Returns the options for the cluster's settings and variant.
Options options_of(const Cluster& cluster);

/// Returns the protocol descriptor for ABD.
ProtocolSpec spec();

/// Returns the configurations and faults under which the protocol must be correct.
FuzzSpec fuzz_spec();

}  // namespace ordeal::protocols::abd
