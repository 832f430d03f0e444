#pragma once
// Explains a crash of a real server on standard error.

#include <csignal>

namespace ordeal::sim::real {

/// Installs handlers for SIGSEGV, SIGBUS, SIGILL, SIGFPE, SIGTRAP and SIGABRT, and an alternate
/// stack for them on the calling thread. A handler writes one line that names the signal, or a
/// stack overflow, and the running fiber. The signal then goes to its previous handler, or ends the
/// process with a core dump as usual. Only the first call has an effect.
void log_fatal_signals();

using FatalSignalObserver = void (*)(const siginfo_t& signal, bool is_stack_overflow);

/// Lets those handlers call `observer`, which must be async-signal-safe. Null removes it.
void observe_fatal_signals(FatalSignalObserver observer);

}  // namespace ordeal::sim::real
