#include "sim/real/fatal_signals.hpp"

#include <unistd.h>

#include <algorithm>
#include <array>
#include <csignal>
#include <string_view>
#include <utility>

#include "sim/core/kernel.hpp"

namespace ordeal::sim::real {
namespace {

struct FatalSignal {
  int number;
  std::string_view name;
  struct sigaction previous = {};
};

std::array<FatalSignal, 6> fatal_signals = {{{SIGSEGV, "SIGSEGV"},
                                             {SIGBUS, "SIGBUS"},
                                             {SIGILL, "SIGILL"},
                                             {SIGFPE, "SIGFPE"},
                                             {SIGTRAP, "SIGTRAP"},
                                             {SIGABRT, "SIGABRT"}}};

FatalSignalObserver fatal_signal_observer = nullptr;

// spdlog is not async-signal-safe.
void write_unformatted(std::string_view text) {
  [[maybe_unused]] const ssize_t written = ::write(STDERR_FILENO, text.data(), text.size());
}

void on_fatal_signal(int number, siginfo_t* info, void*) {
  const FatalSignal& signal = *std::ranges::find(fatal_signals, number, &FatalSignal::number);
  const Kernel* kernel = Kernel::current();
  const Fiber* fiber = kernel != nullptr ? kernel->fibers().running() : nullptr;
  const bool is_overflow = fiber != nullptr && number == SIGSEGV && info->si_code > 0 &&
                           kernel->fibers().in_running_guard(info->si_addr);
  write_unformatted("fatal: ");
  write_unformatted(is_overflow ? "stack overflow" : signal.name);
  if (fiber != nullptr) {
    write_unformatted(" in the fiber ");
    write_unformatted(fiber->label);
  }
  write_unformatted(is_overflow ? "; raise limits.stack or --stack\n" : "\n");
  ::sigaction(number, &signal.previous, nullptr);
  if (fatal_signal_observer != nullptr) fatal_signal_observer(*info, is_overflow);

  if (info->si_code <= 0 || number == SIGTRAP) ::raise(number);  // A fault recurs by itself.
}

}  // namespace

void observe_fatal_signals(FatalSignalObserver observer) { fatal_signal_observer = observer; }

void log_fatal_signals() {
  static bool is_installed = false;
  if (std::exchange(is_installed, true)) return;
  static std::array<char, 256 << 10> memory;
  stack_t stack{};
  ::sigaltstack(nullptr, &stack);
  if ((stack.ss_flags & SS_DISABLE) != 0) {
    stack = {memory.data(), 0, memory.size()};
    ::sigaltstack(&stack, nullptr);
  }
  struct sigaction action {};
  action.sa_sigaction = &on_fatal_signal;
  action.sa_flags = SA_ONSTACK | SA_SIGINFO | SA_NODEFER;  // The observer may fault too.
  for (FatalSignal& signal : fatal_signals) ::sigaction(signal.number, &action, &signal.previous);
}

}  // namespace ordeal::sim::real
