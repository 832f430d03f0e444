#pragma once
// Translates a Maelstrom test command line into a scenario.

#include <string>

#include "tools/core/cli/invocation.hpp"

namespace ordeal::tools {

/// Returns the scenario as YAML. If an argument is invalid, sets `problem` to an error message, and
/// the result must not be used.
/// REQUIRES: --bin is given.
std::string scenario_of(const Invocation& call, std::string& problem);

}  // namespace ordeal::tools
