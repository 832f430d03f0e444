#pragma once
// Takes the processor from threads that run without system calls, such that the run does not depend
// on when the watchdog happens to interrupt them. docs/design/thread_pauses.md has the design.
//
// - A loop that changes neither registers nor memory has the same states whenever it is
//   interrupted. Its thread is stepped to a canonical one, and sleeps until the memory changes.
// - Any other loop ends the run once it has reached the spin limit. The run can then be repeated
//   with an override under which each iteration takes simulated time; see BusyLoopFound.

#include <optional>
#include <string>
#include <vector>

#include "sim/process/command.hpp"
#include "sim/process/platform/tracee.hpp"

namespace ordeal::sim::process {

struct GuestKernel;
struct Thread;

class BusyLoops {
 public:
  /// The time that an iteration of a known loop takes. A trap takes about as much real time.
  static constexpr Duration kIterationTime = std::chrono::microseconds(20);

  /// Reads the known loops from the overrides `<node>/busy_loop/<site>/from`.
  explicit BusyLoops(GuestKernel& kernel);

  /// Sets the hardware breakpoints of the known loops. See ThreadPauses::before_running().
  void before_running(Thread& thread);
  /// Examines a thread that has used `computed` of real processor time since it last stopped by
  /// itself. Returns true if it now sleeps. Otherwise, `stop` may have become a stop that the
  /// thread ran into. Fails the run at the spin limit.
  bool on_interrupt(Thread& thread, Duration computed, Tracee::Stop& stop);
  /// Returns true if `thread`, which has reached a hardware breakpoint, is in a known loop. Fails
  /// the run if no thread has ever left that loop, within the spin limit in simulated time.
  bool on_hardware_breakpoint(Thread& thread);
  void on_system_call(const Thread& thread);
  /// Wakes the sleeping threads whose memory has changed, or whose process has work.
  void wake_spinners();
  /// Divides a time in which no thread ran among the sleeping threads, as their processor time.
  void charge_spinners(Duration idle_time);

  /// See Host::busy_loops().
  std::vector<std::string> descriptions() const;

 private:
  struct KnownLoop {
    std::string site;
    Duration from;
    std::string description = {};  // Empty until it is reached.
    pid_t last_thread = 0;
    Duration time{};  // The time in the loop, until it is left for the first time.
    bool has_been_left = false;
  };
  struct Spinner {
    pid_t thread;
    std::string description;
    std::vector<iovec> memory;
    std::string contents;
    Duration since{};  // Set by report_later().
  };

  void report_later(pid_t id);
  void offer_override(const std::string& site);

  GuestKernel& kernel_;
  Duration running_since_{};
  std::vector<KnownLoop> known_;
  std::vector<Spinner> spinners_;
};

}  // namespace ordeal::sim::process
