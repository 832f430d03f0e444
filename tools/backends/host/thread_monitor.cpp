#include "tools/backends/host/thread_monitor.hpp"

#include <dirent.h>
#include <fcntl.h>
#include <linux/futex.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/uio.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstdlib>
#include <ctime>
#include <sstream>
#include <string_view>
#include <system_error>
#include <utility>

namespace ordeal::tools {
namespace {

using Clock = std::chrono::steady_clock;
using std::chrono::milliseconds;

// The system call in which a thread is blocked.
struct Call {
  long number = -1;
  std::array<unsigned long, 6> arguments{};
};

// Returns true if opening a file failed at the soft limit on open files, which is then raised.
// Throws at the hard limit, because a thread that cannot be observed would appear idle.
bool should_open_again() {
  const int error = errno;
  if (error != EMFILE && error != ENFILE) return false;
  rlimit limit{};
  ::getrlimit(RLIMIT_NOFILE, &limit);
  const bool is_below = std::exchange(limit.rlim_cur, limit.rlim_max) != limit.rlim_max;
  if (is_below && ::setrlimit(RLIMIT_NOFILE, &limit) == 0) return true;
  throw std::system_error(error, std::generic_category(), "observing a program's threads");
}

Descriptor opened(const std::string& path, int flags = 0) {
  const int number = ::open(path.c_str(), O_RDONLY | O_CLOEXEC | flags);
  return number < 0 && should_open_again() ? opened(path, flags) : Descriptor(number);
}

std::string content_of(const Descriptor& file) {
  std::string content;
  for (std::array<char, 512> block{};;) {
    const ssize_t size =
        ::pread(file.number(), block.data(), block.size(), static_cast<off_t>(content.size()));
    content.append(block.data(), static_cast<std::size_t>(std::max<ssize_t>(size, 0)));
    if (size < std::ssize(block)) return content;
  }
}

nlink_t links_of(const Descriptor& folder) {
  struct stat status {};
  return ::fstat(folder.number(), &status) == 0 ? status.st_nlink : 0;
}

bool is_gone(const std::string& call) { return call.empty() || call.starts_with("-1 0x0 0x0"); }

// Parses the contents of /proc/PID/syscall. Returns nullopt if the thread is running or is blocked
// outside a system call, as in a page fault.
std::optional<Call> parse_call(const std::string& text) {
  if (text.empty() || text[0] < '0' || text[0] > '9') return std::nullopt;
  Call call;
  char* rest = nullptr;
  call.number = std::strtol(text.c_str(), &rest, 10);
  for (unsigned long& argument : call.arguments) argument = std::strtoul(rest, &rest, 16);
  return call;
}

Activity idle_unless(bool has_end) { return has_end ? Activity::sleeping : Activity::idle; }

// Returns the time remaining in a futex wait with an absolute deadline, or nullopt for any other
// call. The deadline is read from the process's memory.
std::optional<milliseconds> wake_wait(const Call& call, pid_t process) {
  const auto command = call.arguments[1] & static_cast<unsigned long>(FUTEX_CMD_MASK);
  if (call.number != SYS_futex || command != FUTEX_WAIT_BITSET || call.arguments[3] == 0) {
    return std::nullopt;
  }
  timespec end{};
  timespec now{};
  const iovec here = {&end, sizeof end};
  const iovec there = {reinterpret_cast<void*>(call.arguments[3]), sizeof end};
  if (::process_vm_readv(process, &here, 1, &there, 1, 0) != sizeof end) return std::nullopt;
  const bool is_absolute_time = (call.arguments[1] & FUTEX_CLOCK_REALTIME) != 0;
  ::clock_gettime(is_absolute_time ? CLOCK_REALTIME : CLOCK_MONOTONIC, &now);
  return milliseconds((end.tv_sec - now.tv_sec) * 1'000 + (end.tv_nsec - now.tv_nsec) / 1'000'000);
}

// Returns the timeout of an epoll wait, or nullopt if there is no timeout or the call is not an
// epoll wait.
std::optional<milliseconds> event_wait(const Call& call) {
  bool is_wait = call.number == SYS_epoll_pwait;
#ifdef SYS_epoll_wait
  is_wait = is_wait || call.number == SYS_epoll_wait;
#endif
  const int span = static_cast<int>(call.arguments[3]);
  if (!is_wait || span < 0) return std::nullopt;
  return milliseconds(span);
}

// Returns true for the JVM's housekeeping threads, which wake up periodically.
bool is_runtime_thread(const std::string& name) {
  constexpr std::array<std::string_view, 8> kNames = {
      "VM Thread",   "VM Periodic Tas", "G1 Service",     "Monitor Deflati",
      "C1 Compiler", "C2 Compiler",     "Sweeper thread", "Common-Cleaner"};
  return std::ranges::any_of(kNames, [&](std::string_view each) { return name.starts_with(each); });
}

bool is_disk_file(pid_t process, unsigned long descriptor) {
  const std::string path = "/proc/" + std::to_string(process) + "/fd/" + std::to_string(descriptor);
  struct stat status {};
  return ::stat(path.c_str(), &status) == 0 && S_ISREG(status.st_mode);
}

Activity activity_in(const Call& call, pid_t process) {
  const std::array<unsigned long, 6>& given = call.arguments;
  switch (call.number) {
    case SYS_read:
      return given[0] != 0 && is_disk_file(process, given[0]) ? Activity::busy : Activity::idle;
    case SYS_futex:  // libc uses absolute timeouts; only the Go runtime uses relative ones
      return idle_unless(given[3] != 0 &&
                         (given[1] & static_cast<unsigned long>(FUTEX_CMD_MASK)) != FUTEX_WAIT);
    case SYS_clock_nanosleep:
      return Activity::sleeping;
#ifdef SYS_poll
    case SYS_poll:
      return idle_unless(static_cast<int>(given[2]) >= 0);
    case SYS_select:
      return idle_unless(given[4] != 0);
    case SYS_epoll_wait:
#endif
    case SYS_epoll_pwait:
      return idle_unless(static_cast<int>(given[3]) >= 0);
    case SYS_epoll_pwait2:
      return idle_unless(given[3] != 0);
    case SYS_ppoll:
    case SYS_rt_sigtimedwait:
      return idle_unless(given[2] != 0);
    case SYS_pselect6:
      return idle_unless(given[4] != 0);
    case SYS_restart_syscall:  // poll(2) without a timeout, after a stop, as in bubblewrap
      return static_cast<int>(given[2]) == -1 ? Activity::idle : Activity::busy;
    case SYS_wait4:
    case SYS_waitid:
    case SYS_rt_sigsuspend:
    case SYS_io_uring_enter:
    case SYS_accept4:
    case SYS_recvmsg:
    case SYS_recvfrom:
      return Activity::idle;
    default:
      return Activity::busy;
  }
}

}  // namespace

ThreadMonitor::ThreadMonitor(pid_t program) : program_(program) { list(); }

ThreadMonitor::Process ThreadMonitor::process_of(pid_t id) {
  const std::string path = "/proc/" + std::to_string(id) + "/task";
  Process process{id, opened(path, O_DIRECTORY), 0, {}};
  process.links = links_of(process.folder);
  DIR* folder = ::opendir(path.c_str());
  if (folder == nullptr && should_open_again()) return process_of(id);
  if (folder == nullptr) return process;  // the process has exited
  while (const dirent* entry = ::readdir(folder)) {
    if (entry->d_name[0] == '.') continue;
    const std::string thread = path + '/' + entry->d_name;
    Descriptor children = opened(thread + "/children");
    std::string known_children = content_of(children);
    process.threads.push_back({std::atoi(entry->d_name), opened(thread + "/syscall"),
                               opened(thread + "/schedstat"), opened(thread + "/comm"),
                               std::move(children), std::move(known_children)});
  }
  ::closedir(folder);
  return process;
}

void ThreadMonitor::list() {
  processes_.clear();
  std::vector<pid_t> found = {program_};
  for (std::size_t i = 0; i < found.size(); ++i) {
    processes_.push_back(process_of(found[i]));
    for (const Thread& thread : processes_.back().threads) {
      std::istringstream children(thread.known_children);
      for (pid_t child = 0; children >> child;) found.push_back(child);
    }
  }
}

bool ThreadMonitor::has_changed(const Process& process) {
  return links_of(process.folder) != process.links ||
         std::ranges::any_of(process.threads, [](const Thread& thread) {
           return content_of(thread.children) != thread.known_children;
         });
}

// Fast path for a single-threaded program that is running or reading stdin. Returns nullopt in any
// other case.
std::optional<Activity> ThreadMonitor::activity_of_lone_thread() const {
  const Process& program = processes_.front();
  if (program.threads.size() != 1) return std::nullopt;
  const std::optional<Call> call = parse_call(content_of(program.threads.front().call));
  if (!call) return Activity::busy;
  const bool reads = call->number == SYS_read && call->arguments[0] == 0;
  if (!reads || links_of(program.folder) != program.links) return std::nullopt;
  return Activity::idle;
}

// The first thread that the Go runtime starts is a monitor (sysmon) that takes short sleeps. It is
// recognized by its use of nanosleep(2), since C libraries now use clock_nanosleep(2). In any other
// thread, nanosleep is a brief pause during work.
Activity ThreadMonitor::activity_of(const Process& process, Thread& thread) {
  const std::string text = content_of(thread.call);
  const std::optional<Call> call = parse_call(text);
  thread.awaits_child = call && (call->number == SYS_wait4 || call->number == SYS_waitid);
  if (is_gone(text)) return Activity::idle;
  const bool is_second = process.threads.size() > 1 && &thread == &process.threads[1];
  if (call && call->number == SYS_nanosleep) {
    thread.is_monitor = is_second;
    return is_second ? Activity::idle : Activity::busy;
  }
  if (!call) return thread.is_monitor ? Activity::idle : Activity::busy;
  std::optional<milliseconds> wait = event_wait(*call);
  if (!wait) wait = wake_wait(*call, process.id);
  const Activity activity = activity_in(*call, process.id);
  // The thread may have left the call while its arguments were inspected, and may have closed the
  // file that it was reading. Its CPU time would not show that before the next scheduler tick.
  const bool was_inspected = wait || call->number == SYS_read;
  if (was_inspected && content_of(thread.call) != text) return Activity::busy;
  if (wait && is_collector(thread, *wait)) return Activity::idle;
  if (activity != Activity::sleeping) return activity;
  return is_runtime_thread(content_of(thread.name)) ? Activity::idle : activity;
}

// Returns true if `wait` appears to be the eight-second timer of the Node.js garbage collector. Any
// timer that is at least five seconds away when first seen is assumed not to be the program's own.
bool ThreadMonitor::is_collector(Thread& thread, milliseconds wait) {
  constexpr auto kDistantTimeout = std::chrono::seconds(5);
  const Clock::time_point now = Clock::now();
  if (wait >= kDistantTimeout && thread.collector_wakes <= now) thread.collector_wakes = now + wait;
  return thread.collector_wakes > now && now + wait >= thread.collector_wakes - milliseconds(20);
}

std::chrono::nanoseconds ThreadMonitor::cpu_time() const {
  std::chrono::nanoseconds used{};
  for (const Process& process : processes_) {
    clockid_t clock{};
    timespec time{};
    if (::clock_getcpuclockid(process.id, &clock) == 0) ::clock_gettime(clock, &time);
    used += std::chrono::seconds(time.tv_sec) + std::chrono::nanoseconds(time.tv_nsec);
    for (const Thread& thread : process.threads) {
      if (!thread.is_monitor) continue;
      used -=
          std::chrono::nanoseconds(std::strtoll(content_of(thread.schedstat).c_str(), nullptr, 10));
    }
  }
  return used;
}

Activity ThreadMonitor::sample_activity() {
  if (const std::optional<Activity> known_size = activity_of_lone_thread()) return *known_size;
  if (std::ranges::any_of(processes_, &ThreadMonitor::has_changed)) list();
  // Threads are sampled one at a time, so a later thread may wake an earlier one during the scan.
  // That would show up as a change in CPU time.
  const std::chrono::nanoseconds before = cpu_time();
  Activity all = Activity::idle;
  for (Process& process : processes_) {
    for (Thread& thread : process.threads) {
      all = std::max(all, activity_of(process, thread));
      if (all == Activity::busy) return all;
    }
  }
  // A thread or process that started after the list was made has not been sampled.
  const bool is_complete = std::ranges::none_of(processes_, &ThreadMonitor::has_changed);
  // If a child has both started and been reaped since, only its parent shows that. The CPU time of
  // a running thread lags behind.
  const auto has_woken = [](const Thread& thread) {
    return thread.awaits_child && !parse_call(content_of(thread.call));
  };
  for (const Process& process : processes_) {
    if (std::ranges::any_of(process.threads, has_woken)) return Activity::busy;
  }
  return is_complete && cpu_time() == before ? all : Activity::busy;
}

}  // namespace ordeal::tools
