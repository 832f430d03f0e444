#pragma once
// Defines the faults that stop a node's program while its machine keeps running: `kill` and
// `shutdown`. Unsynced writes stay in the page cache, where a later power cut can still lose them.
// Connections are closed, and new ones are refused. Healing the fault restarts the nodes. For a
// power cut, see crash.hpp.

#include "sim/faults/fault_spec.hpp"

namespace ordeal::sim {

/// Returns the declaration of the fault kind `kill`, which is SIGKILL.
FaultSpec kill_spec();

/// Returns the declaration of the fault kind `shutdown`; see World::shut_down().
FaultSpec shutdown_spec();

}  // namespace ordeal::sim
