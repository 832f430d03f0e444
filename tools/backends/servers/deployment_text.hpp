#pragma once
// Prints a deployment as YAML. Only the keys that the scenario states appear, in a fixed order. The
// values are written as JSON, which is valid YAML.

#include <string>

#include "tools/backends/servers/deployment.hpp"

namespace ordeal::tools {

/// Formats each key of the group, except its placement, as "key: value", between `separator`s.
std::string node_group_text(const NodeGroup& group, const std::string& separator);

/// Likewise for the client program, between commas.
std::string client_program_text(const ClientProgram& client);

}  // namespace ordeal::tools
