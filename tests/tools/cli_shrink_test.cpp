// Tests how minimal counterexamples reach the user: in the report, as a file and through `sim
// shrink`.

#include <doctest/doctest.h>

#include "tests/tools/cli_shelf.hpp"

namespace cli_test {
namespace {

TEST_CASE(
    "a violation's page tells the smallest run that breaks the same, and keeps it as a file") {
  Workplace place;
  const Result result = place.sim({"run", place.scenario("bad", "wrong_claim")});
  CHECK(contains(result.out,
                 "  The same breaks with 3 operations on 1 node; without any one of them"));
  CHECK(contains(result.out, "  smaller  sim run runs/bad/1/small.yaml\n"));
  const std::string small = place.read("runs/bad/1/small.yaml");
  CHECK(contains(small, "luck: none"));
  CHECK(count_of(small, "begin: write") == 3);
  for (const char* seed : {"1", "2"}) {
    const Result again =
        place.sim({"run", "runs/bad/1/small.yaml", "--seed", seed, "--keep", "none"});
    CHECK(contains(again.out, "VIOLATION"));
    CHECK(contains(again.out, "  What happened:\n"));
    CHECK(count_of(again.out, "  write x = ") == 3);
    CHECK(again.exit == 1);
  }
}

TEST_CASE("sim shrink says what it found, and where it is") {
  Workplace place;
  const std::string file = place.scenario("bad", "wrong_claim");
  SUBCASE("of a scenario and a seed, beside the user") {
    const Result result = place.sim({"shrink", file + "@7"});
    CHECK(result.exit == 0);
    CHECK(contains(result.out, "The same breaks with 3 operations"));
    CHECK(place.has("bad.small.yaml"));
  }
  SUBCASE("of a kept run, into its folder") {
    place.sim({"run", file, "--quiet"});
    CHECK_FALSE(place.has("runs/bad/1/small.yaml"));
    CHECK(place.sim({"shrink", "@last"}).exit == 0);
    CHECK(place.has("runs/bad/1/small.yaml"));
  }
  SUBCASE("where it is told to") {
    CHECK(place.sim({"shrink", file, "--output", "here.yaml"}).exit == 0);
    CHECK(place.has("here.yaml"));
    CHECK(place.sim({"shrink", file, "--output", "no/such/folder.yaml"}).exit == 74);
  }
}

TEST_CASE("there is nothing to make smaller where nothing broke") {
  Workplace place;
  const Result result = place.sim({"shrink", place.scenario("good")});
  CHECK(result.exit == 66);
  CHECK(contains(result.err, "error[RUN002]: good.yaml ends in pass: there is no violation"));
}

}  // namespace
}  // namespace cli_test
