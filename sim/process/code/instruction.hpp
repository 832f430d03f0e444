#pragma once
// Decodes x86-64 instructions, and emulates those whose results depend on the host's processor.
// This is the only code that uses the decoder, Zydis.

#include <cstdint>
#include <optional>
#include <set>
#include <string_view>
#include <vector>

#include "sim/process/platform/tracee.hpp"

namespace ordeal::sim::process {

inline constexpr std::size_t kInstructionBytesMax = 15;
inline constexpr std::uint8_t kBreakpoint = 0xcc;  ///< `int3`

struct Instruction {
  enum class Kind : std::uint8_t {
    // These always trap.
    cpuid,
    hardware_random,   ///< `rdrand` or `rdseed`.
    processor_number,  ///< `rdpid`.
    spin_hint,         ///< `pause`.
    // A thread may be paused before these.
    atomic,
    lock_call,  ///< A call of, or a jump to, a function such as pthread_mutex_lock().
    system_call,
    other,
  };

  bool is_emulated() const { return kind <= Kind::spin_hint; }
  bool is_synchronizing() const { return !is_emulated() && kind != Kind::other; }
  bool is_return() const { return bytes == 0xc3 && size == 1; }
  /// Returns the function that it calls, or nullopt unless it is a direct call.
  std::optional<Address> call_target() const {
    if ((bytes & 0xff) != 0xe8) return std::nullopt;
    return address + size + static_cast<Address>(static_cast<std::int32_t>(bytes >> 8));
  }

  Address address = 0;
  Kind kind = Kind::other;
  std::uint8_t size = 0;
  std::uint64_t bytes = 0;  ///< The first `size` bytes of the code, but at most eight.
};

/// Decodes the instruction at the start of `code`, which is at `address`. `lock_functions` holds
/// the addresses of such functions and of pointers to them. Returns nullopt for invalid code.
std::optional<Instruction> decode(std::string_view code, Address address,
                                  const std::set<Address>& lock_functions = {});

/// Returns the memory that the instruction at the start of `code` may read or write if it is
/// executed with `registers`. Returns nullopt if that is unknown, if the instruction enters the
/// kernel, or if it could detect that it is being single-stepped.
std::optional<std::vector<iovec>> accessed_memory(std::string_view code,
                                                  user_regs_struct registers);

/// Sets `registers` as `cpuid` would on the simulated processor. That has one core, and of the
/// host's features only x86-64-v3, AES and PCLMULQDQ. It has no `rdrand` and no `rdseed`.
/// Source: AMD64 Architecture Programmer's Manual, volume 3.
void emulate_cpuid(user_regs_struct& registers);
/// Sets `registers` as `instruction`, of the kind `hardware_random`, would if it returned `bits`.
void emulate_random(const Instruction& instruction, std::uint64_t bits,
                    user_regs_struct& registers);
/// Sets `registers` as `instruction`, of the kind `processor_number`, would on processor 0.
void emulate_processor_number(const Instruction& instruction, user_regs_struct& registers);

/// If `code` begins with `rdtsc` or `rdtscp`, returns the registers after that instruction, for a
/// counter of 2 GHz at the time `now`. Otherwise returns nullopt.
std::optional<user_regs_struct> emulate_time_stamp_counter(std::uint64_t code, Duration now,
                                                           user_regs_struct registers);

}  // namespace ordeal::sim::process
