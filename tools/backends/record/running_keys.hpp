#pragma once
// Declares the keys of a scenario whose nodes are a system that already runs.

#include "tools/backends/record/running_system.hpp"
#include "tools/core/scenario/key_set.hpp"

namespace ordeal::tools {

/// The kinds of fault that can act on a running system.
inline constexpr const char* kRealFaultKinds[] = {"pause", "crash", "kill", "shutdown", "isolate"};

/// Returns the keys of an item of `nodes`, bound to `node`.
KeySet running_node_keys(RunningNode& node);
/// Returns the keys of `clients` apart from their number, bound to the arguments.
KeySet running_client_keys(Clients& clients, RunningSystem& system);

}  // namespace ordeal::tools
