#pragma once
// Defines the hash functions behind all decisions and trace digests. They are implemented here
// because their values determine the run that a seed produces, and so must never vary with the
// library, compiler or machine.

#include <bit>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <string_view>
#include <type_traits>

namespace ordeal::sim {

__extension__ using uint128 = unsigned __int128;
__extension__ using int128 = __int128;

/// The bijective 64-bit finalizer of splitmix64 (Steele et al. 2014). Flipping any input bit flips
/// each output bit with probability close to 1/2, which the tests measure.
[[gnu::always_inline]] constexpr std::uint64_t mix(std::uint64_t x) {
  x ^= x >> 30;
  x *= 0xbf58476d1ce4e5b9ULL;
  x ^= x >> 27;
  x *= 0x94d049bb133111ebULL;
  return x ^ (x >> 31);
}

/// Combines `value` into the hash `h`. The order matters: fold(fold(h, a), b) differs from
/// fold(fold(h, b), a). It is always inlined, because GCC stops inlining in a large unity unit.
[[gnu::always_inline]] constexpr std::uint64_t fold(std::uint64_t h, std::uint64_t value) {
  return mix(h * 0x9e3779b97f4a7c15ULL + value + 0x632be59bd9b4e019ULL);
}

/// Loads `count` bytes, at most eight, as a little-endian integer on any platform.
constexpr std::uint64_t word_of_bytes(const char* bytes, std::size_t count) {
  std::uint64_t word = 0;
  if (count == 8 && !std::is_constant_evaluated() && std::endian::native == std::endian::little) {
    std::memcpy(&word, bytes, 8);
    return word;
  }
  for (std::size_t i = 0; i < count; ++i) {
    word |= static_cast<std::uint64_t>(static_cast<unsigned char>(bytes[i])) << (8 * i);
  }
  return word;
}

/// Returns a hash of `bytes` that is the same on every platform, regardless of byte order.
constexpr std::uint64_t hash_bytes(std::string_view bytes) {
  std::uint64_t h = 0x51afd7ed558ccd00ULL ^ bytes.size();
  std::size_t at = 0;
  for (; at + 8 <= bytes.size(); at += 8) h = fold(h, word_of_bytes(bytes.data() + at, 8));
  return fold(h, word_of_bytes(bytes.data() + at, bytes.size() - at));
}

}  // namespace ordeal::sim
