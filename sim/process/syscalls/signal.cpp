// Handles the system calls for signals. The kernel keeps pending signals and builds the frames of
// handlers. The simulator wakes the receiver and interrupts its call; see interrupt_call().

#include <algorithm>
#include <csignal>

#include "sim/process/kernel/job_control.hpp"
#include "sim/process/kernel/signals.hpp"
#include "sim/process/kernel/special_files.hpp"
#include "sim/process/procfs/procfs_file.hpp"
#include "sim/process/syscalls/table.hpp"
#include "sim/process/system/call.hpp"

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

// Returns true if a thread that may take the signal, or else `thread`, would stop the process now.
bool stops_at_once(System& system, const Process& process, int signal, const Thread* thread) {
  return stops_by_default(process, signal) &&
         std::ranges::any_of(system.kernel.tasks.threads(), [&](const Thread& each) {
           return &each.process == &process && (thread == nullptr || &each == thread) &&
                  (each.tracee.blocked_signals() & signal_bit(signal)) == 0;
         });
}

// SIGKILL acts even on stopped threads, so its victims must be gone before anything else runs.
Result signal_processes(Call& call, const std::vector<Process*>& receivers, int signal,
                        const Thread* thread = nullptr) {
  const auto stops = [&](Process* each) {
    return stops_at_once(call.system, *each, signal, thread);
  };
  if (!receivers.empty() && std::ranges::all_of(receivers, stops)) {
    for (Process* receiver : receivers) stop_process(call.kernel, *receiver, signal);
    call.kernel.scheduler.defer([] {});  // The caller may be among them.
    return 0;
  }
  if (signal != SIGKILL || receivers.empty()) {
    for (Process* receiver : receivers) {
      if (signal == SIGCONT) continue_process(call.kernel, *receiver);
      if (signal != 0) notice_signal(call.kernel, *receiver, thread);
    }
    return kNative;
  }
  // A victim may take its children with it, including the caller.
  const pid_t caller = call.process.id;
  std::vector<pid_t> victims;
  for (const Process* receiver : receivers) victims.push_back(receiver->id);
  for (const pid_t id : victims) {
    if (Process* victim = call.kernel.tasks.find_process(id)) kill_process(call.kernel, *victim);
  }
  return call.kernel.tasks.find_process(caller) == nullptr ? kGone : 0;
}

Result sys_kill(Call& call, pid_t target, int signal) {
  std::vector<Process*> receivers;
  for (Process& process : call.kernel.tasks.processes()) {
    const bool matches = target > 0 ? process.id == target
                         : target == -1
                             ? &process != &call.process
                             : process.group == (target == 0 ? call.process.group : -target);
    if (matches) receivers.push_back(&process);
  }
  for (Process* receiver : receivers) {
    if (receiver != &call.process) receiver->signals_from_others.insert(signal);
  }
  const Result result = signal_processes(call, receivers, signal);
  if (result != kNative || !call.kernel.is_restored()) return result;
  const auto has_zombie = [&](const Process& each) { return each.ended_children.contains(target); };
  if (std::ranges::any_of(call.kernel.tasks.processes(), has_zombie)) return 0;
  if (target > 0 && call.tracee.call_number() != SYS_pidfd_send_signal) return kNative;
  // The kernel's groups and pidfds do not refer to the restored processes.
  Result error = -ESRCH;
  for (const Process* receiver : receivers) error = call.execute(SYS_kill, receiver->id, signal);
  return error;
}

Result sys_rt_sigqueueinfo(Call& call, pid_t target, int signal, Pointer<siginfo_t> /*details*/) {
  return sys_kill(call, target, signal);
}

Result sys_tkill(Call& call, pid_t id, int signal) {
  Thread* thread = call.kernel.tasks.find_thread(id);
  return thread == nullptr ? -ESRCH : signal_processes(call, {&thread->process}, signal, thread);
}

Result sys_tgkill(Call& call, pid_t /*process*/, pid_t id, int signal) {
  return sys_tkill(call, id, signal);
}

Result sys_rt_tgsigqueueinfo(Call& call, pid_t /*process*/, pid_t id, int signal,
                             Pointer<siginfo_t> /*details*/) {
  return sys_tkill(call, id, signal);
}

Result sys_pidfd_send_signal(Call& call, Fd descriptor, int signal, Pointer<siginfo_t> /*details*/,
                             Flags flags) {
  if (flags != 0) return -EINVAL;
  const auto folder = std::dynamic_pointer_cast<procfs::GeneratedFile>(call.file(descriptor));
  if (folder && folder->location.key == "/proc/PID")
    return sys_kill(call, folder->location.process, signal);
  return sys_kill(call, call.file_as<PidFile>(descriptor, EBADF)->id, signal);
}

Result sys_rt_sigsuspend(Call& call, Pointer<SignalSet> mask, std::size_t /*mask_size*/) {
  mask.get();  // Fails the call if the address is invalid.
  call.wait.signal_mask = mask.address();
  return kBlock;
}

Result sys_rt_sigtimedwait(Call& call, Pointer<SignalSet> awaited, Pointer<siginfo_t> details,
                           Pointer<timespec> timeout, std::size_t /*mask_size*/) {
  if ((call.tracee.pending_signals() & awaited.get()) == 0)
    return call.block(timeout_at(timeout), -EAGAIN);
  const Result signal = call.tracee.execute();
  if (signal == SIGCHLD && details) details.put(corrected_signal(call.process, details.get()));
  return signal;
}

Result sys_signalfd4(Call& call, Fd existing, Pointer<SignalSet> mask, std::size_t /*mask_size*/,
                     Flags flags) {
  const Result descriptor = call.tracee.execute();
  if (descriptor < 0) return descriptor;
  auto file = std::dynamic_pointer_cast<SignalFile>(call.file(existing));
  if (!file) {
    file = std::make_shared<SignalFile>(call.kernel);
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
    handled<sys_pidfd_send_signal>(SYS_pidfd_send_signal),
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
