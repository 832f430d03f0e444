#pragma once

#include <cstdint>

namespace ordeal::checkers {

/// The parameters of a semaphore or a rate limiter. They apply to each key. Zero means not given.
struct Quota {
  /// The largest number of permits in a parameter or an operation. It keeps sums from overflowing.
  static constexpr std::int64_t kPermitsMax = 1'000'000'000;

  std::int64_t permits = 0;    ///< held at once (semaphore), or granted per window (rate limit)
  std::int64_t lease_ns = 0;   ///< semaphore: a permit may expire this long after it was requested
  std::int64_t window_ns = 0;  ///< rate limit
  std::int64_t burst = 0;      ///< rate limit: the capacity of a token bucket; by default `permits`
};

}  // namespace ordeal::checkers
