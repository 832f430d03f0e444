#pragma once
// Sends signals, and ends the calls that they interrupt. The real kernel keeps pending signals and
// runs their handlers; the simulator decides when. Source: signal(7).

#include "sim/process/kernel/file.hpp"
#include "sim/process/kernel/guest_kernel.hpp"

namespace ordeal::sim::process {

/// Sends a signal to the process.
void raise_signal(GuestKernel& kernel, Process& process, int signal);
/// Records that a signal has been sent to the process, or only to `thread` unless that is null.
void notice_signal(GuestKernel& kernel, Process& process, const Thread* thread = nullptr);
/// Returns the result of a blocked call if a signal is to be delivered, and otherwise kBlock.
Result interrupt_call(GuestKernel& kernel, Thread& thread);
/// Sends SIGIO for `events` to the owner of `file`, if Linux would. REQUIRES: `file` has O_ASYNC.
void send_sigio(GuestKernel& kernel, File& file, std::uint32_t events);
/// The kernel forces the signal of a trap on a thread. If that was blocked or ignored, it unblocks
/// the signal and removes the program's action. This restores both, if the program has an action.
/// The caller then stores the registers.
void undo_forced_signal(Thread& thread, int signal);

}  // namespace ordeal::sim::process
