#pragma once
// Generates the JSON Schema of scenario files from the declarations in parsers.hpp.

#include <vector>

#include "protocols/api/protocol_spec.hpp"
#include "tools/core/support/json.hpp"

namespace ordeal::tools {

/// Returns a JSON Schema (draft-07) that accepts every scenario that load_scenario() accepts for
/// `specs`. It checks keys and the syntax of values, but not
/// references between them, such as the names of nodes.
Json scenario_schema(const protocols::ProtocolCatalog& specs);

}  // namespace ordeal::tools
