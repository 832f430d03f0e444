#pragma once
// The amount of work that randomized and exhaustive tests do.

#include <algorithm>
#include <cstdint>
#include <cstdlib>

namespace ordeal {

/// Returns true if slow tests should do about a tenth of their work: with sanitizers, and unless
/// `ORDEAL_TEST_SCALE` is set. Their assertions must hold either way.
inline bool is_quick() {
#ifdef ORDEAL_SANITIZED
  return true;
#else
  const char* const text = std::getenv("ORDEAL_TEST_SCALE");
  return text == nullptr || *text == '\0';
#endif
}

/// Returns the value of `ORDEAL_TEST_SCALE`, or 1 if it is not set. Tests multiply their numbers of
/// seeds and histories by it. `./dev test long` sets it to 1, and the nightly tests to 10.
inline std::uint64_t test_scale() {
  const char* const text = std::getenv("ORDEAL_TEST_SCALE");
  return text == nullptr ? 1 : std::max<std::uint64_t>(1, std::strtoull(text, nullptr, 10));
}

/// Returns true if exhaustive tests should enumerate the next larger size, which takes about a
/// hundred times as long.
inline bool is_large_scale() { return test_scale() >= 100; }

}  // namespace ordeal
