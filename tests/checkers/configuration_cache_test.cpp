// Tests that the configuration cache never confuses two different configurations.

#include "checkers/linearizability/configuration_cache.hpp"

#include <doctest/doctest.h>

#include <array>

namespace ordeal::checkers::testing::configuration_cache_test {

using Visit = ConfigurationCache::Visit;

TEST_CASE("configurations with the same hash are distinguished") {
  // With this many configurations, some collide in the 32 hash bits that the index uses.
  ConfigurationCache cache(1, 0, std::uint64_t{1} << 30);
  constexpr std::uint32_t kMany = 400'000;
  std::uint32_t inserted = 0;
  for (std::uint32_t i = 0; i < kMany; ++i) {
    const std::array<std::uint64_t, 1> live = {i % 7};
    inserted += cache.visit(i, i % 13, live, {}) == Visit::inserted;
  }
  CHECK(inserted == kMany);
  CHECK(cache.size() == kMany);
  const std::array<std::uint64_t, 1> live = {5 % 7};
  CHECK(cache.visit(5, 5, live, {}) == Visit::seen);
  CHECK(cache.visit(5, 6, live, {}) == Visit::inserted);
}

TEST_CASE("the cache subsumes configurations that used more optional operations, not fewer") {
  ConfigurationCache cache(0, 1, std::uint64_t{1} << 20);
  const auto visit = [&](std::uint64_t used) {
    const std::array<std::uint64_t, 1> words = {used};
    return cache.visit(1, 1, {}, words);
  };
  CHECK(visit(0b0110) == Visit::inserted);
  CHECK(visit(0b0110) == Visit::seen);
  CHECK(visit(0b1110) == Visit::seen);
  CHECK(visit(0b0101) == Visit::inserted);
  CHECK(visit(0b0010) == Visit::inserted);
  CHECK(visit(0b0011) == Visit::seen);
  CHECK(cache.size() == 3);
}

TEST_CASE("a full cache returns kFull") {
  ConfigurationCache cache(0, 0, 1000);
  Visit latest = Visit::inserted;
  std::uint32_t kept = 0;
  for (std::uint32_t i = 0; i < 1000 && latest == Visit::inserted; ++i) {
    latest = cache.visit(i, 0, {}, {});
    kept += latest == Visit::inserted;
  }
  CHECK(latest == Visit::full);
  CHECK(kept > 10);
  CHECK(kept < 125);
}

}  // namespace ordeal::checkers::testing::configuration_cache_test
