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

Result sys_getrandom(Call& call) {
  const std::size_t count = std::min<std::uint64_t>(call[1], 1 << 25);
  call.tracee.write(call[0], call.system.random_bytes(count));
  return static_cast<Result>(count);
}

Result sys_getrusage(Call& call) {
  rusage usage{};
  if (call.integer(0) != RUSAGE_CHILDREN) {
    const timespec time =
        timespec_of(call.integer(0) == RUSAGE_THREAD ? call.thread.processor_time
                                                     : call.process.processor_time);
    usage.ru_utime = {time.tv_sec, time.tv_nsec / 1000};
  }
  call.tracee.put(call[1], usage);
  return 0;
}

Result sys_times(Call& call) {
  call.tracee.put(call[0], tms{call.process.processor_time / kClockTick, 0, 0, 0});
  return call.system.monotonic() / kClockTick;
}

Result sys_sysinfo(Call& call) {
  struct sysinfo machine {};
  machine.uptime = timespec_of(call.system.monotonic()).tv_sec;
  machine.totalram = machine.freeram = std::uint64_t{4} << 30;
  machine.procs = 1;
  machine.mem_unit = 1;
  call.tracee.put(call[0], machine);
  return 0;
}

Result sys_sched_getaffinity(Call& call) {
  if (call[1] < sizeof(std::uint64_t)) return -EINVAL;
  call.tracee.put(call[2], std::uint64_t{1});
  return sizeof(std::uint64_t);
}

Result sys_getcpu(Call& call) {
  call.tracee.put(call[0], 0);
  call.tracee.put(call[1], 0);
  return 0;
}

Result sys_prctl(Call& call) {
  switch (call.integer(0)) {
    case PR_SET_DUMPABLE:  // The tracer needs the process's files in /proc.
      return 0;
    case PR_SET_PDEATHSIG:  // For SIGKILL, see System::remove_process().
      call.process.parent_death_signal = call.integer(1);
      return call.integer(1) == SIGKILL ? call.tracee.execute(SYS_prctl, {PR_SET_PDEATHSIG, 0})
                                        : kNative;
    case PR_SET_TSC:
    case PR_SET_SECCOMP:
    case PR_SET_CHILD_SUBREAPER:
      return call.refuse("prctl option " + std::to_string(call.integer(0)), EINVAL);
    default:
      return kNative;
  }
}

// The kernel keeps System V semaphores but must not block, so a call that has to wait polls.
Result operate_semaphores(Call& call, std::optional<Duration> timeout) {
  const auto count = static_cast<unsigned>(call[2]);
  if (count * sizeof(sembuf) > kPageBytes) return -E2BIG;
  bool waits = false;
  for (Address at = 0; at < count * sizeof(sembuf); at += sizeof(sembuf)) {
    auto operation = call.tracee.get<sembuf>(call[1] + at);
    waits |= operation.sem_op <= 0 && (operation.sem_flg & IPC_NOWAIT) == 0;
    operation.sem_flg |= IPC_NOWAIT;
    call.tracee.put(kScratchAddress + at, operation);
  }
  const Result result = call.tracee.execute(SYS_semop, {call[0], kScratchAddress, count});
  if (result == -EINVAL && call.wait.deadline) return -EIDRM;
  if (result != -EAGAIN || !waits) return result;
  std::optional<Duration>& end = call.wait.retry_until;
  if (timeout && !end) end = call.system.monotonic() + *timeout;
  return end && call.system.monotonic() >= *end ? -EAGAIN : call.retry_later();
}

// Priorities and memory barriers mean nothing while one thread runs at a time.
Result succeed(Call&) { return 0; }
// Programs probe for these optional features, and fall back to calls that are simulated.
Result lack_feature(Call&) { return -ENOSYS; }

constexpr CallSpec kMachineCalls[] = {
    {SYS_getcpu, sys_getcpu},
    {SYS_getpriority, [](Call&) { return Result{20}; }},
    {SYS_getrandom, sys_getrandom},
    {SYS_getrusage, sys_getrusage},
    {SYS_prctl, sys_prctl},
    {SYS_sched_getaffinity, sys_sched_getaffinity},
    {SYS_semop, [](Call& call) { return operate_semaphores(call, std::nullopt); }},
    {SYS_semtimedop, [](Call& call) { return operate_semaphores(call, call.timeout_at(call[3])); }},
    {SYS_sysinfo, sys_sysinfo},
    {SYS_times, sys_times},
    {SYS_ioprio_get, succeed},
    {SYS_ioprio_set, succeed},
    {SYS_membarrier, succeed},
    {SYS_sched_setaffinity, succeed},
    {SYS_sched_setparam, succeed},
    {SYS_sched_setscheduler, succeed},
    {SYS_setpriority, succeed},
    {SYS_clone3, lack_feature},
    {SYS_copy_file_range, lack_feature},
    {SYS_get_mempolicy, lack_feature},
    {SYS_io_uring_setup, lack_feature},
    {SYS_mbind, lack_feature},
    {SYS_openat2, lack_feature},
    {SYS_perf_event_open, lack_feature},
    {SYS_pidfd_open, lack_feature},
    {SYS_pkey_alloc, lack_feature},
    {SYS_rseq, lack_feature},
    {SYS_set_mempolicy, lack_feature},
    {SYS_splice, lack_feature},
    {SYS_statx, lack_feature},
    {SYS_brk, nullptr},
    {SYS_mincore, nullptr},
    {SYS_mlock, nullptr},
    {SYS_mlock2, nullptr},
    {SYS_mlockall, nullptr},
    {SYS_munlock, nullptr},
    {SYS_munlockall, nullptr},
    {SYS_semctl, nullptr},
    {SYS_semget, nullptr},
    {SYS_shmat, nullptr},
    {SYS_shmctl, nullptr},
    {SYS_shmdt, nullptr},
    {SYS_shmget, nullptr},
    {SYS_uname, nullptr},
    {SYS_sched_get_priority_max, nullptr},
    {SYS_sched_get_priority_min, nullptr},
    {SYS_sched_getparam, nullptr},
    {SYS_sched_getscheduler, nullptr},
};

}  // namespace

std::span<const CallSpec> machine_calls() { return kMachineCalls; }

}  // namespace ordeal::sim::process
