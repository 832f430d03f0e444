#pragma once
// Provides an incremental hash for the contents of messages and trace events, which feed the trace
// digest.

#include <cstdint>
#include <string_view>

#include "sim/core/hash.hpp"

namespace ordeal::sim {

/// Accumulates 64-bit words into a 64-bit hash, at about a nanosecond per word. Each step is a
/// bijection of the state, so changing any single word changes the result. The hash does not resist
/// deliberately constructed collisions.
class Hasher {
 public:
  void add(std::uint64_t word) {
    state_ = (state_ ^ word) * 0x9fb21c651e98df25ULL;
    state_ ^= state_ >> 32;
  }
  void add(std::string_view bytes) { add(hash_bytes(bytes)); }
  std::uint64_t finish() const { return mix(state_); }

 private:
  std::uint64_t state_ = 0x243f6a8885a308d3ULL;
};

}  // namespace ordeal::sim
