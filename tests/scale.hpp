#pragma once
// The amount of work that randomized and exhaustive tests do.

#include <algorithm>
#include <cstdint>
#include <cstdlib>

namespace ordeal {

/// Returns the value of `ORDEAL_TEST_SCALE`, by which tests multiply their numbers of seeds and
/// histories. It is 1 by default and 10 in the nightly tests.
inline std::uint64_t test_scale() {
  const char* const text = std::getenv("ORDEAL_TEST_SCALE");
  return text == nullptr ? 1 : std::max<std::uint64_t>(1, std::strtoull(text, nullptr, 10));
}

/// Returns true if exhaustive tests should enumerate the next larger size, which takes about a
/// hundred times as long.
inline bool is_large_scale() { return test_scale() >= 100; }

}  // namespace ordeal
