// End-to-end tests of `sim run`, run in-process: verdicts, exit codes, counts, JSON output, sweeps
// and worker processes.

#include <doctest/doctest.h>
#include <sqlite3.h>

#include <algorithm>
#include <nlohmann/json.hpp>

#include "protocols/registry.hpp"
#include "tests/tools/cli_fixtures.hpp"
#include "tools/core/support/style.hpp"

namespace cli_test {
namespace {

using Json = nlohmann::json;

Json without_times(Json document) {
  for (Json& run : document["runs"]) run.erase("wall_ms");
  return document;
}

bool has_model_bounds(const Json& run) {
  return std::any_of(run["checks"].begin(), run["checks"].end(), [](const Json& check) {
    return check["name"] == "linearizable" && !check["models_violated"].empty();
  });
}

TEST_CASE("a pass is three lines, and exit 0") {
  TestDirectory directory;
  const Result result = directory.sim({"run", directory.scenario("plain")});
  CHECK(result.exit == 0);
  CHECK(count_of(result.out, "\n") == 3);
  CHECK(contains(result.out, "✓ plain  seed 1   2.0 s simulated in "));
  CHECK(contains(result.out, "linearizable ✓ 1 key   few-puts ✓"));
  CHECK(last_line(result.out) == "1 passed, 0 failed");
  CHECK(result.err.empty());
}

TEST_CASE("protocol diagnostics appear in the report and JSON, as of the end of the faults") {
  TestDirectory directory;
  const std::string file =
      directory.scenario("diagnostics", "diagnostics", "faults: [{at: 1s, crash: n1}]\n");
  const Result result = directory.sim({"run", file});
  CHECK(result.exit == 0);
  CHECK(contains(result.out, "\n  Where the shelf was:\n    on the floor\n      in the hall\n"));
  CHECK(contains(result.out, "\n  How full the shelf is:\n    board 1\n"));
  CHECK(contains(result.out, "    board 12\n    and 8 more\n"));
  const Json run = Json::parse(directory.sim({"run", file, "--json"}).out)["runs"][0];
  REQUIRE(run["diagnostics"].size() == 2);
  CHECK(run["diagnostics"][0]["title"] == "Where the shelf was");
  CHECK(run["diagnostics"][1]["lines"].size() == 20);
  const std::string silent = directory.scenario("plain");
  CHECK_FALSE(
      Json::parse(directory.sim({"run", silent, "--json"}).out)["runs"][0].contains("diagnostics"));
}

TEST_CASE("a violation report has verdict, witness, reasons and commands; exit 1") {
  TestDirectory directory;
  const std::string file = directory.scenario("stale", "stale", "seeds: 1..50\n");
  const Json many = Json::parse(directory.sim({"run", file, "--json"}).out);
  std::string seed;
  for (const Json& run : many["runs"]) {
    if (run["verdict"] == "violation" && seed.empty())
      seed = std::to_string(run["seed"].get<int>());
  }
  REQUIRE(!seed.empty());
  const Result result = directory.sim({"run", file, "--seed", seed});
  CHECK(result.exit == 1);
  CHECK(contains(result.out, "✗ stale  seed " + seed + "  VIOLATION"));
  CHECK(contains(result.out, "error[LIN00"));
  CHECK(contains(result.out, "check: linearizable (key \"x\")"));
  CHECK(contains(result.out, "← impossible"));
  CHECK(contains(result.out, "  Why it is impossible:\n    1. "));
  CHECK(contains(result.out, "replay   sim replay stale@" + seed));
  CHECK(contains(result.out, "again    sim run stale.yaml --seed " + seed));
  CHECK(last_line(result.out) == "0 passed, 1 failed");
  CHECK(count_of(result.out, "\n") <= 40);
  for (std::size_t at = 0; at < result.out.size();) {
    const std::size_t end = result.out.find('\n', at);
    CHECK(ordeal::tools::columns_of(result.out.substr(at, end - at)) <= 100);
    at = end + 1;
  }
  CHECK(directory.read("runs/stale/" + seed + "/report.txt") == result.out);
  CHECK(contains(result.out, "\n  weakest models violated: "));
  const Json shown = Json::parse(directory.sim({"run", file, "--seed", seed, "--json"}).out);
  CHECK(has_model_bounds(shown["runs"][0]));
  // Failures saved by a sweep contain the same details.
  CHECK(directory.sim({"run", file, "--seeds", "1..20", "-j", "1", "--runs-dir", "swept"}).exit ==
        1);
  CHECK(has_model_bounds(Json::parse(directory.read("swept/stale/" + seed + "/run.json"))));
}

TEST_CASE("the JSON of a violation has its witness and the faults that it needed") {
  const TestDirectory directory(ordeal::protocols::registry());
  directory.write("deposed.yaml",
                  "sim: 1\nscenario: deposed\nnodes: {count: 3, run: raft, variant: "
                  "read_without_heartbeat}\nclients: {count: 4, timeout: 300ms}\n"
                  "workload: {kind: register, rate: 200/s, keys: 1}\n"
                  "time: {run: 6s, recover: 0s}\n"
                  "faults:\n  - {at: 2s, isolate: leader, for: 3s}\n"
                  "  - {at: 5500ms, pause: n1, for: 1ms}\n"
                  "check:\n  - linearizable\n");
  const Json many =
      Json::parse(directory.sim({"run", "deposed.yaml", "--seeds", "20", "--json"}).out);
  const auto is_stale = [](const Json& run) { return run["verdict"] == "violation"; };
  const auto found = std::ranges::find_if(many["runs"], is_stale);
  REQUIRE(found != many["runs"].end());
  const Result single =
      directory.sim({"run", "deposed.yaml", "--seed", (*found)["seed"].dump(), "--json"});
  const Json run = Json::parse(single.out)["runs"][0];
  CAPTURE(run.dump(2));
  CHECK(run["violated"] == "linearizable");
  CHECK(run["line"] == 11);
  const Json& witness = run["checks"][0]["witness"];
  REQUIRE(witness.size() >= 2);
  CHECK(witness == (*found)["checks"][0]["witness"]);  // a sweep reports the same witness
  for (const Json& operation : witness) {
    CHECK(contains(operation["operation"], " x"));
    CHECK(operation["invoked_ns"] < operation["returned_ns"]);
  }
  REQUIRE(run["faults"].size() == 2);
  CHECK(run["faults"][0]["needed"] == true);
  CHECK(run["faults"][1]["needed"] == false);
  CHECK(!(*found)["faults"][0].contains("needed"));  // not determined in a sweep
}

TEST_CASE("a pass shows the strongest satisfied and weakest violated models on request") {
  TestDirectory directory;
  const std::string file = directory.scenario("good");
  const Result plain = directory.sim({"run", file});
  CHECK_FALSE(contains(plain.out, "models satisfied"));
  const Result asked = directory.sim({"run", file, "--classify"});
  CHECK(asked.exit == 0);
  CHECK(contains(asked.out, "\n  strongest models satisfied: linearizable\n"));
}

TEST_CASE("a property violation reports its time and causes") {
  TestDirectory directory;
  const Result result = directory.sim({"run", directory.scenario("claims", "wrong_claim")});
  CHECK(result.exit == 1);
  CHECK(contains(result.out, "error[PRP001]: few-puts: n1 kept 3 values"));
  CHECK(contains(result.out, "First violated at "));
  CHECK(contains(result.out, "  What led to it:\n"));
  CHECK(contains(result.out, "emit Kept{count: 3}"));
}

TEST_CASE("a search stops at the seed that shows it") {
  TestDirectory directory;
  const std::string file =
      directory.scenario("found", "stale", "expect: violation\nseeds: 1..200\n");
  const Result result = directory.sim({"run", file});
  CHECK(result.exit == 0);
  CHECK(contains(result.out, "expected a violation, found at seed "));
  CHECK(contains(result.out, " of 200 seeds"));
  CHECK(contains(result.out, "VIOLATION, as expected"));
  CHECK(last_line(result.out) == "1 passed, 0 failed");
  const Json document = Json::parse(directory.sim({"run", file, "--json"}).out);
  CHECK(document["runs"].size() < 200);
  CHECK(document["runs"].back()["verdict"] == "violation");
}

TEST_CASE("a folder stands for all scenarios below it, in the order of their paths") {
  TestDirectory directory;
  directory.write("kept/b/first.yaml", directory.read(directory.scenario("first")));
  directory.write("kept/a/second.yaml", directory.read(directory.scenario("second")));
  directory.write("kept/notes.txt", "no scenario");
  const Result result = directory.sim({"run", "kept/"});
  CHECK(result.exit == 0);
  CHECK(result.out.find("second  seed 1") < result.out.find("first  seed 1"));
  CHECK(last_line(result.out) == "2 passed, 0 failed");
  CHECK(last_line(directory.sim({"lint", "kept"}).out) == "2 passed, 0 failed");
  CHECK(directory.sim({"run", "runs/first/1"}).exit == 0);  // a run's directory reruns that run
}

TEST_CASE("a folder without scenarios is reported and does not pass") {
  TestDirectory directory;
  directory.write("none/notes.txt", "no scenario");
  const std::string file = directory.scenario("plain");
  for (const std::vector<std::string>& words :
       {std::vector<std::string>{"run", "none"}, {"run", "none", file}, {"lint", "none", file}}) {
    const Result result = directory.sim(words);
    CHECK(result.exit == 2);
    CHECK(contains(result.err, "warning: there is no scenario below none/\n"));
  }
  const Json document =
      Json::parse(directory.sim({"run", "none", "--json", "--junit", "out.xml"}).out);
  CHECK(document["empty_folders"] == Json{"none"});
  CHECK(contains(directory.read("out.xml"), "errors=\"1\""));
  CHECK(document["exit"] == 2);
}

TEST_CASE("sweep results do not depend on the number of processes") {
  TestDirectory directory;
  const std::string file = directory.scenario("same", "stale", "seeds: 1..40\n");
  const Result single = directory.sim({"run", file});
  const Result three = directory.sim({"run", file, "-j", "3"});
  CHECK(single.exit == 1);
  CHECK(three.exit == 1);
  CHECK(text_without_times(three.out) == text_without_times(single.out));
  const Json first = Json::parse(directory.sim({"run", file, "--json"}).out);
  const Json second = Json::parse(directory.sim({"run", file, "--json", "-j", "2"}).out);
  CHECK(without_times(second) == without_times(first));
  CHECK(first["passed"].get<int>() + first["failed"].get<int>() == 40);
  CHECK(first["failed"].get<int>() > 0);
  CHECK(first["passed"].get<int>() > 0);
}

TEST_CASE("a worker crash loses only its current seed") {
  TestDirectory directory;
  const std::string file = directory.scenario("dies", "dies", "seeds: 1..7\n");
  const Result result = directory.sim({"run", file, "-j", "2", "--json"});
  CHECK(result.exit == 3);
  const Json document = Json::parse(result.out);
  REQUIRE(document["runs"].size() == 7);
  for (const Json& run : document["runs"]) {
    const bool dies = run["seed"].get<int>() % 3 == 0;
    CHECK(run["verdict"] == (dies ? "broken" : "pass"));
    if (dies) CHECK(contains(run["title"], "killed by signal 9"));
    if (dies) CHECK(contains(run["crash"]["output"], "shelf: I am dying"));
  }
  const Result page = directory.sim({"run", file, "-j", "2"});
  CHECK(contains(page.out, "! dies  seed 3  BROKEN"));
  CHECK(last_line(page.out) == "5 passed, 2 failed");
}

TEST_CASE("the JSON output is one complete document") {
  TestDirectory directory;
  const std::string file =
      directory.scenario("json", "", "faults:\n  - {at: 1s, pause: n1, for: 10ms}\n");
  const Json document = Json::parse(directory.sim({"run", file, "--json"}).out);
  CHECK(document["format"] == "sim-run");
  CHECK(document["version"] == 1);
  CHECK(document["passed"] == 1);
  CHECK(document["failed"] == 0);
  CHECK(document["exit"] == 0);
  const Json& run = document["runs"].at(0);
  CHECK(run["scenario"] == "json");
  CHECK(run["seed"] == 1);
  CHECK(run["verdict"] == "pass");
  CHECK(run["digest"].get<std::string>().size() == 16);
  CHECK(run["simulated_ns"] == 2'000'000'000);
  CHECK(run["operations"].get<int>() > 50);
  CHECK(run["faults"].at(0)["kind"] == "pause");
  CHECK(run["checks"].size() == 2);
  const Result lines = directory.sim({"run", file, "--format", "jsonl", "--seeds", "1..3"});
  CHECK(count_of(lines.out, "\n") == 3);
  const Json asked = Json::parse(directory.sim({"run", file, "--json", "--decisions"}).out);
  CHECK(asked["runs"][0]["decisions"].size() > 100);
}

TEST_CASE("decisions can be listed and overridden, and bad overrides are reported") {
  TestDirectory directory;
  const std::string file =
      directory.scenario("random", "", "faults:\n  - {at: 1s, pause: any, for: 10ms}\n");
  const Result listed = directory.sim({"run", file, "--decisions"});
  CHECK(contains(listed.out, "faults/1/happens = true\n"));
  const Result replaced =
      directory.sim({"run", file, "--decisions", "--override", "faults/1/happens=false"});
  CHECK(contains(replaced.out, "faults/1/happens = false (overridden)\n"));
  const Result missed = directory.sim({"run", file, "--override", "faults/1/hapens=false"});
  CHECK(missed.exit == 0);
  CHECK(contains(missed.err, "matched no decision"));
  CHECK(contains(missed.err, "did you mean \"faults/1/happens\"?"));
  const Result misread = directory.sim({"run", file, "--override", "faults/1/happens=maybe"});
  CHECK(misread.exit == 64);
  CHECK(contains(misread.err, "error[CLI009]: the override faults/1/happens=maybe cannot be read"));
  CHECK(last_line(misread.out) == "0 passed, 0 failed");
  const Result many =
      directory.sim({"run", file, "--seeds", "1..4", "--override", "faults/1/happens=maybe"});
  CHECK(many.exit == 64);
  const Result signs = directory.sim({"run", file, "--override", "faults/1/happens=a=b"});
  CHECK(contains(signs.err, "the override faults/1/happens=a=b cannot be read"));
  const std::string own = directory.scenario("own", "",
                                             "faults:\n  - {at: 1s, pause: any, for: 1ms}\n"
                                             "override: {faults/1/happens: maybe}\n");
  CHECK(directory.sim({"run", own}).exit == 65);
  const Result twice = directory.sim({"run", file, file, "--override", "unused/name=1"});
  CHECK(count_of(twice.err, "matched no decision") == 1);
}

TEST_CASE("nondeterminism is found by the second run, and located") {
  TestDirectory directory;
  const Result result = directory.sim({"run", directory.scenario("fickle", "fickle")});
  CHECK(result.exit == 3);
  CHECK(contains(result.out, "! fickle  seed 1  BROKEN"));
  CHECK(contains(result.out, "nondeterminism"));
  CHECK(contains(result.out, "Event "));
}

TEST_CASE("several scenarios share one count, and the worst result is reported") {
  TestDirectory directory;
  const std::string good = directory.scenario("good");
  const std::string bad = directory.scenario("bad", "wrong_claim");
  const std::string broken = directory.scenario("broken", "throws");
  const Result result = directory.sim({"run", good, bad, broken});
  CHECK(result.exit == 1);
  CHECK(last_line(result.out) == "1 passed, 2 failed");
  CHECK(directory.sim({"run", good, broken}).exit == 3);
  const Result quiet = directory.sim({"run", good, bad, "-q"});
  CHECK(count_of(quiet.out, "\n") <= 4);
}

TEST_CASE("the campaign has one row for every seed") {
  TestDirectory directory;
  const std::string file = directory.scenario("rows", "stale", "seeds: 1..30\n");
  directory.sim({"run", file});
  directory.sim({"run", file, "-j", "2"});
  directory.sim({"run", file, "--seeds", "9", "--set", "clients.count=2"});  // distinct runs
  sqlite3* database = nullptr;
  REQUIRE(sqlite3_open((directory.path() / "runs/campaign.sqlite").c_str(), &database) ==
          SQLITE_OK);
  sqlite3_stmt* count = nullptr;
  sqlite3_prepare_v2(database,
                     "SELECT count(*), sum(verdict='violation'), sum(code LIKE 'LIN%') FROM runs "
                     "WHERE scenario='rows'",
                     -1, &count, nullptr);
  REQUIRE(sqlite3_step(count) == SQLITE_ROW);
  CHECK(sqlite3_column_int(count, 0) == 39);
  CHECK(sqlite3_column_int(count, 1) > 0);
  CHECK(sqlite3_column_int(count, 1) == sqlite3_column_int(count, 2));
  sqlite3_finalize(count);
  sqlite3_close(database);
}

}  // namespace
}  // namespace cli_test
