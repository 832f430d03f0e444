#pragma once
// Declares the part of `sim run` that `sim fuzz` shares.

#include <vector>

#include "tools/core/cli/commands.hpp"
#include "tools/core/session/run_config.hpp"
#include "tools/core/session/validated_scenario.hpp"

namespace ordeal::tools {

/// Runs `scenarios`, prints the results and returns the exit code. `arguments` is the whole command
/// line, for the run folders. `empty_folders` are named folders without a scenario.
ExitCode run_scenarios(const RunFlags& flags, const Args& arguments,
                       std::vector<ValidatedScenario>& scenarios, const Args& empty_folders,
                       Environment& env);

}  // namespace ordeal::tools
