#pragma once
// Turns the argument of `sim fuzz`, a protocol or a scenario, into the input of a sweep.

#include <string>
#include <vector>

#include "tools/core/session/run_config.hpp"
#include "tools/core/session/validated_scenario.hpp"
#include "tools/core/support/result.hpp"

namespace ordeal::tools {

/// Returns a scenario with a ValidatedScenario::fuzzer for `flags.files.front()`. Prints
/// diagnostics to `env.err`. `fault_kinds` is the value of `--faults`. Moves the overrides named
/// `fuzz/...` from `flags` to the fuzzer. If the protocol does not declare its messages, performs a
/// few trial runs in a child process to learn them.
Result<ValidatedScenario> read_fuzz_target(RunFlags& flags,
                                           const std::vector<std::string>& fault_kinds,
                                           const protocols::ProtocolCatalog& specs,
                                           Environment& env);

}  // namespace ordeal::tools
