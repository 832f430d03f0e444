// Tests how minimal counterexamples reach the user: in the report, as a file and through `sim
// shrink`.

#include <doctest/doctest.h>

#include "tests/tools/cli_fixtures.hpp"

namespace cli_test {
namespace {

TEST_CASE("a violation report shows the minimal counterexample and saves it to a file") {
  TestDirectory directory;
  const Result result = directory.sim({"run", directory.scenario("bad", "wrong_claim")});
  CHECK(contains(result.out,
                 "  Minimal counterexample with 3 operations on 1 node; each is required"));
  CHECK(contains(result.out, "  smaller  sim run runs/bad/1/minimal.yaml\n"));
  const std::string small = directory.read("runs/bad/1/minimal.yaml");
  CHECK(contains(small, "randomness: none"));
  CHECK(count_of(small, "begin: write") == 3);
  for (const char* seed : {"1", "2"}) {
    const Result again =
        directory.sim({"run", "runs/bad/1/minimal.yaml", "--seed", seed, "--keep", "none"});
    CHECK(contains(again.out, "VIOLATION"));
    CHECK(contains(again.out, "  What happened:\n"));
    CHECK(count_of(again.out, "  write x = ") == 3);
    CHECK(again.exit == 1);
  }
}

TEST_CASE("sim shrink reports its result and where it is saved") {
  TestDirectory directory;
  const std::string file = directory.scenario("bad", "wrong_claim");
  SUBCASE("a scenario and a seed: saved in the working directory") {
    const Result result = directory.sim({"shrink", file + "@7"});
    CHECK(result.exit == 0);
    CHECK(contains(result.out, "Minimal counterexample with 3 operations"));
    CHECK(directory.has("bad.minimal.yaml"));
  }
  SUBCASE("a saved run: saved in its folder") {
    directory.sim({"run", file, "--quiet"});
    CHECK_FALSE(directory.has("runs/bad/1/minimal.yaml"));
    CHECK(directory.sim({"shrink", "@last"}).exit == 0);
    CHECK(directory.has("runs/bad/1/minimal.yaml"));
  }
  SUBCASE("a specified output path") {
    CHECK(directory.sim({"shrink", file, "--output", "here.yaml"}).exit == 0);
    CHECK(directory.has("here.yaml"));
    CHECK(directory.sim({"shrink", file, "--output", "no/such/folder.yaml"}).exit == 74);
  }
}

TEST_CASE("a passing run cannot be shrunk") {
  TestDirectory directory;
  const Result result = directory.sim({"shrink", directory.scenario("good")});
  CHECK(result.exit == 66);
  CHECK(contains(result.err, "error[RUN002]: good.yaml ends in pass: there is no violation"));
}

}  // namespace
}  // namespace cli_test
