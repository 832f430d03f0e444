#pragma once
// Registers Chubby with the test harness.

#include "protocols/api/protocol_spec.hpp"

namespace ordeal::protocols::chubby {

/// Returns the protocol descriptor for `chubby`.
ProtocolSpec spec();

/// Returns the configurations and faults under which the protocol must be correct.
FuzzSpec fuzz_spec();

}  // namespace ordeal::protocols::chubby
