#pragma once
// Starts the first process of a job, with its standard streams. The process stops before its first
// instruction, and waits for the RunLoop.

#include "sim/process/system/system.hpp"

namespace ordeal::sim::process {

/// Implements Host::start(). REQUIRES: the kernel has booted.
JobId start_job(System& system, Command command);

}  // namespace ordeal::sim::process
