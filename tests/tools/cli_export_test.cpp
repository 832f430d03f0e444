// Tests `sim export`, which writes a run in the formats of other tools. The results from those
// tools are recorded in docs/reference/exports.md.

#include <doctest/doctest.h>

#include <map>
#include <nlohmann/json.hpp>
#include <set>
#include <sstream>

#include "tests/tools/cli_fixtures.hpp"

namespace cli_test {
namespace {

using Json = nlohmann::json;

constexpr const char* kCrash = "faults: [{at: 500ms, crash: n1, for: 200ms}]\n";

std::vector<std::string> lines_of(const std::string& text) {
  std::vector<std::string> lines;
  std::istringstream in(text);
  for (std::string line; std::getline(in, line);) lines.push_back(line);
  return lines;
}

Json perfetto_of(TestDirectory& directory) {
  const Result result =
      directory.sim({"export", directory.scenario("crash", "", kCrash), "--format", "perfetto"});
  REQUIRE(result.exit == 0);
  CHECK(result.err == "");
  return Json::parse(result.out)["traceEvents"];
}

TEST_CASE("for Perfetto, an arrow goes from every sending to where the message ended") {
  TestDirectory directory;
  std::map<int, double> sent;
  int ended = 0;
  for (const Json& event : perfetto_of(directory)) {
    if (event["ph"] == "s") CHECK(sent.emplace(event["id"], event["ts"]).second);
    if (event["ph"] != "f") continue;
    ++ended;
    REQUIRE(sent.contains(event["id"]));
    CHECK(sent[event["id"]] <= event["ts"].get<double>());
  }
  const std::string trace = directory.sim({"trace", "crash.yaml"}).out;
  CHECK(sent.size() == static_cast<std::size_t>(count_of(trace, "  send ")));
  CHECK(ended == count_of(trace, "  deliver ") + count_of(trace, "  drop "));
  CHECK(count_of(trace, "  drop ") > 0);
}

TEST_CASE("for Perfetto, no time of a track goes back, and every slice that begins ends") {
  TestDirectory directory;
  std::map<int, double> latest;
  std::map<int, int> open;
  std::set<std::string> names;
  for (const Json& event : perfetto_of(directory)) {
    if (event["ph"] == "M" || event["ph"] == "b" || event["ph"] == "e") continue;
    const int track = event["tid"];
    CHECK(latest[track] <= event["ts"].get<double>());
    latest[track] = event["ts"];
    if (event["ph"] == "B") ++open[track];
    if (event["ph"] == "E") CHECK(--open[track] >= 0);
    if (event.contains("name")) names.insert(event["name"]);
  }
  for (const auto& [track, count] : open) CHECK(count == 0);
  CHECK(names.contains("down"));
  CHECK(names.contains("Get to n1"));
  CHECK(names.contains("Get from c1"));
}

TEST_CASE("for ShiViz, clocks count the events of each machine without gaps") {
  TestDirectory directory;
  const std::string crash = directory.scenario("crash", "", kCrash);
  const auto lines = lines_of(directory.sim({"export", crash, "--format", "shiviz"}).out);
  CHECK(lines[0] == R"((?<time>\S* s) (?<event>.*)\n(?<host>\S*) (?<clock>{.*}))");
  CHECK(lines[1].empty());
  std::map<std::string, int> counted;
  int messages = 0;
  for (std::size_t i = 2; i + 1 < lines.size(); i += 2) {
    const std::size_t blank = lines[i + 1].find(' ');
    const std::string host = lines[i + 1].substr(0, blank);
    const Json clock = Json::parse(lines[i + 1].substr(blank));
    CHECK(clock[host] == ++counted[host]);
    for (const auto& [other, count] : clock.items()) CHECK(count <= counted[other]);
    if (!contains(lines[i], " deliver ")) continue;
    ++messages;
    CHECK(clock.contains(lines[i].substr(lines[i].rfind(' ') + 1)));  // "... from c1"
  }
  CHECK(messages == count_of(directory.sim({"trace", "crash.yaml"}).out, "  deliver "));
}

TEST_CASE("an exported history keeps its verdict") {
  TestDirectory directory;
  for (const char* variant : {"", "stale"}) {
    directory.sim({"run", directory.scenario("shelf", variant, kCrash), "--seed", "3"});
    const auto verdict_of = [&](const std::string& file) {
      const Json check = Json::parse(directory.sim({"check", file, "--json"}).out);
      return std::pair(check["verdict"], check["checker"]);
    };
    const auto verdict = verdict_of("@last");
    CHECK(verdict.first == (variant[0] == '\0' ? "valid" : "invalid"));
    for (const char* format : {"jepsen-edn", "porcupine-json"}) {
      CHECK(directory.sim({"export", "@last", "--format", format, "--output", "out"}).exit == 0);
      CHECK_MESSAGE(verdict_of("out") == verdict, format);
    }
  }
}

TEST_CASE("for Porcupine, returns precede calls with the same timestamp") {
  TestDirectory directory;
  const std::string crash = directory.scenario("crash", "", kCrash);
  std::string text = directory.read(crash);  // make each client send its next request immediately
  text.replace(text.find("rate: 60/s"), 10, "rate: unlimited");
  directory.write(crash, text);
  const Json document = Json::parse(directory.sim({"export", crash, "--format", "porcupine"}).out);
  std::set<std::int64_t> moments;
  std::size_t known = 0;
  for (const Json& operation : document["Operations"]) {
    CHECK(operation["Call"] < operation["Return"]);
    CHECK(moments.insert(operation["Call"].get<std::int64_t>()).second);
    if (operation["Output"] == "unknown") continue;
    ++known;
    CHECK(moments.insert(operation["Return"].get<std::int64_t>()).second);
  }
  CHECK(known > 0);
  CHECK(document["Annotations"][0]["Description"] == "crash n1");
}

TEST_CASE("for OpenTelemetry, an operation is a trace of spans that hang together") {
  TestDirectory directory;
  const std::string crash = directory.scenario("crash", "", kCrash);
  const Result result = directory.sim({"export", crash, "--format", "otlp-json"});
  std::set<std::string> traces, spans;
  for (const std::string& line : lines_of(result.out)) {
    std::set<std::string> parents{""}, here{""};
    std::string trace;
    const Json document = Json::parse(line);
    for (const Json& resource : document["resourceSpans"]) {
      for (const Json& span : resource["scopeSpans"][0]["spans"]) {
        trace = span["traceId"];
        CHECK(trace.size() == 32);
        CHECK(spans.insert(span["spanId"]).second);
        here.insert(span["spanId"]);
        parents.insert(span.value("parentSpanId", ""));
      }
    }
    CHECK(std::ranges::includes(here, parents));
    CHECK(traces.insert(trace).second);
  }
  CHECK(traces.size() == static_cast<std::size_t>(count_of(
                             directory.sim({"trace", "crash.yaml"}).out, "emit Invoked{")));
  CHECK(directory.sim({"export", crash, "--format", "otlp-json"}).out == result.out);
}

TEST_CASE("an impossible export is reported and leaves no file") {
  TestDirectory directory;
  REQUIRE(directory.sim({"run", directory.scenario("plain")}).exit == 0);
  const Result without = directory.sim({"export", "@last"});
  CHECK(without.exit == 64);
  CHECK(contains(without.err, "error[CLI008]: --format is missing: the formats are perfetto, "));
  const Result unknown =
      directory.sim({"export", "@last", "--format", "jepson", "--output", "out"});
  CHECK(unknown.exit == 64);
  CHECK(contains(unknown.err, "jepsen-edn"));
  CHECK(!directory.has("out"));
  const Result lost =
      directory.sim({"export", "@last", "--format", "shiviz", "--output", "no/such/file"});
  CHECK(lost.exit == 74);
  CHECK(contains(lost.err, "error: cannot write no/such/file"));
  const std::string idle = directory.scenario("idle", "", "");
  std::string text = directory.read(idle);
  text.replace(text.find("run: 2s"), 7, "run: 1ms");
  directory.write(idle, text);
  const Result nothing = directory.sim({"export", idle, "--format", "jepsen", "--output", "out"});
  CHECK(nothing.exit == 64);
  CHECK_MESSAGE(contains(nothing.err, "this run has none"), nothing.err);
  CHECK(!directory.has("out"));
}

}  // namespace
}  // namespace cli_test
