// Handles the system calls that create, replace, end and wait for processes and threads.

#include <sched.h>
#include <sys/resource.h>
#include <sys/wait.h>

#include "sim/process/call.hpp"

namespace ordeal::sim::process {
namespace {

constexpr std::uint64_t kKnownCloneFlags =
    CSIGNAL | CLONE_VM | CLONE_FS | CLONE_FILES | CLONE_SIGHAND | CLONE_VFORK | CLONE_THREAD |
    CLONE_SYSVSEM | CLONE_SETTLS | CLONE_PARENT_SETTID | CLONE_CHILD_CLEARTID | CLONE_DETACHED |
    CLONE_CHILD_SETTID;

// The kernel would block the parent of vfork(), so the simulator does that itself.
Result create_thread(Call& call, std::uint64_t flags, Address stack = 0, Address parent_id = 0,
                     Address child_id = 0, Address storage = 0) {
  if (call.wait.has_started) return call.wait.result.value_or(kBlock);
  const bool shares_files = (flags & CLONE_FILES) != 0;
  if ((flags & ~kKnownCloneFlags) != 0 || shares_files != ((flags & CLONE_THREAD) != 0)) {
    return call.refuse("clone flags " + std::to_string(flags), EINVAL);
  }
  const Result id = call.tracee.execute(
      SYS_clone, {flags & ~std::uint64_t{CLONE_VFORK}, stack, parent_id, child_id, storage});
  if (id < 0) return id;
  Thread& created = call.system.adopt(call.thread, static_cast<pid_t>(id), flags);
  if (flags & CLONE_CHILD_CLEARTID) created.clear_on_exit = child_id;
  if ((flags & CLONE_VFORK) == 0) return id;
  call.wait.has_started = true;
  call.wait.is_interruptible = false;
  return kBlock;
}

std::vector<Thread*> other_threads(const Call& call) {
  std::vector<Thread*> others;
  for (Thread& thread : call.system.threads()) {
    if (&thread.process == &call.process && &thread != &call.thread) others.push_back(&thread);
  }
  return others;
}

Result sys_execve(Call& call) {
  const std::vector<Thread*> others = other_threads(call);
  std::vector<pid_t> host_ids;
  for (const Thread* thread : others) host_ids.push_back(thread->tracee.id());
  if (const Result error = call.tracee.execute_program(call.process.host_id, host_ids))
    return error;
  for (Thread* thread : others) call.system.remove_thread(*thread);
  call.thread.id = call.process.id;
  call.system.prepare_program(call.thread);
  return kAnswered;
}

Result sys_exit_group(Call& call) {
  call.tracee.registers().orig_rax = SYS_exit_group;
  call.tracee.store_registers();
  return kNative;  // The scheduler sees the process die.
}

// The kernel reports the end of a process's first thread only after all others have ended, so that
// thread stays blocked in this call instead.
Result sys_exit(Call& call) {
  System& system = call.system;
  if (std::ranges::all_of(other_threads(call), &Thread::has_exited)) return sys_exit_group(call);
  const Address joined = call.thread.clear_on_exit;
  if (call.thread.id == call.process.id) {
    call.tracee.put(joined, 0);
    call.thread.has_exited = true;
  } else {
    call.tracee.reap();
    system.remove_thread(call.thread);
  }
  system.wake_robust_futexes();
  if (joined != 0) system.wake_futex(nullptr, joined, 1);
  return kGone;
}

Result sys_set_tid_address(Call& call) {
  call.thread.clear_on_exit = call[0];
  return kNative;
}

// The end of a child wakes all threads of its parent; see System::notice_signal().
Result wait_for_child(Call& call, bool is_nonblocking) {
  call.wait.is_restartable = true;
  return is_nonblocking ? 0 : kBlock;
}

Result sys_wait4(Call& call) {
  const Result id = call.tracee.execute(SYS_wait4, {call[0], call[1], call[2] | WNOHANG, 0});
  if (id > 0) call.tracee.put(call[3], rusage{});
  return id != 0 ? id : wait_for_child(call, (call[2] & WNOHANG) != 0);
}

Result sys_waitid(Call& call) {
  const Result error =
      call.tracee.execute(SYS_waitid, {call[0], call[1], kScratchAddress, call[3] | WNOHANG, 0});
  if (error != 0) return error;
  const auto found = call.tracee.get<siginfo_t>(kScratchAddress);
  siginfo_t details{};
  details.si_signo = found.si_signo;
  details.si_code = found.si_code;
  details.si_pid = found.si_pid;
  details.si_uid = found.si_uid;
  details.si_status = found.si_status;
  call.tracee.put(call[2], details);
  call.tracee.put(call[4], rusage{});
  return found.si_pid != 0 ? 0 : wait_for_child(call, (call[3] & WNOHANG) != 0);
}

Result sys_setsid(Call& call) {
  const Result session = call.tracee.execute();
  if (session > 0) call.process.group = call.process.id;
  return session;
}

Result sys_setpgid(Call& call) {
  const Result error = call.tracee.execute();
  Process* moved = call.integer(0) == 0 ? &call.process : call.system.find_process(call.integer(0));
  if (error == 0 && moved != nullptr)
    moved->group = call.integer(1) != 0 ? call.integer(1) : moved->id;
  return error;
}

constexpr CallSpec kProcessCalls[] = {
    {SYS_clone,
     [](Call& call) { return create_thread(call, call[0], call[1], call[2], call[3], call[4]); }},
    {SYS_execve, sys_execve},
    {SYS_exit, sys_exit},
    {SYS_exit_group, nullptr},
    {SYS_fork, [](Call& call) { return create_thread(call, SIGCHLD); }},
    {SYS_set_tid_address, sys_set_tid_address},
    {SYS_setpgid, sys_setpgid},
    {SYS_setsid, sys_setsid},
    {SYS_vfork, [](Call& call) { return create_thread(call, SIGCHLD | CLONE_VM | CLONE_VFORK); }},
    {SYS_wait4, sys_wait4},
    {SYS_waitid, sys_waitid},
    {SYS_getpid, nullptr},
    {SYS_getppid, nullptr},
    {SYS_gettid, nullptr},
    {SYS_getpgid, nullptr},
    {SYS_getpgrp, nullptr},
    {SYS_getsid, nullptr},
    {SYS_getuid, nullptr},
    {SYS_geteuid, nullptr},
    {SYS_getgid, nullptr},
    {SYS_getegid, nullptr},
    {SYS_getresuid, nullptr},
    {SYS_getresgid, nullptr},
    {SYS_getgroups, nullptr},
    {SYS_setuid, nullptr},
    {SYS_setgid, nullptr},
    {SYS_setreuid, nullptr},
    {SYS_setregid, nullptr},
    {SYS_setresuid, nullptr},
    {SYS_setresgid, nullptr},
    {SYS_setgroups, nullptr},
    {SYS_capget, nullptr},
    {SYS_getrlimit, nullptr},
    {SYS_setrlimit, nullptr},
    {SYS_prlimit64, nullptr},
    {SYS_set_robust_list, nullptr},
    {SYS_arch_prctl, nullptr},
};

}  // namespace

std::span<const CallSpec> process_calls() { return kProcessCalls; }

}  // namespace ordeal::sim::process
