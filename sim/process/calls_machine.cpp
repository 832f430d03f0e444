// Handles the system calls that describe the machine or manage memory. Programs see one processor
// and 4 GiB of memory.

#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/sem.h>
#include <sys/sysinfo.h>
#include <sys/times.h>

#include <csignal>

#include "sim/process/call.hpp"

namespace ordeal::sim::process {
namespace {

constexpr Duration kClockTick = std::chrono::milliseconds(10);

Result sys_getrandom(Call& call, Buffer buffer, std::size_t size, Flags /*flags*/) {
  const std::size_t count = std::min<std::size_t>(size, 1 << 25);
  buffer.write(call.system.random_bytes(count));
  return static_cast<Result>(count);
}

Result sys_getrusage(Call& call, int who, Pointer<rusage> out) {
  rusage usage{};
  if (who != RUSAGE_CHILDREN) {
    const timespec time = timespec_of(who == RUSAGE_THREAD ? call.thread.processor_time
                                                           : call.process.processor_time);
    usage.ru_utime = {time.tv_sec, time.tv_nsec / 1000};
  }
  out.put(usage);
  return 0;
}

Result sys_times(Call& call, Pointer<tms> out) {
  out.put(tms{call.process.processor_time / kClockTick, 0, 0, 0});
  return call.system.monotonic() / kClockTick;
}

Result sys_sysinfo(Call& call, Pointer<struct sysinfo> out) {
  struct sysinfo machine {};
  machine.uptime = timespec_of(call.system.monotonic()).tv_sec;
  machine.totalram = machine.freeram = std::uint64_t{4} << 30;
  machine.procs = 1;
  machine.mem_unit = 1;
  out.put(machine);
  return 0;
}

Result sys_sched_getaffinity(Call&, pid_t /*id*/, std::size_t size, Pointer<std::uint64_t> mask) {
  if (size < sizeof(std::uint64_t)) return -EINVAL;
  mask.put(1);
  return sizeof(std::uint64_t);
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
    case PR_SET_PDEATHSIG:  // For SIGKILL, see System::remove_process().
      call.process.parent_death_signal = static_cast<int>(argument);
      return static_cast<int>(argument) == SIGKILL ? call.execute(SYS_prctl, PR_SET_PDEATHSIG, 0)
                                                   : kNative;
    case PR_SET_TSC:
    case PR_SET_SECCOMP:
    case PR_SET_CHILD_SUBREAPER:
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
  if (timeout && !end) end = call.system.monotonic() + *timeout;
  return end && call.system.monotonic() >= *end ? -EAGAIN : call.retry_later();
}

Result sys_semop(Call& call, int id, Pointer<sembuf> operations, unsigned count) {
  return sys_semtimedop(call, id, operations, count, {});
}

constexpr CallSpec kMachineCalls[] = {
    handled<sys_getcpu>(SYS_getcpu),
    returning<20, int, int>(SYS_getpriority),
    handled<sys_getrandom>(SYS_getrandom),
    handled<sys_getrusage>(SYS_getrusage),
    handled<sys_prctl>(SYS_prctl),
    handled<sys_sched_getaffinity>(SYS_sched_getaffinity),
    handled<sys_semop>(SYS_semop),
    handled<sys_semtimedop>(SYS_semtimedop),
    handled<sys_sysinfo>(SYS_sysinfo),
    handled<sys_times>(SYS_times),
    // Priorities and memory barriers mean nothing while one thread runs at a time.
    returning<0, int, int>(SYS_ioprio_get),
    returning<0, int, int, int>(SYS_ioprio_set),
    returning<0, int, Flags, int>(SYS_membarrier),
    returning<0, pid_t, unsigned, Pointer<>>(SYS_sched_setaffinity),
    returning<0, pid_t, Pointer<>>(SYS_sched_setparam),
    returning<0, pid_t, int, Pointer<>>(SYS_sched_setscheduler),
    returning<0, int, int, int>(SYS_setpriority),
    // Programs probe for these optional features, and fall back to calls that are simulated.
    returning<-ENOSYS, Pointer<>, std::size_t>(SYS_clone3),
    returning<-ENOSYS, Pointer<>, Pointer<>, std::size_t, Pointer<>, Flags>(SYS_get_mempolicy),
    returning<-ENOSYS, Pointer<>, std::size_t, int, Pointer<>, std::size_t, Flags>(SYS_mbind),
    returning<-ENOSYS, Fd, Path, Pointer<>, std::size_t>(SYS_openat2),
    returning<-ENOSYS, Pointer<>, pid_t, int, Fd, Flags>(SYS_perf_event_open),
    returning<-ENOSYS, pid_t, Flags>(SYS_pidfd_open),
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
    passed_through<Pointer<>>(SYS_uname),
    passed_through<int>(SYS_sched_get_priority_max),
    passed_through<int>(SYS_sched_get_priority_min),
    passed_through<pid_t, Pointer<>>(SYS_sched_getparam),
    passed_through<pid_t>(SYS_sched_getscheduler),
};

}  // namespace

std::span<const CallSpec> machine_calls() { return kMachineCalls; }

}  // namespace ordeal::sim::process
