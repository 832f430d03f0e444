#pragma once
// Stops and continues processes, and notifies their parents. The kernel never sees a
// process stop: it would first wait for every thread, although the tracer holds all but one.
// Sources: signal(7), wait(2), pidfd_open(2).

#include <sys/resource.h>

#include <csignal>

#include "sim/process/kernel/file.hpp"

namespace ordeal::sim::process {

/// Returns true if delivering `signal` takes the default action of stopping the process.
bool stops_by_default(const Process& process, int signal);
/// Keeps the threads of a process from running. Like Linux, ignores the signals of a terminal in an
/// orphaned process group. The caller must end the turn of a thread of that process.
void stop_process(GuestKernel& kernel, Process& process, int signal);
void continue_process(GuestKernel& kernel, Process& process);
/// Blocks a thread and returns true if its process is stopped.
bool hold_if_stopped(Thread& thread);

/// Returns the details of a signal for `receiver` without the host's processor times, and with the
/// child that has stopped or continued.
siginfo_t corrected_signal(const Process& receiver, siginfo_t details);
/// Does the same to the `size` bytes that a read of a signalfd(2) has just stored in `pieces`.
void correct_signal_records(const Thread& reader, std::span<const iovec> pieces, std::size_t size);

/// Records the end of a process that is about to be removed: keeps its times, wakes its pidfds, and
/// gives its children to the nearest subreaper. Returns the children that must die with it.
std::vector<pid_t> record_end(GuestKernel& kernel, Process& process);

/// Returns the result of getrusage(2) for an amount of processor time.
rusage usage_of(Duration processor_time);

/// A pidfd. The descriptor is real, and the kernel performs all calls but polling.
class PidFile final : public File {
 public:
  /// `id` may be that of a zombie.
  static std::shared_ptr<PidFile> create(GuestKernel& kernel, pid_t id);
  PidFile(GuestKernel& kernel, pid_t process) : File(kernel), id(process) {}
  /// The first process of the sandbox is not traced, but never ends.
  std::uint32_t poll(Thread&) override {
    return id != 1 && kernel().tasks.find_process(id) == nullptr ? POLLIN : 0;
  }

  const pid_t id;
};

}  // namespace ordeal::sim::process
