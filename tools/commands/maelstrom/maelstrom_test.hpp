#pragma once
// Translates a Maelstrom test command line into a scenario.

#include <string>

#include "tools/core/cli/invocation.hpp"
#include "tools/core/support/result.hpp"

namespace ordeal::tools {

/// Returns the scenario as YAML, or an error for the first invalid argument.
/// REQUIRES: --bin is given.
Result<std::string> scenario_of(const Invocation& call);

}  // namespace ordeal::tools
