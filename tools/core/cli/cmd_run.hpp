#pragma once
// Declares the part of `sim run` that `sim fuzz` shares.

#include <vector>

#include "tools/core/cli/commands.hpp"
#include "tools/core/session/run_config.hpp"
#include "tools/core/session/validated_scenario.hpp"
#include "tools/core/support/result.hpp"

namespace ordeal::tools {

/// Runs `scenarios`, prints the results and returns the exit code. The run folders record the
/// command line of `call`. `empty_folders` are named folders without a scenario.
Result<ExitCode> run_scenarios(const Invocation& call, const RunFlags& flags,
                               std::vector<ValidatedScenario>& scenarios,
                               const Args& empty_folders);

}  // namespace ordeal::tools
