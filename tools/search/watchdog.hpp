#pragma once
// Provides a signal-based watchdog for the runs of this process:
// - SIGINT, SIGTERM and SIGHUP stop a run at its next event.
// - Code under test that spins without blocking is detected with a wall-clock timer.
// - Code under test that would kill the process is reported before the process ends.
//
// The simulation itself has no access to wall-clock time; the watchdog only checks whether the
// trace grows.

#include <csignal>
#include <functional>
#include <vector>

#include "sim/core/failure.hpp"
#include "sim/world.hpp"

namespace ordeal::tools {

/// Installs the watchdog for the lifetime of the object. At most one may exist at a time, because
/// signal handlers are process-wide.
class Watchdog {
 public:
  /// Called from a signal handler, on a separate stack, when the trace has not grown for
  /// `stall_seconds` or the code under test does something fatal: stack overflow, an exception
  /// leaving a noexcept function, exit(), or a signal such as SIGSEGV. It must terminate the
  /// process. If it hangs, the next one-second alarm terminates the process.
  using FatalCallback = void (*)(const sim::Failure& failure);
  /// Called from a signal handler about once per second during a run, to report progress.
  using ProgressCallback = void (*)(const sim::World& world);

  static constexpr int kStallSeconds = 10;
  static constexpr int kExitBroken = 3;

  explicit Watchdog(FatalCallback on_end, ProgressCallback on_second = nullptr,
                    int stall_seconds = kStallSeconds);
  Watchdog(const Watchdog&) = delete;
  Watchdog& operator=(const Watchdog&) = delete;
  /// Restores the previous signal handlers. interrupted() keeps its value.
  ~Watchdog();

  /// Returns a callback for `RunOptions::on_world` that registers the world to watch.
  static std::function<void(sim::World*)> hook();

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
  void install_handler(int signal, void (*handler)(int), int flags);

  std::vector<OldAction> old_;
};

}  // namespace ordeal::tools
