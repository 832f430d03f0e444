#pragma once
// Resolves the argument REF of the subcommands that operate on a single run.

#include <memory>
#include <optional>

#include "tools/core/cli/invocation.hpp"
#include "tools/core/crash/watchdog.hpp"
#include "tools/core/session/referenced_run.hpp"
#include "tools/core/support/result.hpp"

namespace ordeal::tools {

/// A run, and the watchdog under which a command repeats it.
struct WatchedRun : ReferencedRun {
  std::unique_ptr<Watchdog> watchdog;
};

/// Returns the run that the first positional of `call` names, and starts the watchdog. A saved
/// nondeterministic run is rejected, because it cannot be repeated.
Result<WatchedRun> read_reference(const Invocation& call);

/// Returns the error for a failure to start gdb, whose reason is in errno.
Error missing_debugger_error();

}  // namespace ordeal::tools
