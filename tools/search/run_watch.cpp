#include "tools/search/run_watch.hpp"

#include <sys/time.h>
#include <unistd.h>

#include <array>
#include <cstdlib>
#include <cstring>
#include <ctime>
#include <memory>
#include <string>

#include "sim/core/fault_handler.hpp"

namespace ordeal::tools {
namespace {

// State shared with the signal handlers. The main program writes it before and after each run.
sim::World* volatile live_world = nullptr;
volatile std::sig_atomic_t end_asked = 0;  // signal number, or 0
volatile std::int64_t end_asked_at = 0;    // monotonic seconds; 0 if never
volatile std::sig_atomic_t is_watching = 0;
volatile std::sig_atomic_t exit_called = 0;
volatile std::sig_atomic_t end_reported = 0;
RunWatch::OnEnd end_hook = nullptr;
RunWatch::OnSecond second_hook = nullptr;
std::uint64_t seen_count = 0;
int seconds_without_event = 0;
int stall_limit = 0;

// Reports the failure and exits. This is not async-signal-safe and hangs if the faulty code holds
// the allocator's lock; the next alarm then terminates the process.
void report(const sim::Kernel& kernel, sim::FailureKind kind, const std::string& message) {
  end_reported = 1;
  end_hook(kernel.place(kind, message));
  ::_exit(RunWatch::kExitBroken);
}

void on_alarm(int) {
  if (end_reported != 0) {
    constexpr char kHung[] = "sim: timed out while reporting an aborted run\n";
    [[maybe_unused]] const auto written = ::write(STDERR_FILENO, kHung, sizeof kHung - 1);
    ::_exit(RunWatch::kExitBroken);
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
  if (++seconds_without_event < stall_limit) return;
  report(world->kernel(), sim::FailureKind::livelock,
         "the code under test ran for " + std::to_string(stall_limit) +
             " s of wall-clock time without waiting for anything");
}

void on_last_words(const sim::Kernel& kernel, sim::FailureKind kind, const char* message) {
  report(kernel, kind, message);
}

// Handles signals that would otherwise kill the process silently. sim::CrashCallback runs first and
// forwards everything except stack overflows.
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
  ::_exit(RunWatch::kExitBroken);
}

// Handles SIGPIPE: the reader of our output has exited, as with `| head`.
void on_reader_left(int signal) {
  if (end_asked == 0) end_asked = signal;
  sim::World* world = live_world;
  if (world != nullptr) world->kernel().stop();
}

void on_interrupt(int signal) {
  timespec now{};
  ::clock_gettime(CLOCK_MONOTONIC, &now);
  if (end_asked_at != 0 && now.tv_sec - end_asked_at <= 2) return;
  end_asked_at = now.tv_sec;
  if (end_asked != 0) {
    ::signal(signal, SIG_DFL);
    ::raise(signal);
    return;
  }
  end_asked = signal;
  sim::World* world = live_world;
  if (world != nullptr) world->kernel().stop();
}

// Installs an alternate signal stack. Handlers must not run on a fiber's small stack, and reporting
// a stall needs more space than sim::CrashCallback provides.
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

void RunWatch::take_over(int signal, void (*handler)(int), int flags) {
  struct sigaction action {};
  action.sa_handler = handler;
  action.sa_flags = SA_ONSTACK | SA_RESTART | flags;
  ::sigemptyset(&action.sa_mask);
  ::sigaction(signal, &action, &old_.emplace_back(OldAction{signal, {}}).action);
}

RunWatch::RunWatch(OnEnd on_end, OnSecond on_second, int stall_seconds) {
  end_hook = on_end;
  second_hook = on_second;
  stall_limit = stall_seconds;
  end_reported = 0;
  end_asked_at = 0;
  provide_signal_stack();
  take_over(SIGALRM, &on_alarm, SA_NODEFER);
  take_over(SIGINT, &on_interrupt, 0);
  take_over(SIGTERM, &on_interrupt, 0);
  if (!is_ignored(SIGHUP)) take_over(SIGHUP, &on_interrupt, 0);  // nohup ignores it
  take_over(SIGPIPE, &on_reader_left, 0);
  take_over(SIGXFSZ, SIG_IGN, 0);  // treat the file size limit like a full disk
  for (const int signal : kFatal) {
    struct sigaction now {};
    ::sigaction(signal, nullptr, &now);
    // Keep an existing handler: a sanitizer gives a better report.
    if (now.sa_handler == SIG_DFL) take_over(signal, &on_fatal, SA_NODEFER);
  }
  [[maybe_unused]] static const int registered =
      std::atexit(&on_exit) + std::at_quick_exit(&on_exit);
  is_watching = 1;
  set_alarm(1);
}

RunWatch::~RunWatch() {
  set_alarm(0);
  is_watching = 0;
  for (const OldAction& old : old_) {
    // Ignore a second Ctrl-C that arrives after the report, so that it cannot change the exit code.
    const bool asks_for_end = old.signal == SIGINT || old.signal == SIGTERM;
    if (asks_for_end && end_asked_at != 0) {
      ::signal(old.signal, SIG_IGN);
    } else {
      ::sigaction(old.signal, &old.action, nullptr);
    }
  }
}

std::function<void(sim::World*)> RunWatch::hook() {
  return [](sim::World* world) {
    live_world = nullptr;
    static std::unique_ptr<sim::CrashCallback> last_words;
    last_words.reset();
    if (world != nullptr)
      last_words = std::make_unique<sim::CrashCallback>(world->kernel(), &on_last_words);
    provide_signal_stack();
    seen_count = 0;
    seconds_without_event = 0;
    live_world = world;
    if (world != nullptr && end_asked != 0) world->kernel().stop();
  };
}

int RunWatch::interrupted() { return end_asked; }

void RunWatch::forget_interrupt() { end_asked = 0; }

}  // namespace ordeal::tools
