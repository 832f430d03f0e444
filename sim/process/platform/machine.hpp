#pragma once
// Describes the machine that programs see. It is the same on every host, so that a run does not
// depend on the host's kernel or memory.

#include <chrono>
#include <cstdint>

#include "sim/core/time.hpp"

namespace ordeal::sim::process {

/// See uname(2).
inline constexpr const char* kKernelRelease = "6.1.0";
inline constexpr const char* kKernelVersion = "#1 SMP PREEMPT_DYNAMIC Ordeal";

/// Memory is not modeled, so the machine and each process always report the same use.
inline constexpr std::uint64_t kMemoryKib = 4 << 20;
inline constexpr std::uint64_t kUsedMemoryKib = 256 << 10;
inline constexpr std::uint64_t kFreeMemoryKib = kMemoryKib - kUsedMemoryKib;
inline constexpr std::uint64_t kVirtualSizeKib = 64 << 10;
inline constexpr std::uint64_t kResidentSizeKib = 32 << 10;

/// The unit of times(2) and of the times in /proc.
inline constexpr Duration kClockTick = std::chrono::milliseconds(10);

}  // namespace ordeal::sim::process
