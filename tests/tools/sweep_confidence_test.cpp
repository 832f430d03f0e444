// Tests the statistical confidence given by a sweep without failures, and the evidence needed to
// consider a failure fixed.

#include "tools/core/report/sweep_confidence.hpp"

#include <doctest/doctest.h>

#include "tests/tools/cli_fixtures.hpp"

namespace cli_test {
namespace {

TEST_CASE("the confidence of a clean sweep follows the binomial distribution") {
  using namespace ordeal::tools;
  CHECK(failure_bound(300) == doctest::Approx(0.00994).epsilon(0.01));
  CHECK(failure_bound(1) == doctest::Approx(0.95));
  CHECK(clean_seeds_needed(1, 100) == 299);
  CHECK(clean_seeds_needed(1, 2) == 5);
  CHECK(clean_seeds_needed(7, 7) == 1);
}

TEST_CASE("a sweep reports its confidence and the clean seeds needed to rule out a failure") {
  TestDirectory place;
  const Result clean = place.sim({"run", place.scenario("plain"), "--seeds", "1..60"});
  CHECK(contains(clean.out, "\n  at most 4.9% of all seeds fail (95%)\n"));
  const Result failing = place.sim({"run", place.scenario("stale", "stale"), "--seeds", "1..60"});
  CHECK(contains(failing.out, "\n  to confirm a fix, "));
}

}  // namespace
}  // namespace cli_test
