// Tests saved regression scenarios and their states: failing, fixed or stale.

#include <doctest/doctest.h>

#include <nlohmann/json.hpp>

#include "tests/tools/cli_fixtures.hpp"

namespace cli_test {
namespace {

using Json = nlohmann::json;

// A working directory in which the "stale" variant was swept and its first failure saved.
struct SavedFailure : TestDirectory {
  SavedFailure() {
    sim({"run", scenario("old", "stale", "seeds: 1..50\n")});
    kept = sim({"keep", "@last"});
  }
  Result kept;
  const std::string file = "regressions/shelf_stale_read.yaml";
};

std::string with(std::string text, const std::string& line, const std::string& more) {
  return text.insert(text.find(line), more);
}

TEST_CASE_FIXTURE(SavedFailure,
                  "a failure is kept as a scenario that fails by itself and says what broke") {
  REQUIRE(kept.exit == 0);
  CHECK(contains(kept.out, "kept as " + file));
  const std::string text = read(file);
  CHECK(text.starts_with("# linearizable: stale read: "));
  CHECK(contains(text, "# Run it: sim run " + file + "\n"));
  CHECK(contains(text, "guards:\n  breaks: {code: LIN001, check: linearizable}\n  runs: "));
  CHECK(contains(text, "check:\n  - linearizable"));
  CHECK(sim({"lint", file}).exit == 0);
  const Result result = sim({"run", "regressions"});
  CHECK(result.exit == 1);
  CHECK(contains(result.out, "✗ shelf_stale_read  seed "));
  CHECK(contains(result.out, "  FAILS  "));
  CHECK(contains(result.out, "error[LIN001]"));
  CHECK(last_line(result.out) == "0 passed, 1 failed");
}

TEST_CASE_FIXTURE(SavedFailure, "a regression counts as fixed once the bug is removed") {
  const Result result = sim({"run", "regressions", "--set", "nodes.variant=none"});
  CHECK(result.exit == 0);
  CHECK(contains(result.out, "✓ shelf_stale_read  seed "));
  CHECK(contains(result.out, "  FIXED  "));
  CHECK(contains(result.out, "trigger ✓ reached by "));
  CHECK(last_line(result.out) == "1 passed, 0 failed");
  const Json run =
      Json::parse(sim({"run", "regressions", "--set", "nodes.variant=none", "--json"}).out);
  CHECK(run["runs"][0]["regression"] == "fixed");
}

TEST_CASE_FIXTURE(SavedFailure,
                  "a regression that is never on its way to the failure is stale, not green") {
  const std::string text =
      with(read(file), "check:\n", "faults: [{at: 1s, crash: n1, id: fall}]\n");
  write(file, text.substr(0, text.find("guards:")) +
                  "guards: {breaks: linearizable, budget: 20, "
                  "reached: [{fault: fall, node: n1, role: visitor}]}\n");
  const Result result = sim({"run", "regressions", "--set", "nodes.variant=none"});
  CHECK(result.exit == 2);
  CHECK(contains(result.out, "? shelf_stale_read  seed "));
  CHECK(contains(result.out, "  STALE  "));
  CHECK(last_line(result.out) == "0 passed, 0 failed, 1 stale");
  const Json document =
      Json::parse(sim({"run", "regressions", "--set", "nodes.variant=none", "--json"}).out);
  CHECK(document["stale"] == 1);
  CHECK(document["exit"] == 2);
  CHECK(document["runs"][0]["regression"] == "stale");
  CHECK(document["runs"][0]["code"] == "EVD006");
  CHECK(contains(document["runs"][0]["title"], "n1 was not visitor when fault fall began"));
}

TEST_CASE("a failure that an edit has shifted is found again nearby") {
  TestDirectory directory;
  const std::string old = directory.scenario("old", "stale");
  int fails = 1;  // `--quiet` skips shrinking, so the saved scenario still depends on its seed
  while (directory.sim({"run", old, "--seed", std::to_string(fails), "--quiet"}).exit == 0) ++fails;
  int passes = 1;
  while (directory.sim({"run", old, "--seed", std::to_string(passes), "--keep", "none"}).exit !=
         0) {
    ++passes;
  }
  CHECK(directory.sim({"keep", "old@" + std::to_string(fails)}).exit == 0);
  const std::string file = "regressions/shelf_stale_read.yaml";
  const std::string text = directory.read(file);
  const std::size_t seeds = text.find("\nseeds: ") + 1;
  const std::string moved = "seeds: " + std::to_string(passes) + ".." + std::to_string(passes);
  directory.write(file, text.substr(0, seeds == 0 ? text.size() : seeds) + moved + '\n');
  const Result result = directory.sim({"run", file});
  CHECK(result.exit == 1);
  CHECK(contains(result.out, "  FAILS  "));
  CHECK(contains(result.out, "passes after an edit"));
  CHECK(directory.sim({"replay", "@last"}).exit == 0);
}

TEST_CASE_FIXTURE(SavedFailure, "a failure is saved once, and another does not overwrite it") {
  const std::string before = read(file);
  const Result again = sim({"keep", "@last"});
  CHECK(again.exit == 0);
  CHECK(contains(again.out, "this run is kept already: " + file));
  CHECK(sim({"run", "old.yaml", "--set", "clients.count=4", "--quiet"}).exit == 1);
  CHECK(contains(sim({"keep", "@last"}).out, "kept as regressions/shelf_stale_read_2.yaml"));
  CHECK(read(file) == before);
  CHECK(sim({"keep", "@last", "--output", "other/place"}).exit == 0);
  CHECK(has("other/place/shelf_stale_read.yaml"));
}

TEST_CASE("the shrunk version of a failing run is saved; a passing run is not saved") {
  TestDirectory directory;
  CHECK(directory.sim({"run", directory.scenario("plain")}).exit == 0);
  const Result nothing = directory.sim({"keep", "@last"});
  CHECK(nothing.exit == 64);
  CHECK(contains(nothing.err, "error[RUN002]: @last does not fail"));
  directory.write("runs/plain/1/minimal.yaml",
                  directory.read(directory.scenario("small", "wrong_claim")));
  CHECK(contains(directory.sim({"keep", "@last"}).out, "kept as regressions/shelf_few_puts.yaml"));
}

TEST_CASE("a broken run is saved too") {
  TestDirectory directory;
  CHECK(directory.sim({"run", directory.scenario("throws", "throws")}).exit == 3);
  CHECK(directory.sim({"keep", "@last"}).exit == 0);
  const std::string file = "regressions/shelf_uncaught_exception.yaml";
  CHECK(contains(directory.read(file), "breaks: {code: CRS003"));
  CHECK(directory.sim({"run", file}).exit == 3);
  CHECK(directory.sim({"run", file, "--set", "nodes.variant=none"}).exit == 0);
}

}  // namespace
}  // namespace cli_test
