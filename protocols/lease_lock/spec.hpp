#pragma once
// Registers leased locks with the test harness.

#include "protocols/api/protocol_spec.hpp"

namespace ordeal::protocols::lease_lock {

/// Returns the protocol descriptor for `lease_lock`.
ProtocolSpec spec();

}  // namespace ordeal::protocols::lease_lock
