#pragma once
// Runs the threads of a host. One fiber per node plays the processor: it takes a thread from the
// Scheduler, and runs it until it blocks or has made `<node>/random/quantum/<k>` system calls. A
// blocked call is not suspended in the middle. Its handler runs again whenever the thread is woken,
// and finds its earlier state in Thread::wait.

#include "sim/process/inspect/call_history.hpp"
#include "sim/process/system/system.hpp"

namespace ordeal::sim::process {

class RunLoop {
 public:
  /// `system` must outlive this object.
  explicit RunLoop(System& system) : system_(system), kernel_(system.kernel) {}

  /// Runs until a crash of the node ends the calling fiber. REQUIRES: the kernel has booted.
  void run();

  /// See the methods of Host with these names.
  Diagnosis diagnose() const { return history_.diagnose(system_); }
  std::optional<CrashedThread> take_crash() { return std::exchange(last_crash_, {}); }
  std::uint64_t system_calls() const { return system_calls_; }

 private:
  void run_turn(Thread& thread);
  bool handle_call(Thread& thread);
  bool handle_stop(Thread& thread, Tracee::Stop stop);

  System& system_;
  GuestKernel& kernel_;
  CallHistory history_;
  std::optional<CrashedThread> last_crash_;
  std::uint64_t system_calls_ = 0;
};

}  // namespace ordeal::sim::process
