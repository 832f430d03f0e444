// Conformance cases for stopping processes, pidfds, subreapers, priorities, timers of processor
// time and the futex operations that change their word.

#include <linux/capability.h>
#include <linux/futex.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/signalfd.h>
#include <sys/timex.h>

#include "tests/conformance/case.hpp"

namespace conformance {
namespace {

void show_change(pid_t child, int options) {
  int status = 0;
  SHOW(waitpid(child, &status, options) == child);
  WIFSTOPPED(status) ? show("stopped", WSTOPSIG(status)) : show("continued", WIFCONTINUED(status));
}

CASE(stop_holds_all_threads) {
  const Pair in = pipe_pair(), out = pipe_pair();
  const pid_t child = in_child([=] {
    in_thread([=] {
      put(out.b, "ready");
      read(in.a, buffer, 1);
      put(out.b, "awake");
    });
    while (true) pause();
  });
  show_read(out.a);
  kill(child, SIGSTOP);
  show_change(child, WUNTRACED);
  SHOW(waitpid(child, nullptr, WUNTRACED | WNOHANG));
  put(in.b, "x");
  sleep_ms(20);
  SHOW(events_of(out.a));
  kill(child, SIGCONT);
  show_change(child, WCONTINUED);
  show_read(out.a);
  kill(child, SIGSTOP);
  kill(child, SIGKILL);
  show_exit(child);
}

CASE(stop_self_signals_parent) {
  const sigset_t awaited = block_signal(SIGCHLD);
  const pid_t child = in_child([] {
    raise(SIGSTOP);
    put(1, "continued\n");
  });
  siginfo_t details{};
  SHOW(sigwaitinfo(&awaited, &details));
  SHOW(details.si_code == CLD_STOPPED && details.si_pid == child);
  SHOW(waitid(P_PID, child, &details, WSTOPPED));
  SHOW(details.si_status);
  kill(child, SIGCONT);
  show_exit(child);
}

CASE(stop_is_reported_by_signalfd) {
  const sigset_t awaited = block_signal(SIGCHLD);
  const int file = MUST(signalfd(-1, &awaited, 0));
  const pid_t child = in_child([] { raise(SIGSTOP); });
  signalfd_siginfo details{};
  SHOW(read(file, &details, sizeof details));
  SHOW(details.ssi_code == CLD_STOPPED && static_cast<pid_t>(details.ssi_pid) == child);
  SHOW(details.ssi_status);
  kill(child, SIGKILL);
  show_exit(child);
}

CASE(stop_by_terminal_signal) {
  signal(SIGTSTP, SIG_DFL);
  const pid_t child = in_child([] {
    setpgid(0, 0);
    const sigset_t blocked = block_signal(SIGTSTP);
    raise(SIGTSTP);
    sigprocmask(SIG_UNBLOCK, &blocked, nullptr);
  });
  show_change(child, WUNTRACED);
  kill(child, SIGCONT);
  show_exit(child);
  show_exit(in_child([] {
    setsid();  // An orphaned group does not stop.
    raise(SIGTSTP);
  }));
}

CASE(pidfd_reports_exit) {
  const pid_t child = in_child([] { pause(); });
  const int handle = MUST(syscall(SYS_pidfd_open, child, 0));
  const int epoll = epoll_create1(0);
  watch(epoll, handle, EPOLLIN);
  show_epoll(epoll);
  SHOW(syscall(SYS_pidfd_send_signal, handle, SIGTERM, nullptr, 0));
  show_epoll(epoll, -1);
  siginfo_t details{};
  SHOW(waitid(static_cast<idtype_t>(3), handle, &details, WEXITED));
  SHOW(details.si_status);
  SHOW(syscall(SYS_pidfd_send_signal, handle, SIGTERM, nullptr, 0));
}

CASE(pidfd_from_clone) {
  int handle = -1;
  const pid_t child = MUST(syscall(SYS_clone, CLONE_PIDFD | SIGCHLD, 0, &handle, 0, 0));
  if (child == 0) _exit(7);
  await(handle, POLLIN);
  show_exit(child);
}

CASE(subreaper_inherits_orphans) {
  SHOW(prctl(PR_SET_CHILD_SUBREAPER, 1));
  const Pair p = pipe_pair();
  show_exit(in_child([=] { in_child([=] { _exit(read(p.a, buffer, 1) + 4); }); }));
  put(p.b, "x");
  show_exit(-1);
}

CASE(exec_descriptor) {
  const char* arguments[] = {"sh", "-c", "echo executed", nullptr};
  MUST(fexecve(open("/bin/sh", O_RDONLY), const_cast<char**>(arguments), environ));
}

CASE(priorities_are_kept) {
  SHOW(setpriority(PRIO_PROCESS, 0, 30));
  const sched_param level{};
  SHOW(sched_setscheduler(0, SCHED_BATCH, &level));
  SHOW(sched_setscheduler(0, SCHED_FIFO, &level));
  show_exit(in_child([] {
    SHOW(getpriority(PRIO_PROCESS, 0));
    SHOW(sched_getscheduler(0));
  }));
  SHOW(sched_getscheduler(-1));
  const cpu_set_t none{};
  SHOW(sched_setaffinity(0, sizeof none, &none));
}

CASE(capabilities_can_be_dropped) {
  __user_cap_header_struct header{_LINUX_CAPABILITY_VERSION_3, 0};
  __user_cap_data_struct none[2] = {};
  SHOW(syscall(SYS_capset, &header, none));
  timex clock{};
  SHOW(adjtimex(&clock) >= 0);
}

PROBE(limits) {
  const rlimit one{1, 1};
  setrlimit(RLIMIT_CPU, &one);
  setrlimit(RLIMIT_NPROC, &one);
  SHOW(fork());
  SHOW(setuid(1));
}

CASE(timer_of_processor_time) {
  count_signal(SIGPROF);
  const itimerval once{{}, {0, 20'000}};
  SHOW(setitimer(ITIMER_PROF, &once, nullptr));
  sleep_ms(50);
  SHOW(signals_seen);
  while (signals_seen == 0) now_ms();
  count_signal(SIGALRM);
  timer_t timer{};
  SHOW(timer_create(CLOCK_THREAD_CPUTIME_ID, nullptr, &timer));
  const itimerspec soon{{}, {0, 1'000'000}};
  SHOW(timer_settime(timer, 0, &soon, nullptr));
  while (signals_seen == 1) now_ms();
}

CASE(usage_of_children) {
  show_exit(in_child([] {
    while (now_ms(CLOCK_PROCESS_CPUTIME_ID) < 2) continue;
  }));
  rusage usage{};
  SHOW(getrusage(RUSAGE_CHILDREN, &usage));
  SHOW(timerisset(&usage.ru_utime) || timerisset(&usage.ru_stime));
  SHOW(getrusage(99, &usage));
}

CASE(futex_priority_inheritance) {
  static pthread_mutex_t lock;
  static int total = 0;
  pthread_mutexattr_t attributes;
  pthread_mutexattr_init(&attributes);
  SHOW(pthread_mutexattr_setprotocol(&attributes, PTHREAD_PRIO_INHERIT));
  SHOW(pthread_mutex_init(&lock, &attributes));
  count_signal(SIGALRM);
  start_alarms();
  const auto add = [] {
    for (int i = 0; i < 5; ++i) {
      pthread_mutex_lock(&lock);
      const int before = total;
      sleep_ms(2);
      total = before + 1;
      pthread_mutex_unlock(&lock);
    }
  };
  const pthread_t others[] = {in_thread(add), in_thread(add)};
  add();
  for (const pthread_t thread : others) join(thread);
  SHOW(total);
  pthread_mutex_lock(&lock);
  const timespec past{1, 0};
  join(in_thread([=] { SHOW(pthread_mutex_timedlock(&lock, &past)); }));
}

CASE(futex_lock_is_handed_over) {
  static volatile unsigned word = 0;
  SHOW(syscall(SYS_futex, &word, FUTEX_LOCK_PI_PRIVATE, 0, nullptr));
  const pthread_t waiter =
      in_thread([] { MUST(syscall(SYS_futex, &word, FUTEX_LOCK_PI_PRIVATE, 0, nullptr)); });
  while ((word & FUTEX_WAITERS) == 0) sleep_ms(1);
  MUST(syscall(SYS_futex, &word, FUTEX_UNLOCK_PI_PRIVATE));
  SHOW((word & FUTEX_TID_MASK) != 0);
  join(waiter);
}

CASE(futex_lock_is_handed_to_another_process) {
  auto* word = static_cast<volatile unsigned*>(
      mmap(nullptr, 4096, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0));
  SHOW(syscall(SYS_futex, word, FUTEX_LOCK_PI, 0, nullptr));
  const pid_t waiter = in_child([=] { MUST(syscall(SYS_futex, word, FUTEX_LOCK_PI, 0, nullptr)); });
  while ((*word & FUTEX_WAITERS) == 0) sleep_ms(1);
  MUST(syscall(SYS_futex, word, FUTEX_UNLOCK_PI));
  SHOW((*word & FUTEX_TID_MASK) != 0);
  show_exit(waiter);
}

CASE(futex_wake_with_operation) {
  static int first = 0, second = 0;
  const pthread_t waiter = in_thread([] { syscall(SYS_futex, &second, FUTEX_WAIT_PRIVATE, 0, 0); });
  const auto wake = [](int operation) {
    return syscall(SYS_futex, &first, FUTEX_WAKE_OP_PRIVATE, 1, 1, &second, operation);
  };
  while (wake(FUTEX_OP(FUTEX_OP_ADD, 0, FUTEX_OP_CMP_EQ, 0)) == 0) sched_yield();
  join(waiter);
  SHOW(wake(FUTEX_OP(FUTEX_OP_ADD, -3, FUTEX_OP_CMP_LT, 0)));
  SHOW(second);
}

}  // namespace
}  // namespace conformance
