#pragma once
// Defines a protocol for testing the harness: a single correct node that keeps all state in memory
// and supports every workload.

#include "protocols/api/protocol_spec.hpp"

namespace store_test {

/// Returns the "store" protocol. Its variants are test aids rather than broken protocols: "sets"
/// stores sets instead of sums, and "silent" applies its first transaction but never responds to
/// it.
ordeal::protocols::ProtocolSpec spec();

}  // namespace store_test
