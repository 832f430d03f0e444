#include "sim/process/tracer_thread.hpp"

#include <fcntl.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <sys/un.h>

#include <charconv>
#include <csignal>
#include <cstdint>
#include <cstring>

#include "sim/process/program_limits.hpp"

namespace ordeal::sim::process {
namespace {

constexpr int kTicksPerSpinLimit = 5;

// Shared with the signal handler, which runs on the same thread.
struct Watch {
  Duration tick{};  // The period of the timer.
  volatile pid_t running = 0;
  volatile int ticks = 0;  // Since begin_watch().
  volatile std::uint64_t first_processor_ns = 0;
  volatile bool has_fired = false;
  // The bound on the processor time of this thread plus the running one, or 0.
  volatile std::uint64_t processor_limit_ns = 0;
  volatile bool is_over_time_limit = false;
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

void on_watchdog_tick(int) {
  const int saved_errno = errno;
  const std::uint64_t used_ns = watch.running != 0 ? processor_ns(watch.running) : 0;
  if (watch.processor_limit_ns != 0 &&
      processor_ns(::gettid()) + used_ns > watch.processor_limit_ns) {
    watch.is_over_time_limit = true;
  }
  errno = saved_errno;
  if (watch.running == 0) return;
  if (watch.ticks == 0) watch.first_processor_ns = used_ns;
  watch.ticks = watch.ticks + 1;
  const bool spins =
      Duration(used_ns - watch.first_processor_ns) >= (kTicksPerSpinLimit - 1) * watch.tick;
  if (spins || watch.ticks * watch.tick > TracerThread::kBlockedLimit) {
    watch.has_fired = true;
    ::syscall(SYS_tkill, watch.running, SIGSTOP);
  }
  errno = saved_errno;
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
  sigevent event{};
  event.sigev_notify = SIGEV_THREAD_ID;
  event.sigev_signo = SIGRTMIN;
  event._sigev_un._tid = ::gettid();
  checked(::timer_create(CLOCK_MONOTONIC, &event, &timer_), "create a timer");
}

void TracerThread::set_spin_limit(Duration limit) {
  watch.tick = limit / kTicksPerSpinLimit;
  const timespec tick{watch.tick.count() / 1'000'000'000, watch.tick.count() % 1'000'000'000};
  const itimerspec periodic{tick, tick};
  ::timer_settime(timer_, 0, &periodic, nullptr);
}

Duration TracerThread::spin_limit() { return kTicksPerSpinLimit * watch.tick; }

TracerThread::~TracerThread() {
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

void TracerThread::begin_watch(pid_t id) {
  watch.ticks = 0;
  watch.has_fired = false;
  watch.running = id;
}

bool TracerThread::end_watch() {
  watch.running = 0;
  return watch.has_fired;
}

bool TracerThread::is_over_time_limit() { return watch.is_over_time_limit; }

}  // namespace ordeal::sim::process
