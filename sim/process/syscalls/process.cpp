// Handles the system calls that create, replace, end and wait for processes and threads.

#include <sched.h>
#include <sys/resource.h>
#include <sys/wait.h>

#include "sim/process/kernel/job_control.hpp"
#include "sim/process/kernel/restored_family.hpp"
#include "sim/process/path_observer.hpp"
#include "sim/process/syscalls/table.hpp"
#include "sim/process/system/call.hpp"
#include "sim/process/system/path_argument.hpp"

namespace ordeal::sim::process {
namespace {

constexpr std::uint64_t kKnownCloneFlags =
    CSIGNAL | CLONE_VM | CLONE_FS | CLONE_FILES | CLONE_SIGHAND | CLONE_VFORK | CLONE_THREAD |
    CLONE_SYSVSEM | CLONE_SETTLS | CLONE_PARENT_SETTID | CLONE_CHILD_CLEARTID | CLONE_DETACHED |
    CLONE_CHILD_SETTID | CLONE_PIDFD;

// The kernel does not enforce RLIMIT_NPROC if root runs the simulator.
bool exceeds_thread_limit(const Call& call) {
  rlimit limit{RLIM_INFINITY, RLIM_INFINITY};
  ::prlimit(call.process.host_id, RLIMIT_NPROC, nullptr, &limit);
  return call.kernel.tasks.threads().size() >= limit.rlim_cur;
}

// The kernel would block the parent of vfork(), so the simulator does that itself.
Result create_thread(Call& call, std::uint64_t flags, Address stack = 0, Address parent_id = 0,
                     Address child_id = 0, Address storage = 0) {
  require(!call.wait.has_started || (flags & CLONE_VFORK) != 0, "only vfork waits for its child");
  if (call.wait.has_started) return call.wait.result.value_or(kBlock);
  const bool shares_files = (flags & CLONE_FILES) != 0;
  if ((flags & ~kKnownCloneFlags) != 0 || shares_files != ((flags & CLONE_THREAD) != 0)) {
    return call.refuse("clone flags " + std::to_string(flags), EINVAL);
  }
  if (exceeds_thread_limit(call)) return -EAGAIN;
  const Result id = call.tracee.execute(
      SYS_clone, {flags & ~std::uint64_t{CLONE_VFORK}, stack, parent_id, child_id, storage});
  if (id < 0) return id;
  Thread& created = adopt_thread(call.kernel, call.thread, static_cast<pid_t>(id), flags);
  if (flags & CLONE_PIDFD)
    call.install(call.tracee.get<int>(parent_id), PidFile::create(call.kernel, created.id));
  if (flags & CLONE_CHILD_CLEARTID) created.clear_on_exit = child_id;
  if ((flags & CLONE_VFORK) == 0) return id;
  call.wait.has_started = true;
  call.wait.is_interruptible = false;
  return kBlock;
}

Result sys_clone(Call& call, LongFlags flags, Pointer<> stack, Pointer<pid_t> parent_id,
                 Pointer<pid_t> child_id, Pointer<> storage) {
  return create_thread(call, flags, stack.address(), parent_id.address(), child_id.address(),
                       storage.address());
}

Result sys_fork(Call& call) { return create_thread(call, SIGCHLD); }

Result sys_vfork(Call& call) { return create_thread(call, SIGCHLD | CLONE_VM | CLONE_VFORK); }

std::vector<Thread*> other_threads(const Call& call) {
  std::vector<Thread*> others;
  for (Thread& thread : call.kernel.tasks.threads()) {
    if (&thread.process == &call.process && &thread != &call.thread) others.push_back(&thread);
  }
  return others;
}

Result sys_execve(Call& call, Path path, Pointer<Address> /*arguments*/,
                  Pointer<Address> /*environment*/) {
  if (path_observer()) observe_path(call.system, call.thread, AT_FDCWD, path.text());
  const std::vector<Thread*> others = other_threads(call);
  std::vector<pid_t> host_ids;
  for (const Thread* thread : others) host_ids.push_back(thread->tracee.id());
  if (const Result error = call.tracee.execute_program(call.process.host_id, host_ids))
    return error;
  for (Thread* thread : others) remove_thread(call.kernel, *thread);
  call.thread.id = call.process.id;
  prepare_program(call.kernel, call.thread);
  if (const auto job = call.process.job;
      job->command.on_exec && job->first_process == call.process.id) {
    call.kernel.scheduler.defer([job, program = call.process.program] {
      if (!job->is_abandoned) job->command.on_exec(program);
    });
  }
  return kAnswered;
}

Result sys_execveat(Call& call, Fd /*folder*/, Path path, Pointer<Address> arguments,
                    Pointer<Address> environment, Flags /*flags*/) {
  return sys_execve(call, path, arguments, environment);
}

Result exit_process(Call& call) {
  call.tracee.registers().orig_rax = SYS_exit_group;
  call.tracee.store_registers();
  return kNative;  // The RunLoop sees the process die.
}

// The kernel reports the end of a process's first thread only after all others have ended, so that
// thread stays blocked in this call instead.
Result sys_exit(Call& call, int /*code*/) {
  System& system = call.system;
  if (std::ranges::all_of(other_threads(call), &Thread::has_exited)) return exit_process(call);
  const Address joined = call.thread.clear_on_exit;
  if (call.thread.id == call.process.id) {
    call.tracee.put(joined, 0);
    call.thread.has_exited = true;
  } else {
    call.tracee.reap();
    remove_thread(system.kernel, call.thread);
  }
  system.kernel.futexes.wake_robust();
  if (joined != 0) system.kernel.futexes.wake(nullptr, joined, 1);
  return kGone;
}

Result sys_set_tid_address(Call& call, Pointer<pid_t> id) {
  call.thread.clear_on_exit = id.address();
  return kNative;
}

// Returns the stop or continuation of a child that waitid(2) would report, or zeros.
siginfo_t take_child_change(Call& call, ChildSelection selection, int options) {
  for (Process& child : call.kernel.tasks.processes()) {
    if (child.parent != call.process.id || !child.unreported_change) continue;
    if (!selection.has(child.id, child.group)) continue;
    const siginfo_t change = *child.unreported_change;
    if ((options & (change.si_code == CLD_STOPPED ? WSTOPPED : WCONTINUED)) == 0) continue;
    if ((options & WNOWAIT) == 0) child.unreported_change.reset();
    return change;
  }
  return {};
}

// Returns the usage of a child that has ended, and adds it to the caller's unless it only peeks.
rusage collect_usage(Call& call, pid_t child, int options) {
  const ProcessTimes& times = call.kernel.tasks.ended_processes[child];
  const Duration total = times.processor_time + times.children_time;
  if ((options & WNOWAIT) == 0) call.process.children_time += total;
  return usage_of(total);
}

// A change of a child wakes all threads of its parent; see notice_signal().
Result wait_for_child(Call& call, bool is_nonblocking) {
  call.wait.is_restartable = true;
  return is_nonblocking ? 0 : kBlock;
}

void report_wait(Call& call, int id_type, pid_t child, Flags options) {
  const auto& on_wait = call.process.job->command.on_wait;
  if (on_wait && id_type == P_PID && call.thread.id == call.process.id)
    on_wait(child, (options & WNOHANG) != 0);
}

Result sys_wait4(Call& call, pid_t target, Pointer<int> status, Flags options,
                 Pointer<rusage> usage) {
  const int id_type = target > 0 ? P_PID : target == -1 ? P_ALL : P_PGID;
  const ChildSelection selection(call.process, id_type, std::abs(target));
  const auto restored = take_restored_child(call.process, selection, WEXITED);
  if (restored) status.put(restored->wait_status);
  const Result id = restored
                        ? restored->details.si_pid
                        : call.execute(SYS_wait4, target, status.address(), options | WNOHANG, 0);
  const auto masked = call.kernel.tasks.masked_exits.find(static_cast<pid_t>(id));
  if (masked != call.kernel.tasks.masked_exits.end()) status.put(W_EXITCODE(masked->second, 0));
  report_wait(call, id_type, target, options);
  if (id > 0) usage.put(collect_usage(call, static_cast<pid_t>(id), options));
  if (id != 0 && !(id == -ECHILD && has_restored_child(call.kernel, call.process, selection)))
    return id;
  const siginfo_t change = take_child_change(call, selection, options);
  if (change.si_pid == 0) return wait_for_child(call, (options & WNOHANG) != 0);
  constexpr int kContinued = 0xffff;
  status.put(change.si_code == CLD_STOPPED ? W_STOPCODE(change.si_status) : kContinued);
  usage.put(rusage{});
  return change.si_pid;
}

Result sys_waitid(Call& call, int id_type, pid_t id, Pointer<siginfo_t> out, Flags options,
                  Pointer<rusage> usage) {
  constexpr int kByPidFile = 3;  // P_PIDFD
  const auto file = id_type == kByPidFile ? call.file_as<PidFile>(id, EBADF) : nullptr;
  if (file) std::tie(id_type, id) = std::pair<int, pid_t>(P_PID, file->id);
  const ChildSelection selection(call.process, id_type, id);
  const auto restored = take_restored_child(call.process, selection, options);
  call.tracee.put(kScratchAddress, restored ? restored->details : siginfo_t{});
  const Result error =
      restored ? 0 : call.execute(SYS_waitid, id_type, id, kScratchAddress, options | WNOHANG, 0);
  if (error != 0 && !(error == -ECHILD && has_restored_child(call.kernel, call.process, selection)))
    return error;
  auto found = call.tracee.get<siginfo_t>(kScratchAddress);
  report_wait(call, id_type, id, options);
  usage.put(found.si_pid != 0 ? collect_usage(call, found.si_pid, options) : rusage{});
  if (call.kernel.tasks.masked_exits.contains(found.si_pid))
    found.si_status = call.kernel.tasks.masked_exits.at(found.si_pid);
  if (found.si_pid == 0) found = take_child_change(call, selection, options);
  out.put(found);
  if (found.si_pid != 0 || (options & WNOHANG) != 0) return 0;
  return file && (file->flags & O_NONBLOCK) != 0 ? -EAGAIN : wait_for_child(call, false);
}

Result sys_pidfd_open(Call& call, pid_t id, Flags flags) {
  if (flags & ~O_NONBLOCK) return -EINVAL;
  const Result descriptor = call.tracee.execute();
  if (descriptor < 0) return descriptor;
  const auto file = PidFile::create(call.kernel, id);
  file->flags |= flags;
  return call.install(descriptor, file);
}

// The kernel would apply a limit of processor time to the real time, which differs between runs.
Result sys_prlimit64(Call& call, pid_t id, int resource, Pointer<rlimit> limit,
                     Pointer<rlimit> old) {
  if (resource != RLIMIT_CPU || !limit || limit.get().rlim_cur == RLIM_INFINITY) return kNative;
  call.kernel.report_unsupported("RLIMIT_CPU (ignored)");
  return call.execute(SYS_prlimit64, id, resource, 0, old.address());
}

Result sys_setrlimit(Call& call, int resource, Pointer<rlimit> limit) {
  return sys_prlimit64(call, 0, resource, limit, {});
}

Result sys_setsid(Call& call) {
  const Result session = call.tracee.execute();
  if (session > 0) call.process.session = call.process.group = call.process.id;
  return session;
}

Result sys_setpgid(Call& call, pid_t id, pid_t group) {
  const Result error = call.tracee.execute();
  Process* moved = id == 0 ? &call.process : call.kernel.tasks.find_process(id);
  if (error == 0 && moved != nullptr) moved->group = group != 0 ? group : moved->id;
  return error;
}

constexpr CallSpec kProcessCalls[] = {
    handled<sys_clone>(SYS_clone),
    handled<sys_execve>(SYS_execve),
    handled<sys_execveat>(SYS_execveat),
    handled<sys_exit>(SYS_exit),
    passed_through<int>(SYS_exit_group),
    handled<sys_fork>(SYS_fork),
    handled<sys_pidfd_open>(SYS_pidfd_open),
    handled<sys_set_tid_address>(SYS_set_tid_address),
    handled<sys_setpgid>(SYS_setpgid),
    handled<sys_setsid>(SYS_setsid),
    handled<sys_vfork>(SYS_vfork),
    handled<sys_wait4>(SYS_wait4),
    handled<sys_waitid>(SYS_waitid),
    passed_through(SYS_getpid),
    passed_through(SYS_getppid),
    passed_through(SYS_gettid),
    passed_through<pid_t>(SYS_getpgid),
    passed_through(SYS_getpgrp),
    passed_through<pid_t>(SYS_getsid),
    passed_through<int, Pointer<rlimit>>(SYS_getrlimit),
    handled<sys_setrlimit>(SYS_setrlimit),
    handled<sys_prlimit64>(SYS_prlimit64),
    passed_through<pid_t, Pointer<>, Pointer<std::size_t>>(SYS_get_robust_list),
    passed_through<Pointer<>, std::size_t>(SYS_set_robust_list),
    passed_through<int, Pointer<>>(SYS_arch_prctl),
};

}  // namespace

std::span<const CallSpec> process_calls() { return kProcessCalls; }

}  // namespace ordeal::sim::process
