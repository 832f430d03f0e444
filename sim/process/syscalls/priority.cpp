// Handles the system calls for priorities, scheduling policies and processor affinity. A program
// reads back what it has set, within the rights of an unprivileged user, but the scheduler ignores
// it: any order of threads is possible on a machine with several processors. Source: sched(7).

#include <sched.h>
#include <sys/resource.h>

#include <algorithm>

#include "sim/process/syscalls/table.hpp"
#include "sim/process/system/call.hpp"

namespace ordeal::sim::process {
namespace {

// The first version of `struct sched_attr`; see sched_setattr(2).
struct SchedulingAttributes {
  std::uint32_t size;
  int policy;
  std::uint64_t flags;
  int nice;
  int priority;
  std::uint64_t deadline_parameters[3];
};

// Throws CallError if there is no such thread.
Thread& scheduled_thread(const Call& call, pid_t id) {
  Thread* thread = id == 0 ? &call.thread : call.kernel.tasks.find_thread(id);
  if (thread == nullptr) throw CallError{id < 0 ? EINVAL : ESRCH};
  return *thread;
}

// Returns the threads that the arguments of setpriority(2) select, or throws CallError if none.
std::vector<Priority*> selected_priorities(const Call& call, int which, pid_t who) {
  if (which < PRIO_PROCESS || which > PRIO_USER) throw CallError{EINVAL};
  const auto id_of = [which](const Thread& thread) {
    const auto user = static_cast<pid_t>(thread.process.credentials.users[0]);
    return which == PRIO_PROCESS ? thread.id : which == PRIO_PGRP ? thread.process.group : user;
  };
  std::vector<Priority*> selected;
  for (Thread& thread : call.kernel.tasks.threads()) {
    if (id_of(thread) == (who == 0 ? id_of(call.thread) : who))
      selected.push_back(&thread.priority);
  }
  if (selected.empty()) throw CallError{ESRCH};
  return selected;
}

Result sys_getpriority(Call& call, int which, pid_t who) {
  return 20 - std::ranges::min(selected_priorities(call, which, who), {}, &Priority::nice)->nice;
}

Result set_nice(Priority& priority, int nice) {
  if (nice < priority.nice) return -EACCES;
  priority.nice = std::min(nice, 19);
  return 0;
}

Result sys_setpriority(Call& call, int which, pid_t who, int nice) {
  Result error = 0;
  for (Priority* priority : selected_priorities(call, which, who))
    error = std::min(error, set_nice(*priority, nice));
  return error;
}

// IOPRIO_WHO_PROCESS is 1, whereas PRIO_PROCESS is 0.
Result sys_ioprio_get(Call& call, int which, pid_t who) {
  return selected_priorities(call, which - 1, who).front()->of_io;
}

Result sys_ioprio_set(Call& call, int which, pid_t who, int value) {
  constexpr int kClassShift = 13, kRealTime = 1, kIdle = 3;
  if (value >> kClassShift == kRealTime) return -EPERM;
  if (value < 0 || value >> kClassShift > kIdle) return -EINVAL;
  for (Priority* priority : selected_priorities(call, which - 1, who)) priority->of_io = value;
  return 0;
}

Result set_policy(Thread& thread, int policy, int level) {
  policy &= ~SCHED_RESET_ON_FORK;
  if (policy == SCHED_FIFO || policy == SCHED_RR)
    return level >= 1 && level <= 99 ? -EPERM : -EINVAL;
  if (level != 0 || (policy != SCHED_OTHER && policy != SCHED_BATCH && policy != SCHED_IDLE))
    return -EINVAL;
  thread.priority.policy = policy;
  return 0;
}

Result sys_sched_setscheduler(Call& call, pid_t id, int policy, Pointer<int> level) {
  return level ? set_policy(scheduled_thread(call, id), policy, level.get()) : -EINVAL;
}

Result sys_sched_getscheduler(Call& call, pid_t id) {
  return scheduled_thread(call, id).priority.policy;
}

Result sys_sched_setparam(Call& call, pid_t id, Pointer<int> level) {
  return sys_sched_setscheduler(call, id, scheduled_thread(call, id).priority.policy, level);
}

Result sys_sched_getparam(Call& call, pid_t id, Pointer<int> level) {
  scheduled_thread(call, id);
  level.put(0);
  return level ? 0 : -EINVAL;
}

Result sys_sched_setattr(Call& call, pid_t id, Pointer<SchedulingAttributes> in, Flags /*flags*/) {
  Thread& thread = scheduled_thread(call, id);
  const SchedulingAttributes wanted = in.get();
  if (wanted.nice < thread.priority.nice) return -EPERM;
  if (const Result error = set_policy(thread, wanted.policy, wanted.priority)) return error;
  return set_nice(thread.priority, wanted.nice);
}

Result sys_sched_getattr(Call& call, pid_t id, Pointer<SchedulingAttributes> out, unsigned size,
                         Flags /*flags*/) {
  if (size < sizeof(SchedulingAttributes)) return -EINVAL;
  const Priority& priority = scheduled_thread(call, id).priority;
  out.put({sizeof(SchedulingAttributes), priority.policy, 0, priority.nice, 0, {}});
  return 0;
}

Result sys_sched_rr_get_interval(Call& call, pid_t id, Pointer<timespec> out) {
  scheduled_thread(call, id);
  out.put(timespec_of(std::chrono::milliseconds(4)));
  return 0;
}

Result sys_sched_getaffinity(Call& call, pid_t id, std::size_t size, Pointer<std::uint64_t> mask) {
  if (size < sizeof(std::uint64_t)) return -EINVAL;
  if (id != 0 && id != 1 && call.kernel.tasks.find_thread(id) == nullptr) return -ESRCH;
  mask.put(1);
  return sizeof(std::uint64_t);
}

Result sys_sched_setaffinity(Call& call, pid_t id, unsigned size, Pointer<std::uint8_t> mask) {
  if (id != 0 && call.kernel.tasks.find_thread(id) == nullptr) return -ESRCH;
  return size > 0 && (mask.get() & 1) != 0 ? 0 : -EINVAL;
}

constexpr CallSpec kPriorityCalls[] = {
    handled<sys_getpriority>(SYS_getpriority),
    handled<sys_ioprio_get>(SYS_ioprio_get),
    handled<sys_ioprio_set>(SYS_ioprio_set),
    passed_through<int>(SYS_sched_get_priority_max),
    passed_through<int>(SYS_sched_get_priority_min),
    handled<sys_sched_getaffinity>(SYS_sched_getaffinity),
    handled<sys_sched_getattr>(SYS_sched_getattr),
    handled<sys_sched_getparam>(SYS_sched_getparam),
    handled<sys_sched_getscheduler>(SYS_sched_getscheduler),
    handled<sys_sched_rr_get_interval>(SYS_sched_rr_get_interval),
    handled<sys_sched_setaffinity>(SYS_sched_setaffinity),
    handled<sys_sched_setattr>(SYS_sched_setattr),
    handled<sys_sched_setparam>(SYS_sched_setparam),
    handled<sys_sched_setscheduler>(SYS_sched_setscheduler),
    handled<sys_setpriority>(SYS_setpriority),
};

}  // namespace

std::span<const CallSpec> priority_calls() { return kPriorityCalls; }

}  // namespace ordeal::sim::process
