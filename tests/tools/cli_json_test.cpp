// Tests that `--json` prints one document with a format and a version, and nothing else.

#include <doctest/doctest.h>

#include <nlohmann/json.hpp>

#include "tests/tools/cli_fixtures.hpp"
#include "tools/core/cli/invocation.hpp"

namespace cli_test {
namespace {

// Runs `line` with --json, and returns the document, which must have this `format`.
nlohmann::json json_output(const TestDirectory& directory, const std::string& line,
                           const std::string& format) {
  const Result result = directory.sim(ordeal::tools::words_of(line + " --json"));
  CAPTURE(line);
  CAPTURE(result.err);
  nlohmann::json document = nlohmann::json::parse(result.out);
  CHECK(document["format"] == format);
  CHECK(document["version"] == 1);
  return document;
}

TEST_CASE("the commands that examine a failure print JSON") {
  TestDirectory directory;
  REQUIRE(directory.sim({"run", directory.scenario("bad", "wrong_claim")}).exit == 1);
  const auto shrunk = json_output(directory, "shrink @last", "sim-shrink");
  CHECK(directory.has(shrunk["file"]));
  CHECK(shrunk["run"]["verdict"] == "violation");
  const auto explained = json_output(directory, "explain @last", "sim-explain");
  CHECK(explained["run"]["verdict"] == "violation");
  CHECK(explained["causes"].is_array());
  CHECK(directory.has(json_output(directory, "open @last -j 1", "sim-open")["file"]));
  CHECK(json_output(directory, "keep @last", "sim-keep")["already_kept"] == false);
  CHECK(json_output(directory, "replay @last", "sim-replay")["identical"] == true);
}

TEST_CASE("a trace and its causal queries are JSON") {
  TestDirectory directory;
  directory.scenario("good");
  const auto trace = [&](const std::string& flags) {
    return json_output(directory, "trace good.yaml " + flags, "sim-trace");
  };
  const auto delivery = trace("--only deliver --causal")["events"][0];
  CHECK(delivery["lamport"] == 1);
  const std::string received = delivery["i"].dump(), sent = delivery["cause"][0].dump();
  CHECK(trace("--between " + sent + ',' + received)["relation"] == "before");
  CHECK(trace("--between " + received + ',' + sent)["relation"] == "after");
  CHECK(!trace("--history " + received)["events"].empty());
  CHECK(trace("--since 1h")["events"].empty());
}

TEST_CASE("all three kinds of comparison print JSON") {
  TestDirectory directory;
  directory.scenario("good");
  const std::string line = "compare good.yaml --set workload.rate=20/s";
  const auto runs = json_output(directory, line, "sim-compare");
  CHECK(runs["differences"][0]["key"] == "workload.rate");
  CHECK(runs["divergence"]["event"].is_number());
  CHECK(runs["metrics"][0]["a"].is_number());
  CHECK(json_output(directory, line + " --seeds 2", "sim-compare")["b"]["verdicts"]["pass"] == 2);
  const auto sweep = json_output(directory, "compare good.yaml --vary clients.count=1,2 --seeds 1",
                                 "sim-parameter-sweep");
  CHECK(sweep["rows"].size() == 2);
}

TEST_CASE("lists, lint and the version are JSON") {
  TestDirectory directory;
  REQUIRE(directory.sim({"run", directory.scenario("good")}).exit == 0);
  CHECK(json_output(directory, "list protocols", "sim-list")["protocols"][0]["name"] == "shelf");
  CHECK(!json_output(directory, "list formats", "sim-list")["formats"].empty());
  CHECK(json_output(directory, "list runs", "sim-campaign")["total"]["runs"] == 1);
  CHECK(json_output(directory, "lint good.yaml", "sim-lint")["passed"] == 1);
  CHECK(json_output(directory, "version", "sim-version")["sim"].is_string());
}

}  // namespace
}  // namespace cli_test
