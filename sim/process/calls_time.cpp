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

Result sys_clock_gettime(Call& call, clockid_t clock, Pointer<timespec> out) {
  out.put(timespec_of(read_clock(call, clock)));
  return 0;
}

Result sys_clock_getres(Call& call, clockid_t clock, Pointer<timespec> out) {
  read_clock(call, clock);
  out.put(timespec{0, 1});
  return 0;
}

Result sys_gettimeofday(Call& call, Pointer<timeval> out, Pointer<struct timezone> zone) {
  const timespec now = timespec_of(call.system.wall());
  out.put(timeval{now.tv_sec, now.tv_nsec / 1000});
  zone.put({0, 0});
  return 0;
}

Result sys_time(Call& call, Pointer<std::time_t> out) {
  const std::time_t now = timespec_of(call.system.wall()).tv_sec;
  out.put(now);
  return now;
}

Result sys_nanosleep(Call& call, Pointer<timespec> span, Pointer<timespec> remaining) {
  call.wait.remaining_time = remaining.address();
  return call.block(duration_of(span.get()), 0);
}

Result sys_clock_nanosleep(Call& call, clockid_t clock, Flags flags, Pointer<timespec> time,
                           Pointer<timespec> remaining) {
  if (counts_processor_time(clock)) return call.refuse("sleeping on a processor clock", ENOTSUP);
  const bool is_wall = is_wall_clock(clock);
  if ((flags & TIMER_ABSTIME) == 0) return sys_nanosleep(call, time, remaining);
  return call.block_until(duration_of(time.get()), is_wall, 0);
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

Result sys_alarm(Call& call, unsigned seconds) {
  const timespec left = real_timer(call).get().it_value;
  real_timer(call).set({{}, {seconds, 0}}, false);
  const bool rounds_up = left.tv_nsec >= 500'000'000 || (left.tv_sec == 0 && left.tv_nsec > 0);
  return left.tv_sec + (rounds_up ? 1 : 0);
}

Result sys_setitimer(Call& call, int which, Pointer<itimerval> setting, Pointer<itimerval> old) {
  if (which != ITIMER_REAL) return call.refuse("timers of processor time", EINVAL);
  const itimerspec before = real_timer(call).get();
  if (setting) {
    const itimerval value = setting.get();
    real_timer(call).set({from_timeval(value.it_interval), from_timeval(value.it_value)}, false);
  }
  old.put(itimerval{timeval_of(before.it_interval), timeval_of(before.it_value)});
  return 0;
}

Result sys_getitimer(Call& call, int which, Pointer<itimerval> out) {
  return sys_setitimer(call, which, {}, out);
}

Result sys_timer_create(Call& call, clockid_t clock, Pointer<sigevent> notification,
                        Pointer<int> out) {
  const int id = call.process.timers.empty() ? 0 : call.process.timers.rbegin()->first + 1;
  sigevent event{};
  event.sigev_signo = SIGALRM;
  event.sigev_value.sival_int = id;
  if (notification) event = notification.get();
  if (counts_processor_time(clock)) return call.refuse("timers of processor time", EINVAL);
  if (event.sigev_notify != SIGEV_NONE && (event.sigev_signo < 1 || event.sigev_signo > 64))
    return -EINVAL;
  out.put(id);
  call.process.timers[id] = std::make_shared<IntervalTimer>(
      call.system, is_wall_clock(clock),
      [&system = call.system, &process = call.process, id, event](std::uint64_t periods) {
        signal_expiry(system, process, id, event, periods);
      });
  return 0;
}

IntervalTimer& created_timer(Call& call, int id) {
  const auto found = call.process.timers.find(id);
  if (id < 0 || found == call.process.timers.end()) throw CallError{EINVAL};
  return *found->second;
}

Result sys_timer_gettime(Call& call, int id, Pointer<itimerspec> out) {
  out.put(created_timer(call, id).get());
  return 0;
}

Result sys_timer_getoverrun(Call& call, int id) {
  return static_cast<Result>(created_timer(call, id).overruns);
}

Result set_timer(IntervalTimer& timer, Flags flags, Pointer<itimerspec> setting,
                 Pointer<itimerspec> old) {
  const itimerspec value = setting.get();
  old.put(timer.get());
  timer.set(value, (flags & TIMER_ABSTIME) != 0);
  return 0;
}

Result sys_timer_settime(Call& call, int id, Flags flags, Pointer<itimerspec> setting,
                         Pointer<itimerspec> old) {
  return set_timer(created_timer(call, id), flags, setting, old);
}

Result sys_timer_delete(Call& call, int id) {
  created_timer(call, id);
  call.process.timers.erase(id);
  return 0;
}

Result sys_timerfd_create(Call& call, clockid_t clock, Flags flags) {
  if (counts_processor_time(clock)) return -EINVAL;
  return call.open(std::make_shared<TimerFile>(call.system, is_wall_clock(clock)), flags);
}

Result sys_timerfd_gettime(Call& call, Fd descriptor, Pointer<itimerspec> out) {
  out.put(call.file_as<TimerFile>(descriptor, EINVAL)->timer.get());
  return 0;
}

Result sys_timerfd_settime(Call& call, Fd descriptor, Flags flags, Pointer<itimerspec> setting,
                           Pointer<itimerspec> old) {
  const auto file = call.file_as<TimerFile>(descriptor, EINVAL);
  if (flags & TFD_TIMER_CANCEL_ON_SET) {
    call.system.report_unsupported("TFD_TIMER_CANCEL_ON_SET (ignored)");
  }
  file->expirations = 0;
  return set_timer(file->timer, flags, setting, old);
}

// Futexes

Result futex_wait(Call& call, Pointer<int> word, Flags flags, int expected, Pointer<timespec> time,
                  std::uint32_t bits) {
  const bool is_absolute = (flags & FUTEX_CMD_MASK) == FUTEX_WAIT_BITSET;
  Wait& wait = call.wait;
  if (wait.result) return *wait.result;
  if (wait.futex == 0) {
    if (bits == 0 || word.address() % 4 != 0) return -EINVAL;
    if (word.get() != expected) return -EAGAIN;
    wait.futex = word.address();
    wait.is_futex_shared = (flags & FUTEX_PRIVATE_FLAG) == 0;
    wait.futex_bits = bits;
    wait.futex_order = call.system.next_sequence_number();
    wait.is_restartable = !time;
  }
  if (!is_absolute && wait.deadline) return call.block(Duration::zero(), -ETIMEDOUT);
  const std::optional<Duration> timeout = timeout_at(time);
  if (!is_absolute || !timeout) return call.block(timeout, -ETIMEDOUT);
  return call.block_until(*timeout, (flags & FUTEX_CLOCK_REALTIME) != 0, -ETIMEDOUT);
}

Result futex_requeue(Call& call, const Process* scope, Address from, Address to, int wake_limit,
                     int move_limit) {
  const int woken = call.system.wake_futex(scope, from, wake_limit);
  int moved = 0;
  for (Thread& thread : call.system.threads()) {
    if (&thread.process != scope || thread.wait.futex != from || moved == move_limit) continue;
    thread.wait.futex = to;
    ++moved;
  }
  return woken + moved;
}

// The operations that requeue pass a count in place of `timeout`, and a value in place of `bits`.
Result sys_futex(Call& call, Pointer<int> word, Flags flags, int value, Pointer<timespec> timeout,
                 Pointer<int> second_word, std::uint32_t bits) {
  const Process* scope = (flags & FUTEX_PRIVATE_FLAG) != 0 ? &call.process : nullptr;
  const int operation = flags & FUTEX_CMD_MASK;
  switch (operation) {
    case FUTEX_WAIT:
      return futex_wait(call, word, flags, value, timeout, FUTEX_BITSET_MATCH_ANY);
    case FUTEX_WAIT_BITSET:
      return futex_wait(call, word, flags, value, timeout, bits);
    case FUTEX_WAKE:
      return call.system.wake_futex(scope, word.address(), std::max(value, 1));
    case FUTEX_WAKE_BITSET:
      return call.system.wake_futex(scope, word.address(), std::max(value, 1), bits);
    case FUTEX_CMP_REQUEUE:
      if (word.as<std::uint32_t>().get() != bits) return -EAGAIN;
      [[fallthrough]];
    case FUTEX_REQUEUE:
      return futex_requeue(call, scope, word.address(), second_word.address(), value,
                           static_cast<int>(timeout.address()));
    default:
      return call.refuse("futex operation " + std::to_string(operation), ENOSYS);
  }
}

constexpr CallSpec kTimeCalls[] = {
    handled<sys_alarm>(SYS_alarm),
    handled<sys_clock_getres>(SYS_clock_getres),
    handled<sys_clock_gettime>(SYS_clock_gettime),
    handled<sys_clock_nanosleep>(SYS_clock_nanosleep),
    handled<sys_futex>(SYS_futex),
    handled<sys_getitimer>(SYS_getitimer),
    handled<sys_gettimeofday>(SYS_gettimeofday),
    handled<sys_nanosleep>(SYS_nanosleep),
    handled<sys_sched_yield>(SYS_sched_yield),
    handled<sys_setitimer>(SYS_setitimer),
    handled<sys_time>(SYS_time),
    handled<sys_timer_create>(SYS_timer_create),
    handled<sys_timer_delete>(SYS_timer_delete),
    handled<sys_timer_getoverrun>(SYS_timer_getoverrun),
    handled<sys_timer_gettime>(SYS_timer_gettime),
    handled<sys_timer_settime>(SYS_timer_settime),
    handled<sys_timerfd_create>(SYS_timerfd_create),
    handled<sys_timerfd_gettime>(SYS_timerfd_gettime),
    handled<sys_timerfd_settime>(SYS_timerfd_settime),
};

}  // namespace

std::span<const CallSpec> time_calls() { return kTimeCalls; }

}  // namespace ordeal::sim::process
