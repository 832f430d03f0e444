#include "sim/process/host/run_loop.hpp"

#include <csignal>

#include "sim/process/inspect/process_end.hpp"
#include "sim/process/kernel/job_control.hpp"
#include "sim/process/kernel/signals.hpp"
#include "sim/process/kernel/traps.hpp"
#include "sim/process/syscalls/nested_calls.hpp"
#include "sim/process/syscalls/table.hpp"

namespace ordeal::sim::process {
namespace {

constexpr Duration kSystemCallTime = std::chrono::microseconds(1);
constexpr std::uint64_t kQuantumMax = 32;  // In system calls.
// The limit on how far running threads take the shared clock ahead of the node's.
constexpr Duration kLeadMax = std::chrono::microseconds(100);

}  // namespace

void RunLoop::run() {
  Scheduler& scheduler = kernel_.scheduler;
  GuestClock& clock = kernel_.clock;
  while (true) {
    scheduler.run_deferred();
    if (const Duration lead = clock.until(clock.monotonic()); lead > kLeadMax)
      kernel_.node.sleep(lead);
    clock.update();
    kernel_.timers.expire();
    kernel_.busy_loops.wake_spinners();
    if (scheduler.has_queued()) {
      if (Thread& thread = scheduler.pick(); !hold_if_stopped(thread)) run_turn(thread);
    } else if (!scheduler.has_deferred()) {
      const Duration idle_since = clock.monotonic();
      scheduler.await_work();
      clock.update();
      kernel_.busy_loops.charge_spinners(clock.monotonic() - idle_since);
    }
  }
}

// A turn ends at a trap, or on entry to a system call, before the call has any effect.
void RunLoop::run_turn(Thread& thread) {
  const Duration turn_end = kernel_.clock.monotonic() + kLeadMax;
  std::optional<std::uint64_t> calls_left;  // Drawn once another thread is waiting.
  try {
    if (std::exchange(thread.is_spinning, false)) run_work_at_trap(system_, thread);
    while (!thread.is_in_call || handle_call(thread)) {
      const Duration before = kernel_.clock.monotonic();
      kernel_.clock.allow_reads(thread.spin_hints.empty() ? kClockReadsPerCall : 0);
      Tracee::Stop stop{};
      const Trap trap = run_to_stop(kernel_, thread, stop);
      kernel_.clock.advance(kSystemCallTime);
      thread.processor_time += kernel_.clock.monotonic() - before;
      thread.process.processor_time += kernel_.clock.monotonic() - before;
      if (trap == Trap::turn_over || (trap == Trap::none && !handle_stop(thread, stop))) return;
      if (trap == Trap::emulated) run_work_at_trap(system_, thread);
      if (!calls_left && kernel_.scheduler.has_queued()) {
        calls_left = kQuantumMax - kernel_.node.draw_below("quantum", kQuantumMax);
      }
      const bool is_over =
          (calls_left && --*calls_left == 0) || kernel_.clock.monotonic() >= turn_end;
      if (is_over) return kernel_.scheduler.enqueue(thread);
    }
  } catch (const TraceeLost&) {
    kernel_.node.kernel().fail(
        FailureKind::exception,
        "a process of " + kernel_.node.name() + " was killed from outside or hung in the kernel");
  }
}

// Returns true if the thread goes on at once.
bool RunLoop::handle_call(Thread& thread) {
  const std::uint64_t earlier_changes = system_.file_system.journal.change_count();
  ++system_calls_;
  Result result = dispatch(system_, thread);
  system_.file_system.report_disk_errors();
  if (kernel_.options.reaches_disk_changes &&
      system_.file_system.journal.change_count() != earlier_changes)
    kernel_.scheduler.defer([this] { kernel_.node.reached(kDiskChange); });
  if (result == kGone) return false;
  if (result == kBlock && thread.may_have_signals)
    result = result_of([&] { return interrupt_call(kernel_, thread); });
  history_.record(system_, thread, result);
  if (thread.tracee.log) thread.tracee.log->on_handled(result);
  Wait& wait = thread.wait;
  if (result == kBlock) {
    kernel_.scheduler.block(thread);
    return false;
  }
  kernel_.timers.cancel(wait.timer);
  thread.empty_polls = wait.is_empty_poll ? thread.empty_polls + 1 : 0;
  wait = {};
  thread.is_in_call = false;
  if (result == kNative) return true;  // No other thread may run before the kernel has acted.
  if (result != kAnswered) thread.tracee.finish_call(result);
  if (kernel_.scheduler.has_deferred()) kernel_.scheduler.enqueue(thread);
  return !kernel_.scheduler.has_deferred();
}

// Returns false if the thread is gone or stopped.
bool RunLoop::handle_stop(Thread& thread, Tracee::Stop stop) {
  using enum Tracee::Stop::Kind;
  if (stop.kind == system_call) return thread.is_in_call = true;
  if (stop.kind == exit) {
    if (on_process_end(system_, thread, 0, last_crash_)) remove_process(kernel_, thread.process);
    return false;
  }
  if (stop.signal == 0) return true;
  SignalAction& action = thread.process.actions[static_cast<std::size_t>(stop.signal)];
  if (stops_by_default(thread.process, stop.signal)) {
    stop_process(kernel_, thread.process, stop.signal);
    return !hold_if_stopped(thread);
  }
  if (Tracee& tracee = thread.tracee; stop.signal == SIGCHLD)
    tracee.set_signal_details(corrected_signal(thread.process, tracee.signal_details()));
  thread.signal_to_deliver = stop.signal;
  if (ExitStatus{0, stop.signal}.is_crash()) {
    if (action.handler == 0) return on_process_end(system_, thread, stop.signal, last_crash_);
    thread.handled_crash = stop.signal;
    thread.crash_address = thread.tracee.registers().rip;
  }
  if (action.handler > kIgnoreSignal && (action.flags & SA_RESETHAND)) action = {};
  return true;
}

}  // namespace ordeal::sim::process
