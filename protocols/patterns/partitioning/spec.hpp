#pragma once
// Describes the partitioned store (`partitioning`) to the test harness. See server.hpp for its
// design.

#include "protocols/api/protocol_spec.hpp"

namespace ordeal::protocols::partitioning {

/// Returns the protocol's specification.
ProtocolSpec spec();

/// Returns the configurations and faults under which the protocol must be correct.
FuzzSpec fuzz_spec();

}  // namespace ordeal::protocols::partitioning
