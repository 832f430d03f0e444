#pragma once
// Provides a crash handler for errors from which the process cannot recover: a fiber overflowing
// into its stack's guard page, or an exception escaping a destructor or noexcept function. The
// handler reports the position in the run and exits. Only the owner of the process (a command or a
// test) should install it, never a library.

#include <csignal>

#include "sim/core/failure.hpp"

namespace ordeal::sim {

class Kernel;

/// Installs the crash handler on the constructing thread for the lifetime of this object. If the
/// fiber that `kernel` is running touches its guard page or calls std::terminate, the handler
/// writes a line in the format of Failure::text() to stderr and exits with kExitCode. Other memory
/// faults go to the previously installed handler.
///
/// Each thread may have one instance at a time. The signal handlers are process-wide and stay
/// installed; on a thread without an instance they forward to the previous handlers.
class FatalErrorReporter {
 public:
  static constexpr int kExitCode = 3;
  /// An optional callback that reports more before the process exits. It runs inside the signal
  /// handler, after the failure line has been written.
  using Callback = void (*)(const Kernel& kernel, FailureKind kind, const char* message);

  /// REQUIRES: `kernel` outlives this object, and this thread has no other instance.
  explicit FatalErrorReporter(const Kernel& kernel, Callback callback = nullptr);
  FatalErrorReporter(const FatalErrorReporter&) = delete;
  FatalErrorReporter& operator=(const FatalErrorReporter&) = delete;
  /// REQUIRES: called on the constructing thread.
  ~FatalErrorReporter();

  /// Writes the failure and the current position in the run to stderr, in the format of
  /// Failure::text(). Async-signal-safe.
  static void write_failure(const Kernel& kernel, FailureKind kind, const char* message);

 private:
  stack_t stack_before_{};
  void* stack_ = nullptr;  // Alternate signal stack, since the faulting stack is full.
};

}  // namespace ordeal::sim
