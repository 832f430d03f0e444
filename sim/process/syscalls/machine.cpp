// Handles the system calls that describe the machine or manage memory. See machine.hpp.

#include "sim/process/platform/machine.hpp"

#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/sem.h>
#include <sys/sysinfo.h>
#include <sys/times.h>
#include <sys/utsname.h>

#include <csignal>
#include <cstring>

#include "sim/process/kernel/job_control.hpp"
#include "sim/process/procfs/procfs.hpp"
#include "sim/process/syscalls/table.hpp"
#include "sim/process/system/call.hpp"

namespace ordeal::sim::process {
namespace {

Result sys_getrandom(Call& call, Buffer buffer, std::size_t size, Flags /*flags*/) {
  const std::size_t count = std::min<std::size_t>(size, 1 << 25);
  buffer.write(call.kernel.random.bytes(count));
  return static_cast<Result>(count);
}

Result sys_getrusage(Call& call, int who, Pointer<rusage> out) {
  if (who < RUSAGE_CHILDREN || who > RUSAGE_THREAD) return -EINVAL;
  out.put(usage_of(who == RUSAGE_CHILDREN ? call.process.children_time
                   : who == RUSAGE_THREAD ? call.thread.processor_time
                                          : call.process.processor_time));
  return 0;
}

Result sys_times(Call& call, Pointer<tms> out) {
  const Process& process = call.process;
  out.put(tms{process.processor_time / kClockTick, 0, process.children_time / kClockTick, 0});
  return call.kernel.clock.monotonic() / kClockTick;
}

Result sys_sysinfo(Call& call, Pointer<struct sysinfo> out) {
  struct sysinfo machine {};
  machine.uptime = timespec_of(call.kernel.clock.monotonic()).tv_sec;
  machine.totalram = kMemoryKib * 1024;
  machine.freeram = kFreeMemoryKib * 1024;
  machine.procs = static_cast<std::uint16_t>(call.kernel.tasks.threads().size() + 1);
  machine.mem_unit = 1;
  out.put(machine);
  return 0;
}

Result sys_uname(Call& call, Pointer<utsname> out) {
  utsname names{"Linux", {}, {}, {}, "x86_64", "(none)"};
  call.kernel.node.name().copy(names.nodename, sizeof names.nodename - 1);
  std::strcpy(names.release, kKernelRelease);
  std::strcpy(names.version, kKernelVersion);
  out.put(names);
  return out ? 0 : -EFAULT;
}

// Only the thread itself can change its name in the kernel, so one from /proc takes precedence.
Result get_thread_name(Call& call, Address out) {
  const auto written = call.thread.proc_settings.find(kThreadNameKey);
  if (written == call.thread.proc_settings.end()) return kNative;
  call.tracee.write(out, written->second + '\0');
  return 0;
}

Result sys_getcpu(Call&, Pointer<unsigned> processor, Pointer<unsigned> node, Pointer<> /*cache*/) {
  processor.put(0);
  node.put(0);
  return 0;
}

Result sys_prctl(Call& call, int option, std::uint64_t argument, std::uint64_t /*third*/,
                 std::uint64_t /*fourth*/, std::uint64_t /*fifth*/) {
  switch (option) {
    case PR_SET_DUMPABLE:  // The tracer needs the process's files in /proc.
      return 0;
    case PR_SET_PDEATHSIG:  // For SIGKILL, see remove_process().
      call.process.parent_death_signal = static_cast<int>(argument);
      return static_cast<int>(argument) == SIGKILL ? call.execute(SYS_prctl, PR_SET_PDEATHSIG, 0)
                                                   : kNative;
    case PR_GET_NAME:
      return get_thread_name(call, argument);
    case PR_SET_NAME:
      call.thread.proc_settings.erase(kThreadNameKey);
      return kNative;
    case PR_SET_CHILD_SUBREAPER:
      call.process.is_subreaper = argument != 0;
      return kNative;
    case PR_SET_KEEPCAPS:
      call.process.credentials.keeps_privileges =
          argument != 0 && call.process.credentials.is_privileged();
      return kNative;
    case PR_SET_TSC:
    case PR_SET_SECCOMP:
      return call.refuse("prctl option " + std::to_string(option), EINVAL);
    default:
      return kNative;
  }
}

// The kernel keeps System V semaphores but must not block, so a call that has to wait polls.
Result sys_semtimedop(Call& call, int id, Pointer<sembuf> operations, unsigned count,
                      Pointer<timespec> limit) {
  const std::optional<Duration> timeout = timeout_at(limit);
  if (count * sizeof(sembuf) > kPageBytes) return -E2BIG;
  bool waits = false;
  for (std::size_t i = 0; i < count; ++i) {
    sembuf operation = operations.at(i).get();
    waits |= operation.sem_op <= 0 && (operation.sem_flg & IPC_NOWAIT) == 0;
    operation.sem_flg |= IPC_NOWAIT;
    call.tracee.put(kScratchAddress + i * sizeof(sembuf), operation);
  }
  const Result result = call.execute(SYS_semop, id, kScratchAddress, count);
  if (result == -EINVAL && call.wait.deadline) return -EIDRM;
  if (result != -EAGAIN || !waits) return result;
  std::optional<Duration>& end = call.wait.retry_until;
  if (timeout && !end) end = call.kernel.clock.monotonic() + *timeout;
  return end && call.kernel.clock.monotonic() >= *end ? -EAGAIN : call.retry_later();
}

Result sys_semop(Call& call, int id, Pointer<sembuf> operations, unsigned count) {
  return sys_semtimedop(call, id, operations, count, {});
}

constexpr CallSpec kMachineCalls[] = {
    handled<sys_getcpu>(SYS_getcpu),
    handled<sys_getrandom>(SYS_getrandom),
    handled<sys_getrusage>(SYS_getrusage),
    handled<sys_prctl>(SYS_prctl),
    handled<sys_semop>(SYS_semop),
    handled<sys_semtimedop>(SYS_semtimedop),
    handled<sys_sysinfo>(SYS_sysinfo),
    handled<sys_times>(SYS_times),
    handled<sys_uname>(SYS_uname),
    // Memory barriers mean nothing while one thread runs at a time.
    returning<0, int, Flags, int>(SYS_membarrier),
    // These need privileges that programs do not have.
    returning<-EPERM, Path>(SYS_chroot),
    returning<-EPERM, clockid_t, Pointer<timespec>>(SYS_clock_settime),
    returning<-EPERM, Buffer, int>(SYS_setdomainname),
    returning<-EPERM, Buffer, int>(SYS_sethostname),
    returning<-EPERM, Pointer<timeval>, Pointer<>>(SYS_settimeofday),
    returning<-EPERM, int, Buffer, int>(SYS_syslog),
    // Programs probe for these optional features, and fall back to calls that are simulated.
    returning<-ENOSYS, Pointer<>, std::size_t>(SYS_clone3),
    returning<-ENOSYS, Pointer<>, Pointer<>, std::size_t, Pointer<>, Flags>(SYS_get_mempolicy),
    returning<-ENOSYS, Pointer<>, std::size_t, int, Pointer<>, std::size_t, Flags>(SYS_mbind),
    returning<-ENOSYS, Fd, Path, Pointer<>, std::size_t>(SYS_openat2),
    returning<-ENOSYS, Pointer<>, pid_t, int, Fd, Flags>(SYS_perf_event_open),
    returning<-ENOSYS, Flags, Flags>(SYS_pkey_alloc),
    returning<-ENOSYS, Pointer<>, unsigned, Flags, unsigned>(SYS_rseq),
    returning<-ENOSYS, int, Pointer<>, std::size_t>(SYS_set_mempolicy),
    passed_through<Pointer<>>(SYS_brk),
    passed_through<Pointer<>, std::size_t, Pointer<>>(SYS_mincore),
    passed_through<Pointer<>, std::size_t>(SYS_mlock),
    passed_through<Pointer<>, std::size_t, Flags>(SYS_mlock2),
    passed_through<Flags>(SYS_mlockall),
    passed_through<Pointer<>, std::size_t>(SYS_munlock),
    passed_through(SYS_munlockall),
    passed_through<int, int, int, std::uint64_t>(SYS_semctl),
    passed_through<key_t, int, Flags>(SYS_semget),
    passed_through<int, Pointer<>, Flags>(SYS_shmat),
    passed_through<int, int, Pointer<>>(SYS_shmctl),
    passed_through<Pointer<>>(SYS_shmdt),
    passed_through<key_t, std::size_t, Flags>(SYS_shmget),
};

}  // namespace

std::span<const CallSpec> machine_calls() { return kMachineCalls; }

}  // namespace ordeal::sim::process
