#include "sim/process/platform/tracer_thread.hpp"

#include <fcntl.h>
#include <pthread.h>
#include <sys/prctl.h>
#include <sys/ptrace.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <sys/un.h>

#include <charconv>
#include <csignal>
#include <cstdint>
#include <cstring>
#include <fstream>
#include <string>

#include "sim/process/program_limits.hpp"

namespace ordeal::sim::process {
namespace {

constexpr Duration kTick = std::chrono::milliseconds(4);
constexpr int kTicksPerLimitCheck = 50;

// Shared with the signal handler, which runs on the same thread.
struct Watch {
  Duration spin_limit{};
  int all_ticks = 0;
  volatile pid_t running = 0;
  volatile int ticks = 0;  // Since begin_watch().
  volatile std::uint64_t first_processor_ns = 0;
  volatile std::int64_t allowed_ns = 0;
  volatile std::int64_t due_after_ns = 0;  // Set even if the thread could not be interrupted.
  volatile std::int64_t interrupted_after_ns = 0;
  // The bound on the processor time of this thread plus the running one, or 0.
  volatile std::uint64_t processor_limit_ns = 0;
  volatile bool is_over_time_limit = false;
  bool wants_counter_trapped = false;
  volatile bool is_counter_trapped = false;
};
thread_local Watch watch;

// Returns the processor time of a thread, or 0 if it is unknown. Async-signal-safe.
std::uint64_t processor_ns(pid_t thread) {
  char text[64] = "/proc/";
  std::strcpy(std::to_chars(text + 6, text + 32, thread).ptr, "/schedstat");
  const Descriptor file(::open(text, O_RDONLY | O_CLOEXEC));
  const ssize_t size = ::read(file.number(), text, sizeof text);
  std::uint64_t used_ns = 0;
  if (size > 0) std::from_chars(text, text + size, used_ns);
  return used_ns;
}

// An interrupt of a thread that has already stopped would be left over for its next system call.
void interrupt_running_thread(Duration computed) {
  watch.due_after_ns = computed.count();
  unsigned long message = 0;
  if (::ptrace(PTRACE_GETEVENTMSG, watch.running, 0, &message) == 0) return;
  watch.interrupted_after_ns = computed.count();
  ::ptrace(PTRACE_INTERRUPT, watch.running, 0, 0);
}

void on_watchdog_tick(int) {
  const int saved_errno = errno;
  const std::uint64_t used_ns = watch.running != 0 ? processor_ns(watch.running) : 0;
  if (watch.processor_limit_ns != 0 && ++watch.all_ticks % kTicksPerLimitCheck == 0 &&
      processor_ns(::gettid()) + used_ns > watch.processor_limit_ns) {
    watch.is_over_time_limit = true;
  }
  // An interrupt is repeated, because any other stop cancels it.
  if (watch.running != 0) {
    if (watch.ticks == 0) watch.first_processor_ns = used_ns;
    watch.ticks = watch.ticks + 1;
    const Duration computed(used_ns - watch.first_processor_ns);
    if (computed >= std::max(Duration(watch.allowed_ns), kTick / 2)) {
      interrupt_running_thread(computed);
    } else if (watch.ticks * kTick > TracerThread::kBlockedLimit) {
      interrupt_running_thread(TracerThread::kBlockedLimit);
    }
  }
  errno = saved_errno;
}

struct sigaction earlier_fault_action;

void release_counter() {
  ::prctl(PR_SET_TSC, PR_TSC_ENABLE);
  watch.is_counter_trapped = false;
}

// Also runs in a forked child, which may install a handler of its own before it runs a host.
void stop_trapping_counter() {
  release_counter();
  if (std::exchange(watch.wants_counter_trapped, false))
    ::sigaction(SIGSEGV, &earlier_fault_action, nullptr);
}

// A fault is fatal while its signal is blocked, and a debugger would stop at each one.
bool can_handle_faults() {
  sigset_t blocked;
  ::pthread_sigmask(SIG_BLOCK, nullptr, &blocked);
  if (::sigismember(&blocked, SIGSEGV) != 0) return false;
  std::ifstream status("/proc/self/status");
  for (std::string line; std::getline(status, line);) {
    if (line.starts_with("TracerPid:")) return line == "TracerPid:\t0";
  }
  return true;
}

// The instruction is repeated after this returns. If it was not `rdtsc`, it faults again.
void on_tracer_fault(int signal, siginfo_t* details, void*) {
  int mode = PR_TSC_ENABLE;
  ::prctl(PR_GET_TSC, &mode);
  release_counter();
  if (mode == PR_TSC_SIGSEGV && details->si_code == SI_KERNEL) return;
  watch.wants_counter_trapped = false;
  ::sigaction(signal, &earlier_fault_action, nullptr);
  if (details->si_code <= SI_USER) ::raise(signal);
}

}  // namespace

std::shared_ptr<TracerThread> TracerThread::acquire() {
  thread_local std::weak_ptr<TracerThread> current;
  std::shared_ptr<TracerThread> instance = current.lock();
  if (!instance) current = instance = std::make_shared<TracerThread>();
  return instance;
}

TracerThread::TracerThread() {
  claim_processor();
  const auto limit_ns = static_cast<std::uint64_t>(program_limits().processor_time.count());
  watch.processor_limit_ns = limit_ns != 0 ? processor_ns(::gettid()) + limit_ns : 0;
  watch.is_over_time_limit = false;
  rlimit files{};  // The tracer holds a descriptor for each file that a program is writing.
  ::getrlimit(RLIMIT_NOFILE, &files);
  files.rlim_cur = files.rlim_max;
  ::setrlimit(RLIMIT_NOFILE, &files);

  struct sigaction action {};
  action.sa_handler = on_watchdog_tick;
  action.sa_flags = SA_RESTART | SA_ONSTACK;
  ::sigaction(SIGRTMIN, &action, nullptr);
  start_watchdog();
}

void TracerThread::start_watchdog() {
  sigevent event{};
  event.sigev_notify = SIGEV_THREAD_ID;
  event.sigev_signo = SIGRTMIN;
  event._sigev_un._tid = ::gettid();
  checked(::timer_create(CLOCK_MONOTONIC, &event, &timer_), "create a timer");
  const itimerspec periodic{{0, kTick.count()}, {0, kTick.count()}};
  ::timer_settime(timer_, 0, &periodic, nullptr);
}

void TracerThread::set_spin_limit(Duration limit) { watch.spin_limit = limit; }

Duration TracerThread::spin_limit() { return watch.spin_limit; }

void TracerThread::trap_own_counter() {
  if (watch.wants_counter_trapped || !can_handle_faults()) return;
  watch.wants_counter_trapped = true;
  [[maybe_unused]] static const int registered =
      ::pthread_atfork(nullptr, nullptr, stop_trapping_counter);
  struct sigaction action {};
  action.sa_sigaction = on_tracer_fault;
  action.sa_flags = SA_SIGINFO | SA_ONSTACK;
  // Another handler that interrupted this one and read the clock would fault with SIGSEGV blocked.
  ::sigfillset(&action.sa_mask);
  ::sigaction(SIGSEGV, &action, &earlier_fault_action);
}

TracerThread::~TracerThread() {
  if (watch.wants_counter_trapped) stop_trapping_counter();
  ::timer_delete(timer_);
  ::sched_setaffinity(0, sizeof processors_before_, &processors_before_);
}

// The workers of a sweep must not choose the same processor. A name in the abstract socket
// namespace serves as the lock, because it disappears with its process. If all processors are
// taken, the thread stays on its current one.
void TracerThread::claim_processor() {
  ::sched_getaffinity(0, sizeof processors_before_, &processors_before_);
  claim_ = Descriptor(::socket(AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC, 0));
  const auto current = static_cast<std::size_t>(::sched_getcpu());
  std::size_t chosen = current;
  for (std::size_t i = 0; i < CPU_SETSIZE; ++i) {
    const std::size_t processor = (current + i) % CPU_SETSIZE;
    if (!CPU_ISSET(processor, &processors_before_)) continue;
    sockaddr_un name{AF_UNIX, {}};
    ("ordeal-processor-" + std::to_string(processor)).copy(name.sun_path + 1, 64);
    if (::bind(claim_.number(), reinterpret_cast<const sockaddr*>(&name), sizeof name) != 0)
      continue;
    chosen = processor;
    break;
  }
  cpu_set_t cpus{};
  CPU_SET(chosen, &cpus);
  ::sched_setaffinity(0, sizeof cpus, &cpus);
}

void TracerThread::begin_watch(pid_t id, Duration processor_time) {
  if (watch.wants_counter_trapped && !watch.is_counter_trapped) {
    watch.is_counter_trapped = true;
    ::prctl(PR_SET_TSC, PR_TSC_SIGSEGV);
  }
  watch.ticks = 0;
  watch.allowed_ns = processor_time.count();
  watch.due_after_ns = 0;
  watch.interrupted_after_ns = 0;
  watch.running = id;
}

void TracerThread::repeat_due_interrupt() {
  if (watch.running == 0 || watch.due_after_ns == 0) return;
  watch.interrupted_after_ns = watch.due_after_ns;
  ::ptrace(PTRACE_INTERRUPT, watch.running, 0, 0);
}

Duration TracerThread::end_watch() {
  watch.running = 0;
  return Duration(watch.interrupted_after_ns);
}

bool TracerThread::is_over_time_limit() { return watch.is_over_time_limit; }

}  // namespace ordeal::sim::process
