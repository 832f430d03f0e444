#pragma once
// Provides a signal-based watchdog for the runs of this process:
// - SIGINT, SIGTERM and SIGHUP stop a run at its next event, and so does a time limit.
// - Code under test that spins or blocks in the operating system is detected with a wall-clock
// timer.
// - Code under test that would kill the process is described before the process ends. Usually that
//   process is a probe or a worker, and its parent continues; see guarded_run.hpp.
//
// The simulation itself has no access to wall-clock time; the watchdog only checks whether the
// trace grows.

#include <csignal>
#include <optional>
#include <vector>

#include "sim/core/failure.hpp"
#include "sim/world.hpp"
#include "tools/core/crash/fatal_error.hpp"

namespace ordeal::tools {

/// Installs the watchdog for the lifetime of the object. At most one may exist at a time, because
/// signal handlers are process-wide.
class Watchdog {
 public:
  /// Called from a signal handler, on a separate stack, when the trace has not grown for
  /// `stall_seconds` or a fatal error occurs in this process although no probe announced it. It
  /// must terminate the process. If it hangs, the next one-second alarm terminates the process.
  using FatalCallback = void (*)(const sim::Failure& failure);
  /// Called from a signal handler about once per second during a run, to report progress.
  using ProgressCallback = void (*)(const sim::World& world);

  static constexpr int kStallSeconds = 10;
  static constexpr int kExitBroken = 3;
  static constexpr int kTimeIsUp = SIGALRM;  ///< See limit_time().

  explicit Watchdog(FatalCallback on_end, ProgressCallback on_second = nullptr,
                    int stall_seconds = kStallSeconds);
  Watchdog(const Watchdog&) = delete;
  Watchdog& operator=(const Watchdog&) = delete;
  /// Restores the previous signal handlers. interrupted() keeps its value.
  ~Watchdog();

  /// The two functions install a watchdog for the rest of a forked process, which leaves interrupts
  /// to its parent and exits with kExitBroken at a fatal error. A worker prints one line before
  /// that; `stall_seconds` defaults to the parent's limit. It outlives its parent by at most three
  /// seconds.
  static void enter_worker(std::optional<int> stall_seconds);
  /// A probe calls `on_error` instead, possibly in a signal handler. If `wants_sanitizer_report` is
  /// set, and the parent is not a worker, the sanitizer then prints its report, which is slow.
  static void enter_probe(void (*on_error)(const FatalError& error), bool wants_sanitizer_report);
  /// Suppresses a worker's line, because its parent will repeat the run and report the error.
  static void exit_quietly(bool quiet);

  /// Registers the world to watch, or none. A stall of this world must also last at least
  /// `stall_seconds_min`.
  static void watch(sim::World* world, int stall_seconds_min = 0);
  /// Restarts the stall timer. For a process that waits for a legitimate reason during a run.
  static void keep_alive();

  /// Interrupts this process with kTimeIsUp after `time`, or up to two seconds later. Replaces the
  /// previous limit, and marks its interrupt as handled.
  static void limit_time(std::optional<sim::Duration> time);
  /// Exempts the current second from the time limit of this process or of its ancestor.
  static void postpone_time_limit();

  /// Returns the signal that requested termination, or 0 if there was none. Signals within two
  /// seconds of the first count as the same request, because a terminal or an impatient user may
  /// send it twice. A later signal kills the process immediately if the first has not been handled.
  static int interrupted();
  /// Marks the interrupt as handled, so that interrupted() returns 0.
  static void clear_interrupt();

 private:
  struct OldAction {
    int signal;
    struct sigaction action;
  };
  using Handler = void (*)(int, siginfo_t*, void*);
  void install_handler(int signal, Handler handler, int flags = 0);

  std::vector<OldAction> old_;
};

}  // namespace ordeal::tools
