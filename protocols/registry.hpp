#pragma once
// Lists the built-in protocols.

#include <vector>

#include "protocols/api/protocol_spec.hpp"

namespace ordeal::protocols {

/// Returns the built-in protocols, none of which is loaded until it is needed.
ProtocolCatalog built_in_catalog();

/// Returns the specifications of all built-in protocols.
const std::vector<ProtocolSpec>& registry();

}  // namespace ordeal::protocols
