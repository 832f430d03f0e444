#pragma once
// Inserts and handles the breakpoints that measure FunctionCoverage. They take no simulated time,
// and so do not change a run.

#include "sim/process/kernel/guest_kernel.hpp"

namespace ordeal::sim::process {

/// Inserts the breakpoints, if the program that `thread` has just executed is to be measured.
void insert_coverage_breakpoints(Thread& thread);
/// Returns false unless `thread` has just executed one of those breakpoints. Otherwise records the
/// function, and removes the breakpoint from all processes. The caller must repeat the instruction.
bool handle_coverage_breakpoint(GuestKernel& kernel, Thread& thread);

}  // namespace ordeal::sim::process
