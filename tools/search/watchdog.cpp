#include "tools/search/watchdog.hpp"

#include <sys/time.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cstdlib>
#include <cstring>
#include <ctime>
#include <memory>
#include <string>

#include "sim/core/fatal_error_reporter.hpp"

namespace ordeal::tools {
namespace {

// State shared with the signal handlers. The main program writes it before and after each run.
sim::World* volatile live_world = nullptr;
volatile std::sig_atomic_t interrupt_signal = 0;  // signal number, or 0
volatile std::int64_t interrupted_at = 0;         // monotonic seconds; 0 if never
volatile std::sig_atomic_t is_watching = 0;
volatile std::sig_atomic_t exit_called = 0;
volatile std::sig_atomic_t end_reported = 0;
Watchdog::FatalCallback end_hook = nullptr;
Watchdog::ProgressCallback second_hook = nullptr;
std::uint64_t seen_count = 0;
int seconds_without_event = 0;
int stall_limit = 0;

// Reports the failure and exits. This is not async-signal-safe and hangs if the faulty code holds
// the allocator's lock; the next alarm then terminates the process.
void report(const sim::Kernel& kernel, sim::FailureKind kind, const std::string& message) {
  end_reported = 1;
  end_hook(kernel.describe_failure(kind, message));
  ::_exit(Watchdog::kExitBroken);
}

void on_alarm(int) {
  if (end_reported != 0) {
    constexpr char kHung[] = "sim: timed out while reporting an aborted run\n";
    [[maybe_unused]] const auto written = ::write(STDERR_FILENO, kHung, sizeof kHung - 1);
    ::_exit(Watchdog::kExitBroken);
  }
  sim::World* world = live_world;
  if (world == nullptr) return;
  if (exit_called != 0) {
    report(world->kernel(), sim::FailureKind::exit,
           "the code under test exited the process that it shares with the simulator");
  }
  if (second_hook != nullptr) second_hook(*world);
  const std::uint64_t count = world->trace().count();
  if (count != seen_count) {
    seen_count = count;
    seconds_without_event = 0;
    return;
  }
  // The tracer has its own watchdog for unmodified servers, which names the thread and needs
  // longer.
  constexpr int kServerStallSeconds = 100;
  const bool has_servers = world->node_count() > 0 && !world->kernel().machine({0}).group.empty();
  const int limit = has_servers ? std::max(stall_limit, kServerStallSeconds) : stall_limit;
  if (++seconds_without_event < limit) return;
  report(world->kernel(), sim::FailureKind::livelock,
         "the code under test ran for " + std::to_string(limit) +
             " s of wall-clock time without waiting for anything");
}

void on_crash(const sim::Kernel& kernel, sim::FailureKind kind, const char* message) {
  report(kernel, kind, message);
}

// Handles signals that would otherwise kill the process silently. sim::FatalErrorReporter runs
// first and forwards everything except stack overflows.
void on_fatal(int signal) {
  ::signal(signal, SIG_DFL);  // in case reporting raises it again
  sim::World* world = live_world;
  if (world == nullptr) return;  // the signal recurs with the default action
  report(world->kernel(), sim::FailureKind::signal,
         std::to_string(signal) + " (" + ::strsignal(signal) + ")");
}

// exit() runs this on the caller's stack, which is a small fiber stack. Raising SIGALRM moves the
// reporting to the larger signal stack.
void on_exit() {
  if (is_watching == 0 || end_reported != 0) return;
  exit_called = 1;
  if (live_world != nullptr) ::raise(SIGALRM);
  constexpr char kWords[] = "error: the code under test called exit() outside of its run\n";
  [[maybe_unused]] const auto written = ::write(STDERR_FILENO, kWords, sizeof kWords - 1);
  ::_exit(Watchdog::kExitBroken);
}

// Handles SIGPIPE: the reader of our output has exited, as with `| head`.
void on_reader_left(int signal) {
  if (interrupt_signal == 0) interrupt_signal = signal;
  sim::World* world = live_world;
  if (world != nullptr) world->kernel().stop();
}

void on_interrupt(int signal) {
  timespec now{};
  ::clock_gettime(CLOCK_MONOTONIC, &now);
  if (interrupted_at != 0 && now.tv_sec - interrupted_at <= 2) return;
  interrupted_at = now.tv_sec;
  if (interrupt_signal != 0) {
    ::signal(signal, SIG_DFL);
    ::raise(signal);
    return;
  }
  interrupt_signal = signal;
  sim::World* world = live_world;
  if (world != nullptr) world->kernel().stop();
}

// Installs an alternate signal stack. Handlers must not run on a fiber's small stack, and reporting
// a stall needs more space than sim::FatalErrorReporter provides.
void provide_signal_stack() {
  static std::array<char, 256 * 1024> stack;
  stack_t ours{};
  ours.ss_sp = stack.data();
  ours.ss_size = stack.size();
  ::sigaltstack(&ours, nullptr);
}

constexpr int kFatal[] = {SIGSEGV, SIGBUS, SIGFPE, SIGILL, SIGABRT};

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

}  // namespace

void Watchdog::install_handler(int signal, void (*handler)(int), int flags) {
  struct sigaction action {};
  action.sa_handler = handler;
  action.sa_flags = SA_ONSTACK | SA_RESTART | flags;
  ::sigemptyset(&action.sa_mask);
  ::sigaction(signal, &action, &old_.emplace_back(OldAction{signal, {}}).action);
}

Watchdog::Watchdog(FatalCallback on_end, ProgressCallback on_second, int stall_seconds) {
  end_hook = on_end;
  second_hook = on_second;
  stall_limit = stall_seconds;
  end_reported = 0;
  interrupted_at = 0;
  provide_signal_stack();
  install_handler(SIGALRM, &on_alarm, SA_NODEFER);
  install_handler(SIGINT, &on_interrupt, 0);
  install_handler(SIGTERM, &on_interrupt, 0);
  if (!is_ignored(SIGHUP)) install_handler(SIGHUP, &on_interrupt, 0);  // nohup ignores it
  install_handler(SIGPIPE, &on_reader_left, 0);
  install_handler(SIGXFSZ, SIG_IGN, 0);  // treat the file size limit like a full disk
  for (const int signal : kFatal) {
    struct sigaction now {};
    ::sigaction(signal, nullptr, &now);
    // Keep an existing handler: a sanitizer gives a better report.
    if (now.sa_handler == SIG_DFL) install_handler(signal, &on_fatal, SA_NODEFER);
  }
  [[maybe_unused]] static const int registered =
      std::atexit(&on_exit) + std::at_quick_exit(&on_exit);
  is_watching = 1;
  set_alarm(1);
}

Watchdog::~Watchdog() {
  set_alarm(0);
  is_watching = 0;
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

std::function<void(sim::World*)> Watchdog::hook() {
  return [](sim::World* world) {
    live_world = nullptr;
    static std::unique_ptr<sim::FatalErrorReporter> fatal_error_reporter;
    fatal_error_reporter.reset();
    if (world != nullptr)
      fatal_error_reporter = std::make_unique<sim::FatalErrorReporter>(world->kernel(), &on_crash);
    provide_signal_stack();
    seen_count = 0;
    seconds_without_event = 0;
    live_world = world;
    if (world != nullptr && interrupt_signal != 0) world->kernel().stop();
  };
}

int Watchdog::interrupted() { return interrupt_signal; }

void Watchdog::clear_interrupt() { interrupt_signal = 0; }

}  // namespace ordeal::tools
