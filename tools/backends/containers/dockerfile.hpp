#pragma once
// Reads the declarations of a Dockerfile without executing it. Source: the Dockerfile reference.

#include <string>

#include "tools/backends/containers/compose.hpp"
#include "tools/backends/containers/variables.hpp"

namespace ordeal::tools {

/// Returns what the stage `target` of the Dockerfile `text` declares, or its last stage if `target`
/// is empty. `arguments` override the defaults of ARG. `context` is left empty, and the settings of
/// base images are unknown. Fails if there is no such stage, or if one of its instructions is
/// malformed; the message then names the line.
Result<ComposeBuild> read_dockerfile(const std::string& text, const std::string& target,
                                     const VariableList& arguments);

}  // namespace ordeal::tools
