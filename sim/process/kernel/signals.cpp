#include "sim/process/kernel/signals.hpp"

#include <sys/syscall.h>

#include <bit>
#include <csignal>

#include "sim/process/kernel/file.hpp"

namespace ordeal::sim::process {
namespace {

constexpr SignalSet kIgnoredByDefault =
    signal_bit(SIGCHLD) | signal_bit(SIGURG) | signal_bit(SIGWINCH) | signal_bit(SIGCONT);

bool is_ignored(const Process& process, int signal) {
  const Address handler = process.actions[static_cast<std::size_t>(signal)].handler;
  return handler == kIgnoreSignal || (handler == 0 && (kIgnoredByDefault & signal_bit(signal)));
}

bool is_sigio_owner(const f_owner_ex& owner, const Thread& thread) {
  if (owner.type == F_OWNER_TID) return thread.id == owner.pid;
  const Process& process = thread.process;
  return thread.id == process.id &&
         owner.pid == (owner.type == F_OWNER_PID ? process.id : process.group);
}

}  // namespace

void raise_signal(GuestKernel& kernel, Process& process, int signal) {
  ::kill(process.host_id, signal);
  notice_signal(kernel, process);
}

void notice_signal(GuestKernel& kernel, Process& process, const Thread* thread) {
  if (thread == nullptr) process.prefers_first_thread = true;
  for (Thread& each : kernel.tasks.threads()) {
    if (&each.process != &process || (thread != nullptr && &each != thread)) continue;
    each.may_have_signals = true;
    kernel.scheduler.wake(each);
  }
  for (const auto& [number, file] : process.files) file->on_signal();
}

Result interrupt_call(GuestKernel& kernel, Thread& thread) {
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
  if (wait.deadline)
    tracee.put(wait.remaining_time, timespec_of(*wait.deadline - kernel.clock.monotonic()));
  return -EINTR;
}

void send_sigio(GuestKernel& kernel, File& file, std::uint32_t events) {
  const bool was_awaited = (events & POLLOUT) != 0 && std::exchange(file.awaits_output, false);
  if (events == POLLOUT && file.type() == S_IFSOCK && !was_awaited) return;
  // A process that has been reaped may still be closing its files, but it has no threads.
  for (Thread& thread : kernel.tasks.threads()) {
    if (!is_sigio_owner(file.sigio_owner, thread)) continue;
    if (file.sigio_owner.type == F_OWNER_TID) {
      ::syscall(SYS_tgkill, thread.process.host_id, thread.tracee.id(), SIGIO);
      notice_signal(kernel, thread.process, &thread);
    } else {
      raise_signal(kernel, thread.process, SIGIO);
    }
  }
}

void undo_forced_signal(Thread& thread, int signal) {
  Tracee& tracee = thread.tracee;
  const SignalAction& action = thread.process.actions[static_cast<std::size_t>(signal)];
  if (action.handler == 0) return;
  constexpr Address kOld = kScratchAddress + sizeof action;
  tracee.put(kScratchAddress, action);
  tracee.execute(SYS_rt_sigaction, {static_cast<std::uint64_t>(signal), kScratchAddress, kOld, 8});
  if (action.handler != kIgnoreSignal && tracee.get<SignalAction>(kOld).handler == 0)
    tracee.set_blocked_signals(tracee.blocked_signals() | signal_bit(signal));
}

}  // namespace ordeal::sim::process
