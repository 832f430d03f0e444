// Conformance cases for threads, futexes, semaphores and processes.

#include <linux/futex.h>
#include <semaphore.h>
#include <spawn.h>
#include <sys/prctl.h>
#include <sys/sem.h>

#include "tests/conformance/case.hpp"

namespace conformance {
namespace {

pthread_mutex_t mutex = PTHREAD_MUTEX_INITIALIZER;
pthread_cond_t condition = PTHREAD_COND_INITIALIZER;

long futex(int* word, int operation, int value, const timespec* timeout = nullptr) {
  return syscall(SYS_futex, word, operation, value, timeout, nullptr, 0);
}

template <class T>
T* shared_memory() {
  return static_cast<T*>(
      mmap(nullptr, sizeof(T), PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0));
}

timespec wall_time_in_ms(int span_ms) {
  const long due = now_ms(CLOCK_REALTIME) + span_ms;
  return {due / 1000, due % 1000 * 1'000'000};
}

void run_shell(const char* script) { MUST(execl("/bin/sh", "sh", "-c", script, nullptr)); }

CASE(futex_errors) {
  int word = 1;
  const timespec span{0, 2'000'000};
  SHOW(futex(&word, FUTEX_WAIT_PRIVATE, 0));
  SHOW(futex(&word, FUTEX_WAIT_PRIVATE, 1, &span));
  SHOW(futex(&word, FUTEX_WAKE_PRIVATE, 1));
  SHOW(futex(nullptr, FUTEX_WAIT, 0));
  count_signal(SIGALRM);
  start_alarms();
  SHOW(futex(&word, FUTEX_WAIT_PRIVATE, 1));
}

CASE(futex_wakes_one) {
  static int word = 0;
  const pthread_t waiter = in_thread([] { SHOW(futex(&word, FUTEX_WAIT_PRIVATE, 0)); });
  while (futex(&word, FUTEX_WAKE_PRIVATE, 1) == 0) sched_yield();
  join(waiter);
}

CASE(thread_mutex) {
  static int total = 0;
  pthread_t threads[4];
  for (pthread_t& thread : threads) {
    thread = in_thread([] {
      for (int i = 0; i < 10; ++i) {
        pthread_mutex_lock(&mutex);
        const int before = total;
        usleep(10);
        total = before + 1;
        pthread_mutex_unlock(&mutex);
      }
    });
  }
  for (const pthread_t thread : threads) join(thread);
  SHOW(total);
}

CASE(thread_condition) {
  static int turn = 0;
  pthread_t threads[4];
  for (int i = 3; i >= 0; --i) {
    threads[i] = in_thread([i] {
      pthread_mutex_lock(&mutex);
      while (turn != i) pthread_cond_wait(&condition, &mutex);
      SHOW(turn++);
      pthread_cond_broadcast(&condition);
      pthread_mutex_unlock(&mutex);
    });
  }
  for (const pthread_t thread : threads) join(thread);
}

CASE(thread_timed_waits) {
  const timespec due = wall_time_in_ms(5);
  pthread_mutex_lock(&mutex);
  SHOW(pthread_cond_timedwait(&condition, &mutex, &due));
  SHOW(pthread_timedjoin_np(in_thread([] { pause(); }), nullptr, &due));
}

CASE(thread_barrier) {
  static pthread_barrier_t barrier;
  pthread_barrier_init(&barrier, nullptr, 4);
  for (int i = 0; i < 3; ++i) in_thread([] { pthread_barrier_wait(&barrier); });
  SHOW(pthread_barrier_wait(&barrier) <= 0);
}

CASE(thread_cancel) {
  const Pair p = pipe_pair();
  const pthread_t reader = in_thread([=] { show_read(p.a); });
  sleep_ms(5);
  pthread_cancel(reader);
  void* result = nullptr;
  pthread_join(reader, &result);
  SHOW(result == PTHREAD_CANCELED);
}

CASE(thread_robust_mutex) {
  pthread_mutexattr_t robust;
  pthread_mutexattr_init(&robust);
  pthread_mutexattr_setrobust(&robust, PTHREAD_MUTEX_ROBUST);
  pthread_mutex_init(&mutex, &robust);
  const Pair p = pipe_pair();
  in_thread([=] {
    pthread_mutex_lock(&mutex);
    put(p.b, "locked");
    sleep_ms(5);
  });
  show_read(p.a);
  SHOW(pthread_mutex_lock(&mutex));
}

CASE(thread_outlives_first) {
  show_exit(in_child([] {
    const pthread_t first = pthread_self();
    in_thread([=] { SHOW(pthread_join(first, nullptr)); });
    pthread_exit(nullptr);
  }));
}

CASE(thread_exits_process) {
  show_exit(in_child([] {
    in_thread([] { _exit(7); });
    pause();
  }));
}

CASE(thread_aborts_process) {
  show_exit(in_child([] {
    in_thread([] { pause(); });
    in_thread([] { abort(); });
    pause();
  }));
}

CASE(thread_forks) {
  join(in_thread([] { show_exit(in_child([] { _exit(gettid() == getpid()); })); }));
}

CASE(thread_executes) {
  show_exit(in_child([] {
    in_thread([] { pause(); });
    in_thread([] { run_shell("echo replaced; exit 4"); });
    pause();
  }));
}

CASE(thread_fails_to_execute) {
  join(in_thread([] { SHOW(execl("missing", "missing", nullptr)); }));
}

CASE(semaphore_between_processes) {
  sem_t* semaphore = shared_memory<sem_t>();
  sem_init(semaphore, 1, 0);
  const timespec due = wall_time_in_ms(2);
  SHOW(sem_timedwait(semaphore, &due));
  in_child([=] {
    sleep_ms(5);
    sem_post(semaphore);
  });
  SHOW(sem_wait(semaphore));
}

CASE(semaphore_system_v) {
  const int set = MUST(semget(IPC_PRIVATE, 1, 0600));
  sembuf take{0, -1, 0}, attempt{0, -1, IPC_NOWAIT}, give{0, 1, 0};
  const timespec span{0, 2'000'000};
  SHOW(semop(set, &attempt, 1));
  SHOW(semtimedop(set, &take, 1, &span));
  in_child([&] {
    sleep_ms(5);
    semop(set, &give, 1);
  });
  SHOW(semop(set, &take, 1));
  SHOW(semctl(set, 0, GETVAL));
  SHOW(semctl(set, 0, IPC_RMID));
}

CASE(wait_variants) {
  SHOW(wait(nullptr));
  const Pair p = pipe_pair();
  const pid_t child = in_child([=] { _exit(read(p.a, buffer, 1)); });
  SHOW(waitpid(child, nullptr, WNOHANG));
  put(p.b, "x");
  siginfo_t details{};
  SHOW(waitid(P_PID, child, &details, WEXITED | WNOWAIT));
  SHOW(details.si_status);
  SHOW(kill(child, 0));
  show_exit(child);
  SHOW(kill(child, 0));
}

CASE(wait_with_sigchld_handler) {
  count_signal(SIGCHLD);
  show_exit(in_child([] { sleep_ms(5); }));
  SHOW(signals_seen);
}

CASE(wait_with_sigchld_ignored) {
  signal(SIGCHLD, SIG_IGN);
  in_child([] { sleep_ms(5); });
  SHOW(wait(nullptr));
}

CASE(kill_blocked_child) {
  const int signals[] = {SIGTERM, SIGKILL};
  for (const int signal : signals) {
    const pid_t child = in_child([] {
      in_thread([] { pause(); });
      pause();
    });
    sleep_ms(5);
    SHOW(kill(child, signal));
    show_exit(child);
  }
}

CASE(kill_self) {
  show_exit(in_child([] { raise(SIGKILL); }));
  show_exit(in_child([] { __builtin_trap(); }));
}

CASE(kill_group) {
  const pid_t leader = in_child([] { pause(); }), member = in_child([] { pause(); });
  setpgid(leader, leader);
  setpgid(member, leader);
  SHOW(kill(-leader, SIGTERM));
  show_exit(leader);
  show_exit(member);
}

CASE(parent_death_signal) {
  const Pair p = pipe_pair(), ready = pipe_pair();
  in_child([=] {
    in_child([=] {
      prctl(PR_SET_PDEATHSIG, SIGKILL);
      put(ready.b, "x");
      pause();
    });
    show_read(ready.a);
  });
  close(p.b);
  show_read(p.a);
}

CASE(orphan_keeps_running) {
  const Pair p = pipe_pair();
  show_exit(in_child([=] {
    setsid();
    in_child([=] {
      sleep_ms(5);
      put(p.b, "daemon");
    });
  }));
  close(p.b);
  SHOW(drain(p.a));
}

CASE(vfork_suspends_parent) {
  static volatile int step = 0;
  const pid_t child = vfork();
  if (child == 0) {
    sleep_ms(5);
    step = 1;
    _exit(2);
  }
  SHOW(step);
  show_exit(child);
}

CASE(spawn_and_system) {
  pid_t child = 0;
  char* arguments[] = {buffer, nullptr};
  SHOW(posix_spawn(&child, "missing", nullptr, nullptr, arguments, environ));
  SHOW(system("echo a | cat; exit 3"));
}

CASE(exec_closes_marked_descriptors) {
  const Pair closed = pipe_pair(O_CLOEXEC), kept = pipe_pair(), input = pipe_pair();
  const pid_t child = in_child([=] {
    dup2(kept.b, 1);
    dup2(input.a, 0);
    run_shell("read line; echo -n $line");
  });
  close(closed.b);
  show_read(closed.a);
  put(input.b, "line\n");
  show_read(kept.a);
  show_exit(child);
}

CASE(exec_new_script) {
  const int file = open("script", O_WRONLY | O_CREAT, 0700);
  put(file, "#!/bin/sh\necho script\n");
  close(file);
  show_exit(in_child([] { SHOW(execl("script", "script", nullptr)); }));
}

}  // namespace
}  // namespace conformance
