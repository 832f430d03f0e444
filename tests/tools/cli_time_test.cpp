// Tests `sim run --for`, a sweep with a wall-clock limit. The limit affects only the number of
// seeds that run.

#include <doctest/doctest.h>

#include <nlohmann/json.hpp>

#include "tests/tools/cli_fixtures.hpp"
#include "tools/core/cli/run_flags.hpp"

namespace cli_test {
namespace {

using Json = nlohmann::json;
using ordeal::tools::SeedRange;
using ordeal::tools::seeds_of_day;

std::string range_text(SeedRange range) {
  return std::to_string(range.first) + ".." + std::to_string(range.last);
}

SeedRange today() { return seeds_of_day(std::chrono::system_clock::now()); }

double seconds_of(const std::function<void()>& work) {
  const auto begin = std::chrono::steady_clock::now();
  work();
  return std::chrono::duration<double>(std::chrono::steady_clock::now() - begin).count();
}

TEST_CASE("each day has its own seeds, which encode the date") {
  using namespace std::chrono;
  const sys_days day = year(2026) / December / 23;
  CHECK(range_text(seeds_of_day(day)) == "2612230000001..2612239999999");
  CHECK(range_text(seeds_of_day(day + hours(24) - seconds(1))) == "2612230000001..2612239999999");
  CHECK(range_text(seeds_of_day(day + hours(24))) == "2612240000001..2612249999999");
}

TEST_CASE("--for divides its time and starts with the day's seeds, which are reproducible") {
  TestDirectory directory;
  const std::string first = directory.scenario("first");
  const std::string second = directory.scenario("second");
  const std::string search =
      directory.scenario("search", "wrong_claim", "expect: violation\nseeds: 1..200\n");
  const std::string bounds = range_text(today());
  Result result;
  const double seconds = seconds_of([&] {
    result = directory.sim({"run", first, second, search, "--for", "1s", "--json"});
  });
  if (bounds != range_text(today())) return;  // the date changed during the test
  CHECK(result.exit == 0);
  CHECK(seconds > 0.9);
  const Json document = Json::parse(result.out);
  const Json& scenarios = document["scenarios"];
  REQUIRE(scenarios.size() == 3);
  CHECK(scenarios[0]["scenario"] == "search");  // leaves its time to the other scenarios
  CHECK(scenarios[0]["seeds"] == "1..200");
  for (const std::size_t i : {std::size_t{1}, std::size_t{2}}) {
    const std::string seeds = scenarios[i]["seeds"];
    CHECK(seeds.substr(0, 13) == bounds.substr(0, 13));
    CHECK(scenarios[i]["run"] >= 1);
    const Result again = directory.sim({"run", scenarios[i]["file"], "--seeds", seeds, "--json"});
    CHECK(Json::parse(again.out)["digest_of_digests"] == scenarios[i]["digest_of_digests"]);
  }
}

TEST_CASE("every scenario runs at least one seed, and nothing is reported as missing") {
  TestDirectory directory;
  const Result result = directory.sim({"run", directory.scenario("a"), directory.scenario("b"),
                                       "--for", "1ns", "--seeds", "5..9000"});
  CHECK(result.exit == 0);
  CHECK(contains(result.out, "✓ a  seed"));
  CHECK(contains(result.out, "✓ b  seed"));
  CHECK(!contains(result.out, "not run"));
  CHECK(!contains(last_line(result.out), "skipped"));
}

TEST_CASE("a scenario without randomness runs once, regardless of the time limit") {
  TestDirectory directory;
  const Result result = directory.sim(
      {"run",
       directory.scenario("plain", "", "randomness: none\nsteps: [{perform: write x = 1}]\n"),
       "--for", "1h"});
  CHECK(result.exit == 0);
  CHECK(last_line(result.out) == "1 passed, 0 failed");
}

TEST_CASE("a timed sweep reports its violations and a command to repeat it") {
  TestDirectory directory;
  const std::string bad = directory.scenario("bad", "wrong_claim");
  const std::string expected = directory.scenario("known", "wrong_claim", "expect: violation\n");
  const std::string searched =
      directory.scenario("searched", "wrong_claim", "expect: violation\nseeds: 1..9\n");
  const Result result =
      directory.sim({"run", bad, expected, searched, "--for", "1s", "--seeds", "7..90000"});
  CHECK(result.exit == 1);
  CHECK(contains(result.out, "  again    sim run bad.yaml --seeds 7.."));
  CHECK(contains(result.out, "✗ bad  seed 7  VIOLATION "));
  CHECK(count_of(result.out, "error[PRP001]") == 1);
}

TEST_CASE("a search that runs out of time has no verdict: exit 2") {
  TestDirectory directory;
  const std::string file =
      directory.scenario("hidden", "", "expect: violation\nseeds: 1..1000000\n");
  const Result result = directory.sim({"run", file, "--for", "100ms"});
  CHECK(result.exit == 2);
  CHECK(contains(result.out, "expected a violation, not found yet, after "));
  CHECK(last_line(result.out) == "0 passed, 0 failed, 1 skipped");
}

}  // namespace
}  // namespace cli_test
