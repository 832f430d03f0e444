#pragma once
// Loads the scenario of `sim cluster`, `sim serve` and `sim client`.

#include <functional>

#include "tools/core/cli/invocation.hpp"
#include "tools/core/session/validated_scenario.hpp"
#include "tools/core/support/result.hpp"

namespace ordeal::tools {

/// Loads the scenario that the first positional of `call` names, and returns the result of `run`.
/// Reports an invalid scenario, and a SetupError that `run` throws.
Result<ExitCode> with_real_scenario(const Invocation& call,
                                    const std::function<ExitCode(const ValidatedScenario&)>& run);

}  // namespace ordeal::tools
