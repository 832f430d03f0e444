#include "tools/core/crash/watchdog.hpp"

#include <sys/mman.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <ucontext.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <atomic>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <ctime>
#include <exception>
#include <string>
#include <string_view>

#include "sim/core/terminating_exception.hpp"
#include "tools/core/crash/output_capture.hpp"
#include "tools/core/crash/sanitizer_hooks.hpp"

namespace ordeal::tools {
namespace {

using sim::FailureKind;

// State shared with the signal handlers. The main program writes it before and after each run.
sim::World* volatile live_world = nullptr;
volatile std::sig_atomic_t interrupt_signal = 0;  // signal number, or 0
volatile std::int64_t interrupted_at = 0;         // monotonic seconds; 0 if never
volatile std::sig_atomic_t is_watching = 0;
volatile std::sig_atomic_t seconds_without_event = 0;
volatile std::sig_atomic_t world_stall_limit = 0;
volatile std::sig_atomic_t is_ending = 0;  // `fatal_error` is set, and the process is reporting it
FatalError fatal_error;
void (*probe_hook)(const FatalError&) = nullptr;  // set in a probe
bool is_worker = false;
bool is_quiet = false;
bool prints_sanitizer_report = true;
Watchdog::FatalCallback end_hook = nullptr;
Watchdog::ProgressCallback second_hook = nullptr;
std::terminate_handler terminate_before = nullptr;
volatile std::uint64_t seen_count = 0;
std::int64_t seen_processor_ms = 0;
int stall_limit = Watchdog::kStallSeconds;
volatile std::int64_t seconds_left = 0;         // until the time limit; 0 if there is none
std::atomic<bool>* is_second_exempt = nullptr;  // shared with forked processes
pid_t parent_of_worker = 0;

void write_error(std::string_view text) {
  [[maybe_unused]] const auto written =
      ::write(OutputCapture::real_stderr(), text.data(), text.size());
}

// Reads a clock with a system call, because the C library's function may be redirected to a node.
std::int64_t clock_ms(clockid_t clock) {
  timespec now{};
  ::syscall(SYS_clock_gettime, clock, &now);
  return now.tv_sec * 1000 + now.tv_nsec / 1'000'000;
}

// Returns true if a fatal error now would be caused by the code under test.
bool is_in_run() {
  return is_watching != 0 &&
         (live_world != nullptr || probe_hook != nullptr || sim::Kernel::current() != nullptr);
}

// Returns an error of the given kind at the current position. Does not allocate.
FatalError error_here(FailureKind kind, std::string_view message = {}) {
  FatalError error;
  error.kind = kind;
  message.copy(error.message.data(), error.message.size() - 1);
  if (const sim::Kernel* kernel = sim::Kernel::current()) error.node = kernel->executing_node();
  error.is_after_last_event = live_world == nullptr;
  error.backtrace = sim::Backtrace::capture();
  return error;
}

// Passes `fatal_error` to the callback. This is not async-signal-safe and hangs if the faulty code
// holds the allocator's lock; the next alarm then terminates the process.
[[noreturn]] void report(int = 0, siginfo_t* = nullptr, void* = nullptr) {
  const sim::Kernel* kernel =
      live_world != nullptr ? &live_world->kernel() : sim::Kernel::current();
  sim::Failure failure = kernel != nullptr ? kernel->describe_failure({}, "") : sim::Failure{};
  OutputCapture* const capture = OutputCapture::started();
  const std::string output = capture != nullptr ? capture->take() : "";
  if (capture != nullptr) capture->stop();
  describe(fatal_error, output, failure);
  end_hook(failure);
  ::_exit(Watchdog::kExitBroken);
}

[[noreturn]] void end_process(const FatalError& error) {
  if (is_ending != 0) ::_exit(Watchdog::kExitBroken);
  is_ending = 1;
  if (probe_hook != nullptr) {
    probe_hook(error);
    std::fflush(stdout);
  } else if (is_worker) {
    write_coverage();
    if (!is_quiet) {
      write_error(sim::failure_kind_text(error.kind));
      write_error(": ");
      write_error(error.signal != 0 ? ::sigdescr_np(error.signal) : error.message.data());
      write_error("\n");
    }
  } else {
    // The caller may be on a fiber's small stack, so continue on the signal stack.
    fatal_error = error;
    struct sigaction action {};
    action.sa_sigaction = &report;
    action.sa_flags = SA_ONSTACK | SA_SIGINFO;
    ::sigaction(SIGUSR2, &action, nullptr);
    ::raise(SIGUSR2);
  }
  ::_exit(Watchdog::kExitBroken);
}

// Returns true if the signal interrupted a wait for a lock or condition variable. The kernel has
// prepared to restart the system call, so the instruction pointer is at that call again.
bool waits_for_futex(const ucontext_t& context) {
#ifdef __aarch64__
  const mcontext_t& registers = context.uc_mcontext;
  return registers.regs[8] == SYS_futex &&
         std::memcmp(reinterpret_cast<const void*>(registers.pc), "\x01\x00\x00\xd4", 4) == 0;
#else
  const greg_t* registers = context.uc_mcontext.gregs;
  return registers[REG_RAX] == SYS_futex &&
         std::memcmp(reinterpret_cast<const void*>(registers[REG_RIP]), "\x0f\x05", 2) == 0;
#endif
}

FatalError stall_error(const ucontext_t& context, int seconds, std::int64_t processor_ms) {
  if (waits_for_futex(context)) {
    return error_here(FailureKind::blocked,
                      "a fiber waits for an operating-system lock such as std::mutex, which stops "
                      "all fibers; use sim::Mutex or sim::Condition");
  }
  if (processor_ms < 5 * seconds) {  // Even a very busy machine gives a process more than that.
    return error_here(FailureKind::blocked,
                      "a fiber waits in a system call, which stops all fibers; use the node's "
                      "timers, messages and disk");
  }
  std::array<char, 128> message{};
  std::snprintf(message.data(), message.size(),
                "the code under test ran for %d s of wall-clock time without waiting for anything",
                seconds);
  return error_here(FailureKind::livelock, message.data());
}

bool is_interrupted_by_user() {
  return interrupt_signal != 0 && interrupt_signal != Watchdog::kTimeIsUp;
}

void request_stop(int signal, siginfo_t* = nullptr, void* = nullptr) {
  if (!is_interrupted_by_user()) interrupt_signal = signal;
  sim::World* world = live_world;
  if (world != nullptr) world->kernel().stop();
}

void count_second() {
  static int seconds_as_orphan = 0;  // A worker may be about to finish saving a run.
  if (parent_of_worker != 0 && ::getppid() != parent_of_worker && ++seconds_as_orphan == 3)
    ::_exit(Watchdog::kExitBroken);
  if (seconds_left == 0 || is_second_exempt->exchange(false)) return;
  seconds_left = seconds_left - 1;
  if (seconds_left == 0) request_stop(Watchdog::kTimeIsUp);
}

void on_alarm(int, siginfo_t*, void* context) {
  count_second();
  if (is_ending != 0) {
    static int alarms = 0;  // Reading debug information may take a few seconds.
    if (++alarms < 5) return;
    write_error("sim: timed out while reporting an aborted run\n");
    ::_exit(Watchdog::kExitBroken);
  }
  sim::World* world = live_world;
  if (world == nullptr && probe_hook == nullptr) return;
  if (second_hook != nullptr && world != nullptr) second_hook(*world);
  const std::int64_t processor_ms = clock_ms(CLOCK_PROCESS_CPUTIME_ID);
  if (world != nullptr && world->trace().count() != seen_count) {
    seen_count = world->trace().count();
    seen_processor_ms = processor_ms;
    seconds_without_event = 0;
    return;
  }
  const int limit = std::max(stall_limit, int{world_stall_limit});
  seconds_without_event = seconds_without_event + 1;
  if (seconds_without_event < limit) return;
  end_process(
      stall_error(*static_cast<ucontext_t*>(context), limit, processor_ms - seen_processor_ms));
}

struct sigaction fatal_before[NSIG];

void on_fatal_signal(int signal, siginfo_t* info, void*) {
  if (!is_in_run()) {
    ::sigaction(signal, &fatal_before[signal], nullptr);
    if (info->si_code <= 0) ::raise(signal);  // A fault recurs by itself.
    return;
  }
  const bool is_access = (signal == SIGSEGV || signal == SIGBUS) && info->si_code > 0;
  const sim::Kernel* kernel = sim::Kernel::current();
  if (is_access && kernel != nullptr && kernel->fibers().in_running_guard(info->si_addr)) {
    end_process(error_here(FailureKind::stack_overflow, "raise limits.stack"));
  }
  FatalError error = error_here(FailureKind::signal);
  error.signal = signal;
  if (is_access && info->si_code != SI_KERNEL) {
    error.address = reinterpret_cast<std::uintptr_t>(info->si_addr);
  }
  end_process(error);
}

[[noreturn]] void on_terminate() {
  if (is_in_run() && std::current_exception())
    end_process(error_here(FailureKind::exception, sim::terminating_exception_text()));
  terminate_before();
  std::abort();
}

void on_exit() {
  if (is_watching == 0 || is_ending != 0) return;
  if (is_in_run()) {
    end_process(error_here(FailureKind::exit, kExitCause));
  }
  write_error("error: the code under test called exit() outside of its run\n");
  ::_exit(Watchdog::kExitBroken);
}

void on_sanitizer_error(const SanitizerError& report) {
  if (!is_in_run()) return;
  FatalError error = error_here(FailureKind::sanitizer, report.message);
  report.location.copy(error.location.data(), error.location.size() - 1);
  if (!report.is_printed_next || !prints_sanitizer_report) end_process(error);
  is_ending = 1;
  if (probe_hook != nullptr) {
    probe_hook(error);
  } else if (OutputCapture* const capture = OutputCapture::started()) {
    capture->stop();
  }
  const itimerval never{};
  ::setitimer(ITIMER_REAL, &never, nullptr);
}

void on_interrupt(int signal, siginfo_t*, void*) {
  const std::int64_t now = clock_ms(CLOCK_MONOTONIC) / 1000;
  if (interrupted_at != 0 && now - interrupted_at <= 2) return;
  interrupted_at = now;
  if (is_interrupted_by_user()) {
    ::signal(signal, SIG_DFL);
    ::raise(signal);
    return;
  }
  request_stop(signal);
}

// Installs an alternate signal stack, because handlers must not run on a fiber's small stack.
void provide_signal_stack() {
  static std::array<char, 1024 * 1024> stack;
  stack_t ours{};
  ours.ss_sp = stack.data();
  ours.ss_size = stack.size();
  ::sigaltstack(&ours, nullptr);
}

bool is_ignored(int signal) {
  struct sigaction now {};
  ::sigaction(signal, nullptr, &now);
  return now.sa_handler == SIG_IGN;
}

void set_alarm(int seconds) {
  itimerval every{};
  every.it_interval.tv_sec = seconds;
  every.it_value.tv_sec = seconds;
  ::setitimer(ITIMER_REAL, &every, nullptr);
}

void watch_child_process(int stall_seconds) {
  // Never destroyed: exit(), which it must detect, would destroy a static object first.
  [[maybe_unused]] static const Watchdog* volatile watchdog;
  watchdog = new Watchdog(nullptr, nullptr, stall_seconds);
  // The terminal signals all processes, but only the parent decides when to stop.
  for (const int signal : {SIGINT, SIGTERM, SIGHUP}) ::signal(signal, SIG_IGN);
  Watchdog::clear_interrupt();
}

}  // namespace

void Watchdog::install_handler(int signal, Handler handler, int flags) {
  struct sigaction action {};
  action.sa_sigaction = handler;
  action.sa_flags = SA_ONSTACK | SA_RESTART | SA_SIGINFO | flags;
  ::sigemptyset(&action.sa_mask);
  ::sigaction(signal, &action, &old_.emplace_back(OldAction{signal, {}}).action);
}

Watchdog::Watchdog(FatalCallback on_end, ProgressCallback on_second, int stall_seconds) {
  end_hook = on_end;
  second_hook = on_second;
  stall_limit = stall_seconds;
  is_ending = 0;
  interrupted_at = 0;
  seconds_left = 0;
  parent_of_worker = 0;
  provide_signal_stack();
  install_handler(SIGALRM, &on_alarm, SA_NODEFER);
  install_handler(SIGINT, &on_interrupt);
  install_handler(SIGTERM, &on_interrupt);
  if (!is_ignored(SIGHUP)) install_handler(SIGHUP, &on_interrupt);  // nohup ignores it
  install_handler(SIGPIPE, &request_stop);  // The reader has exited, as with `| head`.
  install_handler(SIGXFSZ, [](int, siginfo_t*, void*) {});  // The write fails, as on a full disk.
  for (const int signal : {SIGSEGV, SIGBUS, SIGFPE, SIGILL, SIGABRT, SIGTRAP}) {
    install_handler(signal, &on_fatal_signal, SA_NODEFER);
    const struct sigaction& before = old_.back().action;
    if (before.sa_sigaction != &on_fatal_signal) fatal_before[signal] = before;
  }
  if (std::get_terminate() != &on_terminate) terminate_before = std::set_terminate(&on_terminate);
  set_sanitizer_callback(&on_sanitizer_error);
  [[maybe_unused]] static const int registered =
      std::atexit(&on_exit) + std::at_quick_exit(&on_exit);
  is_watching = 1;
  set_alarm(1);
}

Watchdog::~Watchdog() {
  set_alarm(0);
  is_watching = 0;
  stall_limit = kStallSeconds;
  for (const OldAction& old : old_) {
    // Ignore a second Ctrl-C that arrives after the report, so that it cannot change the exit code.
    const bool is_termination_signal = old.signal == SIGINT || old.signal == SIGTERM;
    if (is_termination_signal && interrupted_at != 0) {
      ::signal(old.signal, SIG_IGN);
    } else {
      ::sigaction(old.signal, &old.action, nullptr);
    }
  }
}

void Watchdog::enter_worker(std::optional<int> stall_seconds) {
  watch_child_process(stall_seconds.value_or(stall_limit));
  is_worker = true;
  parent_of_worker = ::getppid();
  prints_sanitizer_report = false;
}

void Watchdog::enter_probe(void (*on_error)(const FatalError& error), bool wants_sanitizer_report) {
  watch_child_process(stall_limit);
  probe_hook = on_error;
  prints_sanitizer_report = wants_sanitizer_report && !is_worker;
}

void Watchdog::watch(sim::World* world, int stall_seconds_min) {
  live_world = nullptr;
  world_stall_limit = world != nullptr ? stall_seconds_min : 0;
  seen_count = 0;
  seconds_without_event = 0;
  live_world = world;
  if (world != nullptr && interrupt_signal != 0) world->kernel().stop();
}

void Watchdog::exit_quietly(bool quiet) { is_quiet = quiet; }

void Watchdog::keep_alive() { seen_count = UINT64_MAX; }

void Watchdog::limit_time(std::optional<sim::Duration> time) {
  if (time && is_second_exempt == nullptr) {
    void* const page =
        ::mmap(nullptr, 1, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
    if (page == MAP_FAILED) throw std::bad_alloc();
    is_second_exempt = new (page) std::atomic<bool>;
  }
  seconds_left = time ? std::chrono::ceil<std::chrono::seconds>(*time).count() + 1 : 0;
  if (interrupt_signal == kTimeIsUp) clear_interrupt();
}

void Watchdog::postpone_time_limit() {
  if (is_second_exempt != nullptr) *is_second_exempt = true;
}

int Watchdog::interrupted() { return interrupt_signal; }

void Watchdog::clear_interrupt() { interrupt_signal = 0; }

}  // namespace ordeal::tools
