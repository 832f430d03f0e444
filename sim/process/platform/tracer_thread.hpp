#pragma once
// Prepares the calling thread for tracing. Nothing here affects the course of a run.

#include <sched.h>
#include <sys/types.h>

#include <ctime>
#include <memory>

#include "sim/core/time.hpp"
#include "sim/process/descriptor.hpp"

namespace ordeal::sim::process {

/// While an instance exists:
/// - The thread and the programs that it starts share one processor. Only one of them runs at a
///   time, and switching on one processor is several times as fast as waking another.
/// - A watchdog interrupts a traced thread that computes for some time, or blocks in the kernel for
///   kBlockedLimit, without stopping.
class TracerThread {
 public:
  static constexpr Duration kBlockedLimit = std::chrono::seconds(60);

  /// Returns the instance of the calling thread, creating it if there is none.
  static std::shared_ptr<TracerThread> acquire();
  TracerThread();
  TracerThread(const TracerThread&) = delete;
  TracerThread& operator=(const TracerThread&) = delete;
  ~TracerThread();

  /// Starts the timer of the watchdog, which a forked process does not inherit.
  void start_watchdog();
  /// See HostOptions::spin_limit.
  static void set_spin_limit(Duration limit);
  static Duration spin_limit();
  /// Makes `rdtsc` trap on this thread too, until the instance is destroyed. The kernel then need
  /// not write a control register at each switch between tracer and program, which is half the cost
  /// of a stop in a virtual machine. A signal handler lets this thread read the clock anyway.
  /// Does nothing under a debugger, or if SIGSEGV is blocked.
  /// REQUIRES: see HostOptions::owns_process.
  static void trap_own_counter();
  /// Notifies the watchdog that the traced thread `id` is about to run, and may use about
  /// `processor_time`.
  static void begin_watch(pid_t id, Duration processor_time);
  /// Interrupts the watched thread as soon as it resumes, if the watchdog has tried that. A thread
  /// that stops very often may be stopped at each of the watchdog's own attempts.
  /// REQUIRES: the thread is stopped at the exit of a system call.
  static void repeat_due_interrupt();
  /// Returns zero unless the watchdog has interrupted the thread since begin_watch(), and then the
  /// processor time that the thread has used, or kBlockedLimit.
  static Duration end_watch();
  /// Returns true once ProgramLimits::processor_time has been used since this instance was created.
  static bool is_over_time_limit();

 private:
  void claim_processor();

  cpu_set_t processors_before_{};
  Descriptor claim_;
  timer_t timer_{};
};

}  // namespace ordeal::sim::process
