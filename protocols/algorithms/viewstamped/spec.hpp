#pragma once
// Registers Viewstamped Replication with the test harness.

#include "protocols/api/protocol_spec.hpp"

namespace ordeal::protocols::viewstamped {

/// Returns the descriptor of a key-value store on Viewstamped Replication.
ProtocolSpec spec();

/// Returns the configurations and faults under which the protocol must be correct.
FuzzSpec fuzz_spec();

}  // namespace ordeal::protocols::viewstamped
