// Tests the hints that suggest a next step to the user.

#include <doctest/doctest.h>

#include "tests/tools/cli_fixtures.hpp"

namespace cli_test {
namespace {

TEST_CASE("a scenario in an unexpected location is suggested by name") {
  TestDirectory directory;
  directory.write("scenarios/here/stale_read.yaml", directory.read(directory.scenario("good")));
  const auto says = [&](const std::string& file) { return directory.sim({"run", file}).err; };
  const std::string meant = "did you mean \"scenarios/here/stale_read.yaml\"?";
  CHECK(contains(says("stale_read"), meant));
  CHECK(contains(says("scenarios/here/stale_raed.yaml"), meant));
  CHECK(contains(says("scenarios/stale_read.yaml"), meant));
  CHECK(contains(says("goood.yaml"), "did you mean \"good.yaml\"?"));
  CHECK(!contains(says("something_else.yaml"), "did you mean"));
}

TEST_CASE("the commands at the end of a report reproduce it") {
  TestDirectory directory;
  const std::string file = directory.scenario("bad", "wrong_claim");
  const Result result = directory.sim({"run", file, "--set", "about=two words", "--override",
                                       "c1/wake/1/order=3", "--runs-dir", "my runs"});
  CHECK(contains(result.out, "  replay   sim replay bad@1 --runs-dir 'my runs'\n"));
  CHECK(contains(result.out,
                 "  again    sim run bad.yaml --seed 1 --set 'about=two words' --override "
                 "c1/wake/1/order=3\n"));
  CHECK(contains(result.out, "  files    my runs/bad/1\n"));
  CHECK(directory.sim({"replay", "bad@1", "--runs-dir", "my runs"}).exit == 0);
}

}  // namespace
}  // namespace cli_test
