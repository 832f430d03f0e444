#pragma once
// Implements Command::masked_results with a breakpoint at each `ret` or `call` that passes one on.
// The breakpoints take no simulated time.

#include "sim/process/kernel/guest_kernel.hpp"

namespace ordeal::sim::process {

/// Inserts the breakpoints into the code that the thread's process has mapped between the two
/// addresses.
void insert_result_breakpoints(Thread& thread, Address begin, Address end);
/// Returns false unless `thread` has just executed one of those breakpoints. Otherwise emulates the
/// instruction. The caller must store the registers.
bool handle_result_breakpoint(Thread& thread);

}  // namespace ordeal::sim::process
