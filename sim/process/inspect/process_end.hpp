#pragma once
// Records the stack of a process that is about to end, and passes the process to
// process_end_observer().

#include "sim/process/system/system.hpp"

namespace ordeal::sim::process {

/// Called before `thread` ends its process, with the signal that makes it crash, or else 0. Sets
/// `crash` as Host::take_crash() describes. Returns false if the observer has held the process.
bool on_process_end(System& system, Thread& thread, int signal,
                    std::optional<CrashedThread>& crash);

}  // namespace ordeal::sim::process
