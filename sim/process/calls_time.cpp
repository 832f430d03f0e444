// Handles the system calls for clocks, sleeping, timers and futexes.

#include <linux/futex.h>
#include <sys/time.h>
#include <sys/timerfd.h>

#include <csignal>

#include "sim/process/call.hpp"
#include "sim/process/special_files.hpp"

namespace ordeal::sim::process {
namespace {

constexpr int kRealTimer = -1;  // The key of ITIMER_REAL in Process::timers.

// Throws CallError for an unknown clock.
bool is_wall_clock(int clock) {
  if (clock > CLOCK_TAI) throw CallError{EINVAL};
  return clock == CLOCK_REALTIME || clock == CLOCK_REALTIME_COARSE ||
         clock == CLOCK_REALTIME_ALARM || clock == CLOCK_TAI;
}

bool counts_processor_time(int clock) {
  return clock < 0 || clock == CLOCK_PROCESS_CPUTIME_ID || clock == CLOCK_THREAD_CPUTIME_ID;
}

Duration read_clock(const Call& call, int clock) {
  constexpr int kPerThread = 4;  // A bit of the negative ids from pthread_getcpuclockid(3).
  if (clock == CLOCK_THREAD_CPUTIME_ID) return call.thread.processor_time;
  if (clock < 0 && (clock & kPerThread) != 0) {
    const Thread* thread = call.system.find_thread(~(clock >> 3));
    return (thread != nullptr ? *thread : call.thread).processor_time;
  }
  if (counts_processor_time(clock)) return call.process.processor_time;
  return is_wall_clock(clock) ? call.system.wall() : call.system.monotonic();
}

timeval timeval_of(const timespec& time) { return {time.tv_sec, (time.tv_nsec + 999) / 1000}; }
timespec from_timeval(const timeval& time) { return {time.tv_sec, time.tv_usec * 1000}; }

Result sys_clock_gettime(Call& call) {
  call.tracee.put(call[1], timespec_of(read_clock(call, call.integer(0))));
  return 0;
}

Result sys_clock_getres(Call& call) {
  read_clock(call, call.integer(0));
  call.tracee.put(call[1], timespec{0, 1});
  return 0;
}

Result sys_gettimeofday(Call& call) {
  const timespec now = timespec_of(call.system.wall());
  call.tracee.put(call[0], timeval{now.tv_sec, now.tv_nsec / 1000});
  call.tracee.put(call[1], std::uint64_t{0});
  return 0;
}

Result sys_time(Call& call) {
  const std::time_t now = timespec_of(call.system.wall()).tv_sec;
  call.tracee.put(call[0], now);
  return now;
}

Result sleep_for(Call& call, Address span, Address remaining) {
  call.wait.remaining_time = remaining;
  return call.block(duration_of(call.tracee.get<timespec>(span)), 0);
}

Result sys_clock_nanosleep(Call& call) {
  const int clock = call.integer(0);
  if (counts_processor_time(clock)) return call.refuse("sleeping on a processor clock", ENOTSUP);
  const bool is_wall = is_wall_clock(clock);
  if ((call[1] & TIMER_ABSTIME) == 0) return sleep_for(call, call[2], call[3]);
  return call.block_until(duration_of(call.tracee.get<timespec>(call[2])), is_wall, 0);
}

// A thread that yields in a loop is waiting for something, so time must pass.
Result sys_sched_yield(Call& call) {
  call.wait.is_interruptible = false;
  if (!call.wait.deadline)
    call.wait.deadline = call.system.monotonic() + std::chrono::microseconds(20);
  return call.block(Duration::zero(), 0);
}

// Timers

// Sends the signal of a timer from timer_create(2). While it is pending, expiries count as
// overruns.
void signal_expiry(System& system, Process& process, int id, const sigevent& event,
                   std::uint64_t periods) {
  const bool is_for_thread = event.sigev_notify == SIGEV_THREAD_ID;
  Thread* thread = system.find_thread(is_for_thread ? event._sigev_un._tid : process.id);
  if (event.sigev_notify == SIGEV_NONE || thread == nullptr) return;
  const int signal = event.sigev_signo;
  std::uint64_t& overruns = process.timers.at(id)->overruns;
  if (thread->tracee.has_timer_signal(id)) {
    overruns += periods;
    return;
  }
  overruns = periods - 1;
  siginfo_t details{};
  details.si_signo = signal;
  details.si_code = SI_TIMER;
  details.si_timerid = id;
  details.si_overrun = static_cast<int>(overruns);
  details.si_value = event.sigev_value;
  is_for_thread
      ? ::syscall(SYS_rt_tgsigqueueinfo, process.host_id, thread->tracee.id(), signal, &details)
      : ::syscall(SYS_rt_sigqueueinfo, process.host_id, signal, &details);
  system.notice_signal(process, is_for_thread ? thread : nullptr);
}

IntervalTimer& real_timer(Call& call) {
  std::shared_ptr<IntervalTimer>& timer = call.process.timers[kRealTimer];
  if (timer) return *timer;
  timer = std::make_shared<IntervalTimer>(
      call.system, false, [&system = call.system, &process = call.process](std::uint64_t) {
        system.raise(process, SIGALRM);
      });
  return *timer;
}

Result sys_alarm(Call& call) {
  const timespec left = real_timer(call).get().it_value;
  real_timer(call).set({{}, {static_cast<unsigned>(call[0]), 0}}, false);
  const bool rounds_up = left.tv_nsec >= 500'000'000 || (left.tv_sec == 0 && left.tv_nsec > 0);
  return left.tv_sec + (rounds_up ? 1 : 0);
}

Result access_real_timer(Call& call, Address setting, Address old) {
  if (call.integer(0) != ITIMER_REAL) return call.refuse("timers of processor time", EINVAL);
  const itimerspec before = real_timer(call).get();
  if (setting != 0) {
    const auto value = call.tracee.get<itimerval>(setting);
    real_timer(call).set({from_timeval(value.it_interval), from_timeval(value.it_value)}, false);
  }
  call.tracee.put(old, itimerval{timeval_of(before.it_interval), timeval_of(before.it_value)});
  return 0;
}

Result sys_timer_create(Call& call) {
  const int id = call.process.timers.empty() ? 0 : call.process.timers.rbegin()->first + 1;
  sigevent event{};
  event.sigev_signo = SIGALRM;
  event.sigev_value.sival_int = id;
  if (call[1] != 0) event = call.tracee.get<sigevent>(call[1]);
  if (counts_processor_time(call.integer(0)))
    return call.refuse("timers of processor time", EINVAL);
  if (event.sigev_notify != SIGEV_NONE && (event.sigev_signo < 1 || event.sigev_signo > 64))
    return -EINVAL;
  call.tracee.put(call[2], id);
  call.process.timers[id] = std::make_shared<IntervalTimer>(
      call.system, is_wall_clock(call.integer(0)),
      [&system = call.system, &process = call.process, id, event](std::uint64_t periods) {
        signal_expiry(system, process, id, event, periods);
      });
  return 0;
}

IntervalTimer& created_timer(Call& call) {
  const auto found = call.process.timers.find(call.integer(0));
  if (call.integer(0) < 0 || found == call.process.timers.end()) throw CallError{EINVAL};
  return *found->second;
}

Result get_timer(Call& call, const IntervalTimer& timer) {
  call.tracee.put(call[1], timer.get());
  return 0;
}

Result set_timer(Call& call, IntervalTimer& timer) {
  const auto setting = call.tracee.get<itimerspec>(call[2]);
  call.tracee.put(call[3], timer.get());
  timer.set(setting, (call[1] & TIMER_ABSTIME) != 0);
  return 0;
}

Result sys_timer_delete(Call& call) {
  created_timer(call);
  call.process.timers.erase(call.integer(0));
  return 0;
}

Result sys_timerfd_create(Call& call) {
  if (counts_processor_time(call.integer(0))) return -EINVAL;
  return call.open(std::make_shared<TimerFile>(call.system, is_wall_clock(call.integer(0))),
                   call[1]);
}

Result sys_timerfd_settime(Call& call) {
  const auto file = call.file_as<TimerFile>(call.integer(0), EINVAL);
  if (call[1] & TFD_TIMER_CANCEL_ON_SET) {
    call.system.report_unsupported("TFD_TIMER_CANCEL_ON_SET (ignored)");
  }
  file->expirations = 0;
  return set_timer(call, file->timer);
}

// Futexes

Result futex_wait(Call& call, std::uint32_t bits, bool is_absolute) {
  Wait& wait = call.wait;
  if (wait.result) return *wait.result;
  if (wait.futex == 0) {
    if (bits == 0 || call[0] % 4 != 0) return -EINVAL;
    if (call.tracee.get<int>(call[0]) != call.integer(2)) return -EAGAIN;
    wait.futex = call[0];
    wait.is_futex_shared = (call[1] & FUTEX_PRIVATE_FLAG) == 0;
    wait.futex_bits = bits;
    wait.futex_order = call.system.next_sequence_number();
    wait.is_restartable = call[3] == 0;
  }
  if (!is_absolute && wait.deadline) return call.block(Duration::zero(), -ETIMEDOUT);
  const std::optional<Duration> timeout = call.timeout_at(call[3]);
  if (!is_absolute || !timeout) return call.block(timeout, -ETIMEDOUT);
  return call.block_until(*timeout, (call[1] & FUTEX_CLOCK_REALTIME) != 0, -ETIMEDOUT);
}

Result futex_requeue(Call& call, const Process* scope) {
  const int woken = call.system.wake_futex(scope, call[0], call.integer(2));
  int moved = 0;
  for (Thread& thread : call.system.threads()) {
    if (&thread.process != scope || thread.wait.futex != call[0] || moved == call.integer(3))
      continue;
    thread.wait.futex = call[4];
    ++moved;
  }
  return woken + moved;
}

Result sys_futex(Call& call) {
  const Process* scope = (call[1] & FUTEX_PRIVATE_FLAG) != 0 ? &call.process : nullptr;
  const int operation = call.integer(1) & FUTEX_CMD_MASK;
  const auto bits = static_cast<std::uint32_t>(call[5]);
  switch (operation) {
    case FUTEX_WAIT:
      return futex_wait(call, FUTEX_BITSET_MATCH_ANY, false);
    case FUTEX_WAIT_BITSET:
      return futex_wait(call, bits, true);
    case FUTEX_WAKE:
      return call.system.wake_futex(scope, call[0], std::max(call.integer(2), 1));
    case FUTEX_WAKE_BITSET:
      return call.system.wake_futex(scope, call[0], std::max(call.integer(2), 1), bits);
    case FUTEX_CMP_REQUEUE:
      if (call.tracee.get<std::uint32_t>(call[0]) != bits) return -EAGAIN;
      [[fallthrough]];
    case FUTEX_REQUEUE:
      return futex_requeue(call, scope);
    default:
      return call.refuse("futex operation " + std::to_string(operation), ENOSYS);
  }
}

constexpr CallSpec kTimeCalls[] = {
    {SYS_alarm, sys_alarm},
    {SYS_clock_getres, sys_clock_getres},
    {SYS_clock_gettime, sys_clock_gettime},
    {SYS_clock_nanosleep, sys_clock_nanosleep},
    {SYS_futex, sys_futex},
    {SYS_getitimer, [](Call& call) { return access_real_timer(call, 0, call[1]); }},
    {SYS_gettimeofday, sys_gettimeofday},
    {SYS_nanosleep, [](Call& call) { return sleep_for(call, call[0], call[1]); }},
    {SYS_sched_yield, sys_sched_yield},
    {SYS_setitimer, [](Call& call) { return access_real_timer(call, call[1], call[2]); }},
    {SYS_time, sys_time},
    {SYS_timer_create, sys_timer_create},
    {SYS_timer_delete, sys_timer_delete},
    {SYS_timer_getoverrun,
     [](Call& call) { return static_cast<Result>(created_timer(call).overruns); }},
    {SYS_timer_gettime, [](Call& call) { return get_timer(call, created_timer(call)); }},
    {SYS_timer_settime, [](Call& call) { return set_timer(call, created_timer(call)); }},
    {SYS_timerfd_create, sys_timerfd_create},
    {SYS_timerfd_gettime,
     [](Call& call) {
       return get_timer(call, call.file_as<TimerFile>(call.integer(0), EINVAL)->timer);
     }},
    {SYS_timerfd_settime, sys_timerfd_settime},
};

}  // namespace

std::span<const CallSpec> time_calls() { return kTimeCalls; }

}  // namespace ordeal::sim::process
