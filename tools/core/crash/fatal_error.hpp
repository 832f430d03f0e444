#pragma once
// Describes an error that ends or hangs the process: a failed assertion, a fatal signal, a
// sanitizer's report, a stack overflow, a call of exit() or a stall.

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "sim/core/backtrace.hpp"
#include "sim/core/failure.hpp"
#include "sim/core/loaded_objects.hpp"
#include "tools/core/support/forked_task.hpp"

namespace ordeal::tools {

/// The cause in the key of a call of exit().
inline constexpr const char* kExitCause =
    "the code under test exited the process that it shares with the simulator";

/// The facts that a signal handler can record without allocating. Trivially copyable, so that a
/// dying process can leave it in shared memory.
struct FatalError {
  sim::FailureKind kind = sim::FailureKind::signal;
  int signal = 0;                         ///< For FailureKind::signal.
  std::optional<std::uintptr_t> address;  ///< Of an invalid memory access.
  sim::NodeId node = sim::kNoNode;        ///< The node whose code was executing.
  bool is_after_last_event = false;       ///< In a final check, or in the destruction of the nodes.
  std::array<char, 256> message{};        ///< Null-terminated; may be empty.
  std::array<char, 256> location{};       ///< "FILE:LINE", if a sanitizer provided it.
  sim::Backtrace backtrace;
};

/// Sets the kind, message, stack and location of `failure` from `error`. `output` is the text that
/// the code wrote just before the error, which includes the message of a failed assertion.
/// For `objects`, see symbolize().
void describe(const FatalError& error, std::string output, sim::Failure& failure,
              const sim::LoadedObjects* objects = nullptr);

/// Describes `end`, e.g. "was killed by signal 9 (Killed)" or "ended with exit code 1".
std::string process_end_text(ProcessEnd end);

}  // namespace ordeal::tools
