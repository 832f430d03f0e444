// Handles the system calls for clocks, sleeping, timers and futexes.

#include <linux/futex.h>
#include <sys/time.h>
#include <sys/timerfd.h>
#include <sys/timex.h>

#include <csignal>

#include "sim/process/kernel/signals.hpp"
#include "sim/process/kernel/special_files.hpp"
#include "sim/process/syscalls/build_times.hpp"
#include "sim/process/syscalls/table.hpp"
#include "sim/process/system/call.hpp"
#include "sim/process/system/futex_operations.hpp"

namespace ordeal::sim::process {
namespace {

// Throws CallError for an unknown clock.
bool is_wall_clock(int clock) {
  if (clock > CLOCK_TAI) throw CallError{EINVAL};
  return clock == CLOCK_REALTIME || clock == CLOCK_REALTIME_COARSE ||
         clock == CLOCK_REALTIME_ALARM || clock == CLOCK_TAI;
}

bool counts_processor_time(int clock) {
  return clock < 0 || clock == CLOCK_PROCESS_CPUTIME_ID || clock == CLOCK_THREAD_CPUTIME_ID;
}

// Returns an empty function for the other clocks. Throws CallError if the owner does not exist.
ProcessorClock processor_clock(const Call& call, int clock) {
  if (!counts_processor_time(clock)) return {};
  constexpr int kPerThread = 4;  // A bit of the negative ids from pthread_getcpuclockid(3).
  const bool is_of_thread =
      clock < 0 ? (clock & kPerThread) != 0 : clock == CLOCK_THREAD_CPUTIME_ID;
  pid_t id = clock < 0 ? ~(clock >> 3) : 0;
  if (id == 0) id = is_of_thread ? call.thread.id : call.process.id;
  if (call.kernel.tasks.find_thread(id) == nullptr) throw CallError{EINVAL};
  return [&system = call.system, id, is_of_thread] {
    const Thread* thread = system.kernel.tasks.find_thread(id);
    if (thread == nullptr) return Duration::zero();
    return is_of_thread ? thread->processor_time : thread->process.processor_time;
  };
}

Duration read_clock(const Call& call, int clock) {
  if (const ProcessorClock read = processor_clock(call, clock)) return read();
  return is_wall_clock(clock) ? call.kernel.clock.wall() : call.kernel.clock.monotonic();
}

timeval timeval_of(const timespec& time) { return {time.tv_sec, (time.tv_nsec + 999) / 1000}; }
timespec from_timeval(const timeval& time) { return {time.tv_sec, time.tv_usec * 1000}; }

Result sys_clock_gettime(Call& call, clockid_t clock, Pointer<timespec> out) {
  out.put(
      timespec_of(clock == CLOCK_REALTIME ? visible_wall_clock(call) : read_clock(call, clock)));
  return 0;
}

Result sys_clock_getres(Call& call, clockid_t clock, Pointer<timespec> out) {
  read_clock(call, clock);
  out.put(timespec{0, 1});
  return 0;
}

Result sys_gettimeofday(Call& call, Pointer<timeval> out, Pointer<struct timezone> zone) {
  const timespec now = timespec_of(visible_wall_clock(call));
  out.put(timeval{now.tv_sec, now.tv_nsec / 1000});
  zone.put({0, 0});
  return 0;
}

// The clock claims to be synchronized, even if a fault has moved it.
Result sys_adjtimex(Call& call, Pointer<timex> state) {
  if (state.get().modes != 0 && state.get().modes != ADJ_OFFSET_SS_READ) return -EPERM;
  timex answer{};
  answer.status = STA_PLL;
  answer.maxerror = answer.esterror = 1000;  // In microseconds, as is `tick`.
  answer.tick = 10'000;
  answer.precision = 1;
  answer.tolerance = 500 << 16;  // 500 ppm
  const timespec now = timespec_of(call.kernel.clock.wall());
  answer.time = {now.tv_sec, now.tv_nsec / 1000};
  state.put(answer);
  return TIME_OK;
}

Result sys_clock_adjtime(Call& call, clockid_t clock, Pointer<timex> state) {
  return clock == CLOCK_REALTIME ? sys_adjtimex(call, state) : -EOPNOTSUPP;
}

Result sys_time(Call& call, Pointer<std::time_t> out) {
  const std::time_t now = timespec_of(call.kernel.clock.wall()).tv_sec;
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
    call.wait.deadline = call.kernel.clock.monotonic() + std::chrono::microseconds(20);
  return call.block(Duration::zero(), 0);
}

// Timers

// Sends the signal of a timer from timer_create(2). While it is pending, expiries count as
// overruns.
void signal_expiry(System& system, Process& process, int id, const sigevent& event,
                   std::uint64_t periods) {
  const bool is_for_thread = event.sigev_notify == SIGEV_THREAD_ID;
  Thread* thread =
      system.kernel.tasks.find_thread(is_for_thread ? event._sigev_un._tid : process.id);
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
  notice_signal(system.kernel, process, is_for_thread ? thread : nullptr);
}

// Returns a timer of setitimer(2). All processor time counts as user time.
IntervalTimer& process_timer(Call& call, int which) {
  if (which < ITIMER_REAL || which > ITIMER_PROF) throw CallError{EINVAL};
  std::shared_ptr<IntervalTimer>& timer = call.process.timers[-1 - which];
  if (timer) return *timer;
  constexpr int kSignals[] = {SIGALRM, SIGVTALRM, SIGPROF};
  timer = std::make_shared<IntervalTimer>(
      call.kernel.timers, false,
      [&system = call.system, &process = call.process, signal = kSignals[which]](std::uint64_t) {
        raise_signal(system.kernel, process, signal);
      },
      processor_clock(call, which == ITIMER_REAL ? CLOCK_MONOTONIC : CLOCK_PROCESS_CPUTIME_ID));
  return *timer;
}

Result sys_alarm(Call& call, unsigned seconds) {
  IntervalTimer& timer = process_timer(call, ITIMER_REAL);
  const timespec left = timer.get().it_value;
  timer.set({{}, {seconds, 0}}, false);
  const bool rounds_up = left.tv_nsec >= 500'000'000 || (left.tv_sec == 0 && left.tv_nsec > 0);
  return left.tv_sec + (rounds_up ? 1 : 0);
}

Result sys_setitimer(Call& call, int which, Pointer<itimerval> setting, Pointer<itimerval> old) {
  IntervalTimer& timer = process_timer(call, which);
  const itimerspec before = timer.get();
  if (setting) {
    const itimerval value = setting.get();
    timer.set({from_timeval(value.it_interval), from_timeval(value.it_value)}, false);
  }
  old.put(itimerval{timeval_of(before.it_interval), timeval_of(before.it_value)});
  return 0;
}

Result sys_getitimer(Call& call, int which, Pointer<itimerval> out) {
  return sys_setitimer(call, which, {}, out);
}

Result sys_timer_create(Call& call, clockid_t clock, Pointer<sigevent> notification,
                        Pointer<int> out) {
  const int id =
      call.process.timers.empty() ? 0 : std::max(call.process.timers.rbegin()->first + 1, 0);
  sigevent event{};
  event.sigev_signo = SIGALRM;
  event.sigev_value.sival_int = id;
  if (notification) event = notification.get();
  if (event.sigev_notify != SIGEV_NONE && (event.sigev_signo < 1 || event.sigev_signo > 64))
    return -EINVAL;
  out.put(id);
  call.process.timers[id] = std::make_shared<IntervalTimer>(
      call.kernel.timers, is_wall_clock(clock),
      [&system = call.system, &process = call.process, id, event](std::uint64_t periods) {
        signal_expiry(system, process, id, event, periods);
      },
      processor_clock(call, clock));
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
  return call.open(std::make_shared<TimerFile>(call.kernel, is_wall_clock(clock)), flags);
}

Result sys_timerfd_gettime(Call& call, Fd descriptor, Pointer<itimerspec> out) {
  out.put(call.file_as<TimerFile>(descriptor, EINVAL)->timer.get());
  return 0;
}

Result sys_timerfd_settime(Call& call, Fd descriptor, Flags flags, Pointer<itimerspec> setting,
                           Pointer<itimerspec> old) {
  const auto file = call.file_as<TimerFile>(descriptor, EINVAL);
  if (flags & TFD_TIMER_CANCEL_ON_SET) {
    call.kernel.report_unsupported("TFD_TIMER_CANCEL_ON_SET (ignored)");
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
    wait.futex_order = 0;
    call.kernel.futexes.enqueue(wait, word.address(), (flags & FUTEX_PRIVATE_FLAG) == 0, bits);
    wait.is_restartable = !time;
  }
  if (!is_absolute && wait.deadline) return call.block(Duration::zero(), -ETIMEDOUT);
  const std::optional<Duration> timeout = timeout_at(time);
  if (!is_absolute || !timeout) return call.block(timeout, -ETIMEDOUT);
  return call.block_until(*timeout, (flags & FUTEX_CLOCK_REALTIME) != 0, -ETIMEDOUT);
}

Result futex_requeue(Call& call, const Process* scope, Address from, Address to, int wake_limit,
                     int move_limit) {
  const int woken = call.kernel.futexes.wake(scope, from, wake_limit);
  return woken + call.kernel.futexes.requeue(scope, from, to, move_limit);
}

Result futex_wake_both(Call& call, const Process* scope, Address first, Pointer<int> second,
                       int first_limit, int second_limit, std::uint32_t operation) {
  const bool wakes_second = apply_futex_operation(second, operation);
  const int woken = call.kernel.futexes.wake(scope, first, std::max(first_limit, 1));
  if (!wakes_second) return woken;
  return woken + call.kernel.futexes.wake(scope, second.address(), std::max(second_limit, 1));
}

// The operations on two futexes pass a count in place of `timeout`, and a value in place of `bits`.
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
      return call.kernel.futexes.wake(scope, word.address(), std::max(value, 1));
    case FUTEX_WAKE_BITSET:
      return call.kernel.futexes.wake(scope, word.address(), std::max(value, 1), bits);
    case FUTEX_CMP_REQUEUE:
      if (word.as<std::uint32_t>().get() != bits) return -EAGAIN;
      [[fallthrough]];
    case FUTEX_REQUEUE:
      return futex_requeue(call, scope, word.address(), second_word.address(), value,
                           static_cast<int>(timeout.address()));
    case FUTEX_WAKE_OP:
      return futex_wake_both(call, scope, word.address(), second_word, value,
                             static_cast<int>(timeout.address()), bits);
    case FUTEX_LOCK_PI:
    case FUTEX_LOCK_PI2:
    case FUTEX_TRYLOCK_PI:
      return futex_lock(call, word.as<std::uint32_t>(), flags, timeout);
    case FUTEX_UNLOCK_PI:
      return futex_unlock(call, scope, word.as<std::uint32_t>());
    default:
      return call.refuse("futex operation " + std::to_string(operation), ENOSYS);
  }
}

constexpr CallSpec kTimeCalls[] = {
    handled<sys_adjtimex>(SYS_adjtimex),
    handled<sys_alarm>(SYS_alarm),
    handled<sys_clock_adjtime>(SYS_clock_adjtime),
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
