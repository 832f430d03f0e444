// Conformance cases for signals, timers and clocks.

#include <sys/file.h>
#include <sys/signalfd.h>
#include <sys/timerfd.h>

#include "tests/conformance/case.hpp"

namespace conformance {
namespace {

Pair wake_up;  // A pipe to which signal handlers write.
volatile long handler_value = 0;

constexpr itimerspec kSoon{{0, 0}, {0, 5'000'000}};

bool is_blocked(int signal) {
  sigset_t mask;
  pthread_sigmask(SIG_BLOCK, nullptr, &mask);
  return sigismember(&mask, signal) == 1;
}

CASE(signal_interrupts_calls) {
  count_signal(SIGALRM);
  start_alarms();
  show_read(pipe_pair().a);
  SHOW(accept(tcp_listener(), nullptr, nullptr));
  SHOW(pause());
}

CASE(signal_restarts_read) {
  wake_up = pipe_pair();
  handle(
      SIGALRM, [](int) { put(wake_up.b, "x"); }, SA_RESTART);
  start_alarms();
  show_read(wake_up.a, 1);
}

CASE(signal_restarts_lock) {
  static int holder = open("file", O_RDWR | O_CREAT, 0600);
  flock(holder, LOCK_EX);
  handle(
      SIGALRM, [](int) { flock(holder, LOCK_UN); }, SA_RESTART);
  start_alarms();
  SHOW(flock(open("file", O_RDWR), LOCK_EX));
}

CASE(signal_never_restarts_waits) {
  const Pair p = unix_pair();
  count_signal(SIGALRM, SA_RESTART);
  start_alarms();
  SHOW(poll(nullptr, 0, -1));
  show_epoll(epoll_create1(0), -1);
  set_timeout(p.a, SO_RCVTIMEO, 100'000);
  show_read(p.a);
}

CASE(signal_ends_sleep_early) {
  count_signal(SIGALRM, SA_RESTART);
  start_alarms();
  timespec span{100, 0};
  SHOW(nanosleep(&span, &span));
  SHOW(span.tv_sec > 10 && span.tv_sec <= 100);
}

CASE(signal_gives_short_write) {
  const Pair p = pipe_pair();
  count_signal(SIGALRM, SA_RESTART);
  start_alarms();
  SHOW(write(p.b, buffer, sizeof buffer) == fcntl(p.b, F_GETPIPE_SZ));
}

CASE(signal_ignored_does_not_interrupt) {
  signal(SIGALRM, SIG_IGN);
  start_alarms();
  in_child([] {});
  SHOW(poll(nullptr, 0, 30));
}

CASE(signal_mask_defers) {
  count_signal(SIGUSR1);
  const sigset_t set = block_signal(SIGUSR1);
  raise(SIGUSR1);
  raise(SIGUSR1);
  SHOW(poll(nullptr, 0, 2));
  sigset_t pending;
  sigpending(&pending);
  SHOW(sigismember(&pending, SIGUSR1));
  SHOW(signals_seen);
  sigprocmask(SIG_UNBLOCK, &set, nullptr);
  SHOW(signals_seen);
}

CASE(signal_suspend) {
  count_signal(SIGUSR1);
  block_signal(SIGUSR1);
  in_child([] {
    sleep_ms(5);
    kill(getppid(), SIGUSR1);
  });
  const sigset_t none = set_of(0);
  SHOW(sigsuspend(&none));
  SHOW(signals_seen);
  SHOW(is_blocked(SIGUSR1));
}

CASE(signal_temporary_masks) {
  count_signal(SIGUSR1);
  block_signal(SIGUSR1);
  const sigset_t none = set_of(0);
  epoll_event event;
  raise(SIGUSR1);
  SHOW(ppoll(nullptr, 0, nullptr, &none));
  raise(SIGUSR1);
  SHOW(pselect(0, nullptr, nullptr, nullptr, nullptr, &none));
  raise(SIGUSR1);
  SHOW(epoll_pwait(epoll_create1(0), &event, 1, -1, &none));
  SHOW(signals_seen);
  SHOW(is_blocked(SIGUSR1));
}

CASE(signal_temporary_mask_blocks) {
  count_signal(SIGALRM);
  const sigset_t set = set_of(SIGALRM);
  const timespec span{0, 20'000'000};
  start_alarms();
  SHOW(ppoll(nullptr, 0, &span, &set));
  SHOW(signals_seen > 0);
}

CASE(signal_timed_wait) {
  const sigset_t set = block_signal(SIGUSR1);
  SHOW(sigtimedwait(&set, nullptr, &kSoon.it_value));
  const pid_t child = in_child([] {
    sleep_ms(5);
    kill(getppid(), SIGUSR1);
  });
  siginfo_t details{};
  SHOW(sigwaitinfo(&set, &details));
  SHOW(details.si_pid == child);
}

CASE(signal_real_time_queue) {
  const sigset_t set = block_signal(SIGRTMIN);
  for (int i = 1; i <= 2; ++i) sigqueue(getpid(), SIGRTMIN, {i});
  for (int i = 1; i <= 2; ++i) {
    siginfo_t details{};
    sigwaitinfo(&set, &details);
    SHOW(details.si_int);
  }
}

CASE(signal_reset_handler) {
  show_exit(in_child([] {
    count_signal(SIGUSR1, SA_RESETHAND);
    raise(SIGUSR1);
    SHOW(signals_seen);
    raise(SIGUSR1);
  }));
}

CASE(signal_to_thread) {
  handle(SIGUSR1, [](int) { handler_value = gettid(); });
  block_signal(SIGUSR1);
  const pthread_t thread = in_thread([] {
    const sigset_t none = set_of(0);
    sigsuspend(&none);
    SHOW(handler_value == gettid());
  });
  pthread_kill(thread, SIGUSR1);
  join(thread);
}

CASE(signal_prefers_first_thread) {
  wake_up = pipe_pair();
  handle(
      SIGUSR1,
      [](int) {
        handler_value = gettid();
        put(wake_up.b, "x");
      },
      SA_RESTART);
  const Pair started = pipe_pair();
  for (int i = 0; i < 8; ++i) {
    in_thread([=] {
      put(started.b, "x");
      pause();
    });
    show_read(started.a);
  }
  sleep_ms(20);
  in_child([] {
    sleep_ms(5);
    kill(getppid(), SIGUSR1);
    sleep_ms(50);
  });
  show_read(wake_up.a);
  SHOW(handler_value == getpid());
}

CASE(signal_fault_handler) {
  static void* page = mmap(nullptr, 4096, PROT_NONE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
  const stack_t stack{buffer, 0, sizeof buffer};
  sigaltstack(&stack, nullptr);
  handle(
      SIGSEGV, [](int) { mprotect(page, 4096, PROT_READ); }, SA_ONSTACK);
  SHOW(*static_cast<volatile char*>(page));
}

CASE(signalfd_reads) {
  const sigset_t set = block_signal(SIGUSR1);
  const int s = signalfd(-1, &set, SFD_NONBLOCK);
  signalfd_siginfo details{};
  SHOW(read(s, &details, sizeof details));
  raise(SIGUSR1);
  SHOW(events_of(s));
  SHOW(read(s, &details, sizeof details));
  SHOW(details.ssi_signo);
  SHOW(events_of(s));
}

CASE(signalfd_in_epoll) {
  const sigset_t set = block_signal(SIGCHLD);
  const int s = signalfd(-1, &set, 0), e = epoll_create1(0);
  watch(e, s, EPOLLIN);
  in_child([] {
    sleep_ms(5);
    _exit(3);
  });
  show_epoll(e, -1);
  signalfd_siginfo details{};
  SHOW(read(s, &details, sizeof details));
  SHOW(details.ssi_status);
  show_epoll(e);
}

CASE(timer_alarm) {
  SHOW(alarm(1000));
  SHOW(alarm(0) > 900);
  show_exit(in_child([] {
    start_alarms();
    pause();
  }));
}

CASE(timer_signal_has_value) {
  const sigset_t set = block_signal(SIGUSR1);
  sigevent event{};
  event.sigev_signo = SIGUSR1;
  event.sigev_value.sival_int = 42;
  timer_t timer{};
  SHOW(timer_create(CLOCK_MONOTONIC, &event, &timer));
  timer_settime(timer, 0, &kSoon, nullptr);
  siginfo_t details{};
  SHOW(sigwaitinfo(&set, &details));
  SHOW(details.si_code);
  SHOW(details.si_int);
  SHOW(timer_getoverrun(timer));
  SHOW(timer_delete(timer));
}

CASE(timer_starts_thread) {
  wake_up = pipe_pair();
  sigevent event{};
  event.sigev_notify = SIGEV_THREAD;
  event.sigev_notify_function = [](sigval) { put(wake_up.b, "fired"); };
  timer_t timer{};
  MUST(timer_create(CLOCK_REALTIME, &event, &timer));
  timer_settime(timer, 0, &kSoon, nullptr);
  show_read(wake_up.a);
}

CASE(timerfd_once) {
  const int t = timerfd_create(CLOCK_MONOTONIC, 0);
  const long begin = now_ms();
  timerfd_settime(t, 0, &kSoon, nullptr);
  std::uint64_t count = 0;
  SHOW(read(t, &count, 8));
  SHOW(count);
  SHOW(now_ms() - begin >= 5);
  itimerspec left{};
  timerfd_gettime(t, &left);
  SHOW(left.it_value.tv_nsec);
  SHOW(events_of(t));
}

CASE(timerfd_periodic) {
  const int t = timerfd_create(CLOCK_MONOTONIC, TFD_NONBLOCK);
  const itimerspec period{{0, 2'000'000}, {0, 2'000'000}}, off{};
  timerfd_settime(t, 0, &period, nullptr);
  sleep_ms(21);
  await(t, POLLIN);
  std::uint64_t count = 0;
  SHOW(read(t, &count, 8));
  SHOW(count >= 10);
  timerfd_settime(t, 0, &off, nullptr);
  show_read(t);
}

CASE(timerfd_in_the_past) {
  const int t = timerfd_create(CLOCK_REALTIME, 0), e = epoll_create1(0);
  watch(e, t, EPOLLIN | EPOLLET);
  timerfd_settime(t, TFD_TIMER_ABSTIME, &kSoon, nullptr);
  show_epoll(e, -1);
  show_epoll(e);
  SHOW(timerfd_create(99, 0));
}

CASE(clocks_agree) {
  timeval day{};
  gettimeofday(&day, nullptr);
  timespec direct{};
  syscall(SYS_clock_gettime, CLOCK_REALTIME, &direct);
  SHOW(labs(day.tv_sec - time(nullptr)) < 30);
  SHOW(labs(direct.tv_sec - now_ms(CLOCK_REALTIME_COARSE) / 1000) < 30);
  SHOW(clock_gettime(99, &direct));
}

CASE(clock_ends_busy_loop) {
  const long begin = now_ms(), used = now_ms(CLOCK_PROCESS_CPUTIME_ID);
  while (now_ms() < begin + 3) continue;
  while (now_ms(CLOCK_THREAD_CPUTIME_ID) < used + 2) continue;
  SHOW(now_ms(CLOCK_PROCESS_CPUTIME_ID) > used);
}

CASE(clock_absolute_sleep) {
  const long due = now_ms() + 10;
  const timespec until{due / 1000, due % 1000 * 1'000'000}, invalid{0, 2'000'000'000};
  SHOW(clock_nanosleep(CLOCK_MONOTONIC, TIMER_ABSTIME, &until, nullptr));
  SHOW(now_ms() >= due);
  SHOW(nanosleep(&invalid, nullptr));
  SHOW(clock_nanosleep(99, 0, &kSoon.it_value, nullptr));
}

CASE(rdtsc_advances) {
  unsigned processor = 0;
  const std::uint64_t begin = __builtin_ia32_rdtsc();
  sleep_ms(5);
  SHOW(__builtin_ia32_rdtscp(&processor) > begin);
}

CASE(rdtsc_with_sigsegv_blocked) {
  count_signal(SIGSEGV);
  const sigset_t set = block_signal(SIGSEGV);
  SHOW(__builtin_ia32_rdtsc() > 0);
  SHOW(is_blocked(SIGSEGV));
  sigprocmask(SIG_UNBLOCK, &set, nullptr);
  SHOW(__builtin_ia32_rdtsc() > 0);
  SHOW(is_blocked(SIGSEGV));
  raise(SIGSEGV);
  SHOW(signals_seen);
}

}  // namespace
}  // namespace conformance
