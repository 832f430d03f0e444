#pragma once
// Determines what a running program's threads are blocked on, using Linux's /proc/PID/syscall. This
// shows when a program has finished processing its input, regardless of how much output it wrote.

#include <sys/types.h>

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "tools/core/support/descriptor.hpp"

namespace ordeal::tools {

/// The combined state of a program's threads and descendant processes.
enum class Activity : std::uint8_t {
  idle,      ///< idle until it receives input
  sleeping,  ///< will resume by itself: it is sleeping or has a timer pending
  busy,      ///< at least one thread is running
};

/// Observes one program. A sample takes a few microseconds for a single thread that is reading
/// stdin, and otherwise a few microseconds per thread.
class ThreadMonitor {
 public:
  explicit ThreadMonitor(pid_t program);

  /// Samples the program's activity. A result of `idle` or `sleeping` means that there was an
  /// instant at which all threads were blocked. Throws `std::system_error` if the program has more
  /// threads than the hard limit on open files allows to observe.
  Activity sample_activity();
  /// Returns the CPU time used by all threads except the monitor threads of language runtimes.
  std::chrono::nanoseconds cpu_time() const;

 private:
  struct Thread {
    pid_t id;
    Descriptor call;       // /proc file with the current system call
    Descriptor schedstat;  // /proc file with the CPU time
    Descriptor name;
    Descriptor children;  // /proc list of the processes that this thread started
    std::string known_children;
    bool is_monitor = false;
    bool awaits_child = false;  // At its latest sample.
    std::chrono::steady_clock::time_point collector_wakes{};
  };
  struct Process {
    pid_t id;
    Descriptor folder;  // /proc/PID/task, with one entry per thread
    nlink_t links = 0;
    std::vector<Thread> threads;
  };

  static Process process_of(pid_t id);
  static bool has_changed(const Process& process);
  static Activity activity_of(const Process& process, Thread& thread);
  static bool is_collector(Thread& thread, std::chrono::milliseconds wait);
  std::optional<Activity> activity_of_lone_thread() const;
  void list();

  pid_t program_;
  std::vector<Process> processes_;  // the program first, then its descendants
};

}  // namespace ordeal::tools
