#pragma once
// Builds the vDSO through which traced programs read the simulated clock without a system call.
// Programs find it through AT_SYSINFO_EHDR, so it serves glibc, musl, static programs and Go alike.
// Source: vdso(7).

#include <cstdint>
#include <string>

namespace ordeal::sim::process {

/// The clock of one host. It is shared between the tracer and all processes of the host.
struct SharedClock {
  std::int64_t monotonic_ns;
  std::int64_t wall_offset_ns;  ///< The wall clock minus the monotonic clock.
  /// The vDSO makes a system call once this is used up, so that a loop on the clock is preempted.
  std::int64_t reads_left;
};

/// The time that one read of the clock takes. A loop that waits for the clock therefore ends.
inline constexpr std::int64_t kClockReadNs = 100;
inline constexpr std::uint64_t kPageBytes = 4096;
/// Every process maps the clock file here. The first page is the SharedClock, the second is the
/// vDSO, and the third holds arguments of the system calls that the tracer makes for the process.
inline constexpr std::uint64_t kClockAddress = 0x6f0000000000;
inline constexpr std::uint64_t kVdsoAddress = kClockAddress + kPageBytes;
inline constexpr std::uint64_t kScratchAddress = kVdsoAddress + kPageBytes;
inline constexpr std::uint64_t kClockFileBytes = 3 * kPageBytes;
inline constexpr const char* kClockFile = "/dev/.clock";

/// Returns the initial contents of the clock file.
std::string clock_file_contents();

}  // namespace ordeal::sim::process
