#pragma once
// Builds the vDSO through which traced programs read the simulated clock without a system call.
// Programs find it through AT_SYSINFO_EHDR, so it serves glibc, musl, static programs and Go alike.
// Source: vdso(7).

#include <cstdint>
#include <string>

#include "sim/process/platform/tracee.hpp"

namespace ordeal::sim::process {

/// The clock of one host. It is shared between the tracer and all processes of the host.
struct SharedClock {
  std::int64_t monotonic_ns;
  std::int64_t wall_offset_ns;  ///< The wall clock minus the monotonic clock.
  /// The vDSO makes a system call once this is used up, so that a loop on the clock is preempted.
  std::int64_t reads_left;
};

/// A read of the clock takes 100 ns, so a loop that waits for the clock ends. Of every 16 reads in
/// a row, the last two take 10 us. That ends the loops that repeat a computation of growing size
/// until the clock can measure it. This many reads therefore take about 100 us.
inline constexpr std::int64_t kClockReadsPerCall = 80;
inline constexpr std::uint64_t kPageBytes = 4096;
/// Every process maps the clock file here. The first page is the SharedClock, the second is the
/// vDSO, and the third holds arguments of the system calls that the tracer makes for the process.
inline constexpr std::uint64_t kClockAddress = 0x6f0000000000;
inline constexpr std::uint64_t kVdsoAddress = kClockAddress + kPageBytes;
inline constexpr std::uint64_t kScratchAddress = kVdsoAddress + kPageBytes;
/// The vDSO ends with a `syscall` instruction, for Tracee::execute().
inline constexpr std::uint64_t kSyscallAddress = kScratchAddress - 8;
inline constexpr std::uint64_t kClockFileBytes = 3 * kPageBytes;
inline constexpr const char* kClockFile = "/dev/.clock";

/// Returns the initial contents of the clock file.
std::string clock_file_contents();

/// Gives a program that has just been executed this vDSO, the clock file, and 16 `random_bytes` for
/// AT_RANDOM. Returns the path that was passed to execve(2). Throws std::runtime_error if the
/// program is not for x86-64. If the vDSO `is_hidden`, the program reads the clock by system calls.
std::string install_vdso(Tracee& tracee, const std::string& random_bytes, bool is_hidden);

}  // namespace ordeal::sim::process
