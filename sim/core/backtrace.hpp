#pragma once
// Captures the call stack as code addresses. The addresses differ between builds and processes, so
// they may appear in a report after symbolization, but never in a trace or a verdict.

#include <array>
#include <cstddef>
#include <cstdint>

namespace ordeal::sim {

/// A call stack. Trivially copyable, so that it can be passed through shared memory.
struct Backtrace {
  static constexpr std::size_t kFramesMax = 48;

  /// Returns the innermost frames of the caller's stack. In a signal handler, the stack continues
  /// with the interrupted code. Does not allocate.
  static Backtrace capture();

  /// For each frame, innermost first, an address within the instruction that is executing.
  std::array<std::uintptr_t, kFramesMax> addresses{};
  std::size_t size = 0;
};

}  // namespace ordeal::sim
