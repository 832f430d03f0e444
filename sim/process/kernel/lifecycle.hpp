#pragma once
// Creates and removes the processes and threads of a host, in step with the real kernel.
// Sources: clone(2), execve(2), exit_group(2).

#include "sim/process/kernel/guest_kernel.hpp"

namespace ordeal::sim::process {

/// Adds a stopped thread to `process`. The caller queues it.
Thread& add_thread(GuestKernel& kernel, Process& process, const Tracee& tracee, pid_t id);
/// Adds the thread that `parent` has just created with the flags of clone(2).
Thread& adopt_thread(GuestKernel& kernel, Thread& parent, pid_t id, std::uint64_t flags);
/// Sets up the clock and the random bytes of a program that has just been executed.
void prepare_program(GuestKernel& kernel, Thread& thread);
/// REQUIRES: the thread has ended in the real kernel, or is dying.
void remove_thread(GuestKernel& kernel, Thread& thread);
/// Waits until a dying process is entirely gone, and removes it.
void remove_process(GuestKernel& kernel, Process& process);
void kill_process(GuestKernel& kernel, Process& process);
/// Ends the incarnation. No callback of a job follows.
void kill_all(GuestKernel& kernel);
/// Removes all processes, which must no longer exist in the real kernel.
void forget_processes(GuestKernel& kernel);

/// Returns true if the real kernel has the descriptor open.
bool has_descriptor(const Tracee& tracee, int descriptor);
/// Removes the files whose descriptors the kernel has closed, e.g. in execve().
void forget_closed_files(Thread& thread);
/// Returns the effective ids of a process, or the usual ones of the node if it has ended.
Owner ids_of_process(GuestKernel& kernel, pid_t id);

}  // namespace ordeal::sim::process
