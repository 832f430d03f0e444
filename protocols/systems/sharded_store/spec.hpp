#pragma once
// Describes the sharded store (`sharded_store`) to the test harness. See server.hpp for its design.

#include "protocols/api/protocol_spec.hpp"
#include "protocols/systems/sharded_store/options.hpp"

namespace ordeal::protocols::sharded_store {

/// Returns the options selected by the cluster's settings and variant.
Options options_of(const Cluster& cluster);

/// Returns the protocol's specification.
ProtocolSpec spec();

/// Returns the configurations and faults under which the protocol must be correct.
FuzzSpec fuzz_spec();

}  // namespace ordeal::protocols::sharded_store
