#pragma once
#include <vector>

#include "protocols/api/protocol_spec.hpp"

namespace ordeal::protocols {

/// Returns the specifications of all built-in protocols.
const std::vector<ProtocolSpec>& registry();

}  // namespace ordeal::protocols
