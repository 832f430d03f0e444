#pragma once
// Handles the stops of a thread that the tracer itself has arranged: breakpoints, the instructions
// that it emulates, and the interrupts of the watchdog.

#include "sim/process/kernel/guest_kernel.hpp"

namespace ordeal::sim::process {

/// The outcome of a stop that the tracer may have caused itself.
enum class Trap : std::uint8_t {
  none,       ///< The program has caused it.
  invisible,  ///< The thread continues, and the run is as if it had not stopped.
  emulated,   ///< The thread continues as after a system call.
  turn_over,  ///< The thread sleeps.
};

/// Runs the thread until a stop that affects the run, and stores that in `stop`. Never returns
/// Trap::invisible.
Trap run_to_stop(GuestKernel& kernel, Thread& thread, Tracee::Stop& stop);
/// Prepares the code that the thread's process has mapped between the two addresses.
void add_code(GuestKernel& kernel, Thread& thread, Address begin, Address end);
/// Ends the run because the thread does not leave `loop`, or, if that is empty, because
/// ProgramLimits::processor_time has been used.
void fail_spinning(GuestKernel& kernel, Thread& thread, const std::string& loop);

}  // namespace ordeal::sim::process
