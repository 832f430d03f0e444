// Handles the system calls for signals. The kernel keeps pending signals and builds the frames of
// handlers. The simulator wakes the receiver and interrupts its call; see System::interrupt().

#include <csignal>

#include "sim/process/call.hpp"
#include "sim/process/special_files.hpp"

namespace ordeal::sim::process {
namespace {

Result sys_rt_sigaction(Call& call) {
  const auto signal = static_cast<std::size_t>(call.integer(0));
  const bool is_valid =
      signal < call.process.actions.size() && signal != SIGKILL && signal != SIGSTOP;
  if (call[1] != 0 && is_valid)
    call.process.actions[signal] = call.tracee.get<SignalAction>(call[1]);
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

Result sys_kill(Call& call) {
  const pid_t target = call.integer(0);
  std::vector<Process*> receivers;
  for (Process& process : call.system.processes()) {
    const bool matches = target > 0 ? process.id == target
                         : target == -1
                             ? &process != &call.process
                             : process.group == (target == 0 ? call.process.group : -target);
    if (matches) receivers.push_back(&process);
  }
  return signal_processes(call, receivers, call.integer(1));
}

Result signal_thread(Call& call, pid_t id, int signal) {
  Thread* thread = call.system.find_thread(id);
  return thread == nullptr ? -ESRCH : signal_processes(call, {&thread->process}, signal, thread);
}

Result sys_tgkill(Call& call) { return signal_thread(call, call.integer(1), call.integer(2)); }

Result sys_rt_sigsuspend(Call& call) {
  call.tracee.get<SignalSet>(call[0]);
  call.wait.signal_mask = call[0];
  return kBlock;
}

Result sys_rt_sigtimedwait(Call& call) {
  if (call.tracee.pending_signals() & call.tracee.get<SignalSet>(call[0])) return kNative;
  return call.block(call.timeout_at(call[2]), -EAGAIN);
}

Result open_signal_file(Call& call, std::uint64_t flags) {
  const Result descriptor = call.tracee.execute();
  if (descriptor < 0) return descriptor;
  auto file = std::dynamic_pointer_cast<SignalFile>(call.file(call.integer(0)));
  if (!file) {
    file = std::make_shared<SignalFile>(call.system);
    if (flags & O_NONBLOCK) file->flags |= O_NONBLOCK;
  }
  file->signals = call.tracee.get<SignalSet>(call[1]);
  file->on_signal();
  return call.install(descriptor, file);
}

constexpr CallSpec kSignalCalls[] = {
    {SYS_kill, sys_kill},
    {SYS_pause, [](Call&) { return kBlock; }},
    {SYS_rt_sigaction, sys_rt_sigaction},
    {SYS_rt_sigpending, nullptr},
    {SYS_rt_sigprocmask, nullptr},
    {SYS_rt_sigqueueinfo, sys_kill},
    {SYS_rt_sigreturn, nullptr},
    {SYS_rt_sigsuspend, sys_rt_sigsuspend},
    {SYS_rt_sigtimedwait, sys_rt_sigtimedwait},
    {SYS_rt_tgsigqueueinfo, sys_tgkill},
    {SYS_sigaltstack, nullptr},
    {SYS_signalfd, [](Call& call) { return open_signal_file(call, 0); }},
    {SYS_signalfd4, [](Call& call) { return open_signal_file(call, call[3]); }},
    {SYS_tgkill, sys_tgkill},
    {SYS_tkill, [](Call& call) { return signal_thread(call, call.integer(0), call.integer(1)); }},
};

}  // namespace

std::span<const CallSpec> signal_calls() { return kSignalCalls; }

}  // namespace ordeal::sim::process
