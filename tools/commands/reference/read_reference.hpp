#pragma once
// Resolves the argument REF of the subcommands that operate on a single run.

#include <optional>

#include "tools/core/cli/invocation.hpp"
#include "tools/core/session/referenced_run.hpp"

namespace ordeal::tools {

/// Returns the run that the first positional of `call` names. A saved nondeterministic run is
/// rejected, because it cannot be repeated. On failure, prints an error, sets `exit` and returns
/// nullopt.
std::optional<ReferencedRun> read_reference(const Invocation& call, ExitCode& exit);

}  // namespace ordeal::tools
