#pragma once
#include <vector>

#include "protocols/common/room.hpp"

namespace ordeal::protocols {

/// Returns the specifications of all built-in protocols.
const std::vector<ProtocolSpec>& registry();

}  // namespace ordeal::protocols
