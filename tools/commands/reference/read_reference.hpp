#pragma once
// Resolves the argument REF of the subcommands that operate on a single run.

#include <optional>

#include "tools/core/cli/invocation.hpp"
#include "tools/core/session/referenced_run.hpp"
#include "tools/core/support/result.hpp"

namespace ordeal::tools {

/// Returns the run that the first positional of `call` names. A saved nondeterministic run is
/// rejected, because it cannot be repeated.
Result<ReferencedRun> read_reference(const Invocation& call);

}  // namespace ordeal::tools
