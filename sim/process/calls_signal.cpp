// Handles the system calls for signals. The kernel keeps pending signals and builds the frames of
// handlers. The simulator wakes the receiver and interrupts its call; see System::interrupt().

#include <csignal>

#include "sim/process/call.hpp"
#include "sim/process/special_files.hpp"

namespace ordeal::sim::process {
namespace {

Result sys_rt_sigaction(Call& call, int number, Pointer<SignalAction> action,
                        Pointer<SignalAction> /*old_action*/, std::size_t /*mask_size*/) {
  const auto signal = static_cast<std::size_t>(number);
  const bool is_valid =
      signal < call.process.actions.size() && signal != SIGKILL && signal != SIGSTOP;
  if (action && is_valid) call.process.actions[signal] = action.get();
  return kNative;
}

// SIGKILL acts even on stopped threads, so its victims must be gone before anything else runs.
Result signal_processes(Call& call, const std::vector<Process*>& receivers, int signal,
                        const Thread* thread = nullptr) {
  if (signal != SIGKILL || receivers.empty()) {
    for (Process* receiver : receivers) {
      if (signal != 0) call.system.notice_signal(*receiver, thread);
    }
    return kNative;
  }
  // A victim may take its children with it, including the caller.
  const pid_t caller = call.process.id;
  std::vector<pid_t> victims;
  for (const Process* receiver : receivers) victims.push_back(receiver->id);
  for (const pid_t id : victims) {
    if (Process* victim = call.system.find_process(id)) call.system.kill(*victim);
  }
  return call.system.find_process(caller) == nullptr ? kGone : 0;
}

Result sys_kill(Call& call, pid_t target, int signal) {
  std::vector<Process*> receivers;
  for (Process& process : call.system.processes()) {
    const bool matches = target > 0 ? process.id == target
                         : target == -1
                             ? &process != &call.process
                             : process.group == (target == 0 ? call.process.group : -target);
    if (matches) receivers.push_back(&process);
  }
  return signal_processes(call, receivers, signal);
}

Result sys_rt_sigqueueinfo(Call& call, pid_t target, int signal, Pointer<siginfo_t> /*details*/) {
  return sys_kill(call, target, signal);
}

Result sys_tkill(Call& call, pid_t id, int signal) {
  Thread* thread = call.system.find_thread(id);
  return thread == nullptr ? -ESRCH : signal_processes(call, {&thread->process}, signal, thread);
}

Result sys_tgkill(Call& call, pid_t /*process*/, pid_t id, int signal) {
  return sys_tkill(call, id, signal);
}

Result sys_rt_tgsigqueueinfo(Call& call, pid_t /*process*/, pid_t id, int signal,
                             Pointer<siginfo_t> /*details*/) {
  return sys_tkill(call, id, signal);
}

Result sys_rt_sigsuspend(Call& call, Pointer<SignalSet> mask, std::size_t /*mask_size*/) {
  mask.get();  // Fails the call if the address is invalid.
  call.wait.signal_mask = mask.address();
  return kBlock;
}

Result sys_rt_sigtimedwait(Call& call, Pointer<SignalSet> awaited, Pointer<siginfo_t> /*details*/,
                           Pointer<timespec> timeout, std::size_t /*mask_size*/) {
  if (call.tracee.pending_signals() & awaited.get()) return kNative;
  return call.block(timeout_at(timeout), -EAGAIN);
}

Result sys_signalfd4(Call& call, Fd existing, Pointer<SignalSet> mask, std::size_t /*mask_size*/,
                     Flags flags) {
  const Result descriptor = call.tracee.execute();
  if (descriptor < 0) return descriptor;
  auto file = std::dynamic_pointer_cast<SignalFile>(call.file(existing));
  if (!file) {
    file = std::make_shared<SignalFile>(call.system);
    if (flags & O_NONBLOCK) file->flags |= O_NONBLOCK;
  }
  file->signals = mask.get();
  file->on_signal();
  return call.install(descriptor, file);
}

Result sys_signalfd(Call& call, Fd existing, Pointer<SignalSet> mask, std::size_t mask_size) {
  return sys_signalfd4(call, existing, mask, mask_size, Flags{0});
}

constexpr CallSpec kSignalCalls[] = {
    handled<sys_kill>(SYS_kill),
    returning<kBlock>(SYS_pause),
    handled<sys_rt_sigaction>(SYS_rt_sigaction),
    passed_through<Pointer<SignalSet>, std::size_t>(SYS_rt_sigpending),
    passed_through<int, Pointer<SignalSet>, Pointer<SignalSet>, std::size_t>(SYS_rt_sigprocmask),
    handled<sys_rt_sigqueueinfo>(SYS_rt_sigqueueinfo),
    passed_through(SYS_rt_sigreturn),
    handled<sys_rt_sigsuspend>(SYS_rt_sigsuspend),
    handled<sys_rt_sigtimedwait>(SYS_rt_sigtimedwait),
    handled<sys_rt_tgsigqueueinfo>(SYS_rt_tgsigqueueinfo),
    passed_through<Pointer<stack_t>, Pointer<stack_t>>(SYS_sigaltstack),
    handled<sys_signalfd>(SYS_signalfd),
    handled<sys_signalfd4>(SYS_signalfd4),
    handled<sys_tgkill>(SYS_tgkill),
    handled<sys_tkill>(SYS_tkill),
};

}  // namespace

std::span<const CallSpec> signal_calls() { return kSignalCalls; }

}  // namespace ordeal::sim::process
