#pragma once
// Registers leased locks with the test harness.

#include "protocols/api/protocol_spec.hpp"

namespace ordeal::protocols::lease_lock {

/// Returns the protocol descriptor for `lease_lock`.
ProtocolSpec spec();

/// Returns the configurations and faults under which the protocol must be correct.
FuzzSpec fuzz_spec();

}  // namespace ordeal::protocols::lease_lock
