// Implements the processor of a System: choosing threads, running them, and handling their stops.

#include <sys/syscall.h>

#include <algorithm>
#include <bit>
#include <csignal>

#include "sim/process/call.hpp"
#include "sim/process/inspection.hpp"
#include "sim/process/job_control.hpp"
#include "sim/process/nested_calls.hpp"
#include "sim/process/system.hpp"
#include "sim/process/thread_log.hpp"

namespace ordeal::sim::process {
namespace {

constexpr std::int64_t kSystemCallNs = 1000;
constexpr std::uint64_t kQuantumMax = 32;  // In system calls.
// The limit on how far running threads take the shared clock ahead of the node's.
constexpr Duration kLeadMax = std::chrono::microseconds(100);
constexpr SignalSet kIgnoredByDefault =
    signal_bit(SIGCHLD) | signal_bit(SIGURG) | signal_bit(SIGWINCH) | signal_bit(SIGCONT);

bool is_ignored(const Process& process, int signal) {
  const Address handler = process.actions[static_cast<std::size_t>(signal)].handler;
  return handler == kIgnoreSignal || (handler == 0 && (kIgnoredByDefault & signal_bit(signal)));
}

}  // namespace

// Coarse timers make a run faster, but hide short races, so one incarnation in four has fine ones.
void System::boot() {
  const bool has_fine_timers = node_.draw_below("timer_slack", 4) == 3;
  timer_slack_ = std::chrono::microseconds(has_fine_timers ? 50 : 1000);
  const Machine& machine = node_.kernel().machine(node_.id());
  random_state_ = fold(fold(machine.root.key(), machine.incarnation),
                       node_.draw_below("entropy", std::uint64_t{1} << 62));
  idle_.emplace(node_);
  node_.spawn("processor", [this] { run_processor(); });
}

void System::make_runnable(Thread& thread) {
  runnable_.push_back(&thread);
  if (idle_) idle_->wake_one();
}

void System::wake(Thread& thread) {
  if (!thread.has_exited && std::exchange(thread.is_blocked, false)) make_runnable(thread);
}

bool System::is_idle(Duration span) const {
  const auto is_waiting = [](const Thread& each) { return each.is_blocked || each.has_exited; };
  return deferred_.empty() && std::ranges::all_of(threads_, is_waiting) &&
         (timers_.empty() || timers_.begin()->first.first > monotonic() + span);
}

void System::run_processor() {
  const auto until = [this](Duration time) { return time - kUptime - node_.clock().monotonic(); };
  while (true) {
    while (!deferred_.empty()) {
      const std::function<void()> action = std::move(deferred_.front());
      deferred_.pop_front();
      action();
    }
    if (until(monotonic()) > kLeadMax) node_.sleep(until(monotonic()));
    update_clock();
    while (!timers_.empty() && timers_.begin()->first.first <= monotonic()) {
      timers_.extract(timers_.begin()).mapped()();
    }
    busy_loops_.wake_spinners();
    if (!runnable_.empty()) {
      if (Thread& thread = pick_thread(); !hold_if_stopped(thread)) run_turn(thread);
    } else if (deferred_.empty()) {
      const Duration idle_since = monotonic();
      timers_.empty() ? idle_->wait() : void(idle_->wait(until(timers_.begin()->first.first)));
      update_clock();
      busy_loops_.charge_spinners(monotonic() - idle_since);
    }
  }
}

Thread& System::pick_thread() {
  const std::size_t count = runnable_.size();
  const std::uint64_t index = count == 1 ? 0 : node_.draw_below("thread", count);
  auto chosen = runnable_.begin() + static_cast<std::ptrdiff_t>(index);
  // Any thread that runs takes a signal to its process, but Linux offers it to the first thread.
  // Programs such as Python rely on that.
  if (Process& process = (*chosen)->process; std::exchange(process.prefers_first_thread, false)) {
    const auto first = std::ranges::find(runnable_, process.id, &Thread::id);
    if (first != runnable_.end()) chosen = first;
  }
  Thread& thread = **chosen;
  runnable_.erase(chosen);
  return thread;
}

// A turn ends at a trap, or on entry to a system call, before the call has any effect.
void System::run_turn(Thread& thread) {
  const Duration turn_end = monotonic() + kLeadMax;
  std::optional<std::uint64_t> calls_left;  // Drawn once another thread is waiting.
  try {
    if (std::exchange(thread.is_spinning, false)) run_work_at_trap(*this, thread);
    while (!thread.is_in_call || handle_call(thread)) {
      const Duration before = monotonic();
      clock_->reads_left = thread.spin_hints.empty() ? kClockReadsPerCall : 0;
      Tracee::Stop stop{};
      const Trap trap = run_to_stop(thread, stop);
      clock_->monotonic_ns += kSystemCallNs;
      thread.processor_time += monotonic() - before;
      thread.process.processor_time += monotonic() - before;
      if (trap == Trap::turn_over || (trap == Trap::none && !handle_stop(thread, stop))) return;
      if (trap == Trap::emulated) run_work_at_trap(*this, thread);
      if (!calls_left && !runnable_.empty()) {
        calls_left = kQuantumMax - node_.draw_below("quantum", kQuantumMax);
      }
      const bool is_over = (calls_left && --*calls_left == 0) || monotonic() >= turn_end;
      if (is_over) return runnable_.push_back(&thread);
    }
  } catch (const TraceeLost&) {
    node_.kernel().fail(
        FailureKind::exception,
        "a process of " + node_.name() + " was killed from outside or hung in the kernel");
  }
}

// Returns true if the thread goes on at once.
bool System::handle_call(Thread& thread) {
  const std::uint64_t earlier_changes = journal_.change_count();
  ++Host::of(node_)->system_calls_;
  Result result = dispatch(*this, thread);
  report_disk_errors();
  if (options_.reaches_disk_changes && journal_.change_count() != earlier_changes)
    defer([this] { node_.reached(kDiskChange); });
  if (result == kGone) return false;
  if (result == kBlock && thread.may_have_signals)
    result = result_of([&] { return interrupt(thread); });
  call_history.record(*this, thread, result);
  if (thread.tracee.log) thread.tracee.log->on_handled(result);
  Wait& wait = thread.wait;
  if (result == kBlock) {
    thread.is_blocked = true;
    if (wait.timer && wait.timer->first != wait.deadline) cancel_timer(wait.timer);
    if (wait.deadline && !wait.timer) {
      wait.timer = add_timer(*wait.deadline, [this, &thread] { wake(thread); });
    }
    return false;
  }
  cancel_timer(wait.timer);
  thread.empty_polls = wait.is_empty_poll ? thread.empty_polls + 1 : 0;
  wait = {};
  thread.is_in_call = false;
  if (result == kNative) return true;  // No other thread may run before the kernel has acted.
  if (result != kAnswered) thread.tracee.finish_call(result);
  if (!deferred_.empty()) runnable_.push_back(&thread);
  return deferred_.empty();
}

// Ends a blocked call if a signal is to be delivered, as signal(7) describes. Returns kBlock if
// not.
Result System::interrupt(Thread& thread) {
  const Wait& wait = thread.wait;
  Tracee& tracee = thread.tracee;
  if (!wait.is_interruptible) return kBlock;
  SignalSet signals = tracee.pending_signals();
  thread.may_have_signals = signals != 0;
  if (signals == 0) return kBlock;
  signals &=
      ~(wait.signal_mask != 0 ? tracee.get<SignalSet>(wait.signal_mask) : tracee.blocked_signals());
  while (signals != 0 && is_ignored(thread.process, std::countr_zero(signals) + 1)) {
    signals &= signals - 1;
  }
  if (signals == 0) return kBlock;
  if (wait.transferred > 0) return static_cast<Result>(wait.transferred);
  // Only the kernel can run a handler with a temporary mask and restore the old mask afterwards.
  if (wait.signal_mask != 0) return tracee.execute(SYS_rt_sigsuspend, {wait.signal_mask, 8});
  const auto signal = static_cast<std::size_t>(std::countr_zero(signals) + 1);
  if (wait.is_restartable && (thread.process.actions[signal].flags & SA_RESTART)) {
    tracee.restart_call();
    return kAnswered;
  }
  if (wait.deadline) tracee.put(wait.remaining_time, timespec_of(*wait.deadline - monotonic()));
  return -EINTR;
}

// Returns false if the thread is gone or stopped.
bool System::handle_stop(Thread& thread, Tracee::Stop stop) {
  using enum Tracee::Stop::Kind;
  if (stop.kind == system_call) return thread.is_in_call = true;
  if (stop.kind == exit) {
    if (on_process_end(*this, thread, 0)) remove_process(thread.process);
    return false;
  }
  if (stop.signal == 0) return true;
  SignalAction& action = thread.process.actions[static_cast<std::size_t>(stop.signal)];
  if (stops_by_default(thread.process, stop.signal)) {
    stop_process(*this, thread.process, stop.signal);
    return !hold_if_stopped(thread);
  }
  if (Tracee& tracee = thread.tracee; stop.signal == SIGCHLD)
    tracee.set_signal_details(corrected_signal(thread.process, tracee.signal_details()));
  thread.signal_to_deliver = stop.signal;
  if (action.handler == 0 && ExitStatus{0, stop.signal}.is_crash())
    return on_process_end(*this, thread, stop.signal);
  if (action.handler > kIgnoreSignal && (action.flags & SA_RESETHAND)) action = {};
  return true;
}

}  // namespace ordeal::sim::process
