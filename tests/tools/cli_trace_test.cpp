// Tests `sim trace`, which shows the events of a run and their causal relations.

#include <doctest/doctest.h>

#include <nlohmann/json.hpp>
#include <sstream>

#include "tests/tools/cli_fixtures.hpp"

namespace cli_test {
namespace {

using Json = nlohmann::json;

TEST_CASE("a trace has every event of the saved run and can be filtered") {
  TestDirectory directory;
  REQUIRE(directory.sim({"run", directory.scenario("plain"), "--seed", "5"}).exit == 0);
  const Json manifest = Json::parse(directory.read("runs/plain/5/run.json"));
  const int events = manifest["events"].get<int>();
  const Result all = directory.sim({"trace", "@last"});
  CHECK(all.exit == 0);
  CHECK(all.err == "");
  CHECK(contains(all.out, "plain  seed 5"));
  CHECK(count_of(all.out, "\n") > events);
  const Result sends = directory.sim({"trace", "plain@5", "--only", "send,deliver"});
  CHECK(contains(sends.out, "  send Get{"));
  CHECK(!contains(sends.out, "  wake"));
  const Result twice = directory.sim({"trace", "plain@5", "--only", "send", "--only", "deliver"});
  // skips the first line, which has the elapsed time
  const auto events_of = [](const Result& result) {
    return result.out.substr(result.out.find('\n'));
  };
  CHECK(events_of(twice) == events_of(sends));
  const Result few = directory.sim({"trace", "plain@5", "--events", "3..7"});
  CHECK(contains(few.out, "5 events of "));
  const Result filtered = directory.sim({"trace", "plain@5", "--node", "n1", "--only", "send"});
  CHECK(contains(filtered.out, "n1 > c1"));
  CHECK(!contains(filtered.out, "c1 > n1"));
  // A run that was not saved is executed on demand.
  CHECK(directory.sim({"trace", "plain.yaml@5"}).out.substr(0, 20) == all.out.substr(0, 20));
}

TEST_CASE("a trace can be limited by time and has one line per event without a terminal") {
  TestDirectory directory;
  REQUIRE(directory.sim({"run", directory.scenario("plain")}).exit == 0);
  const Result part = directory.sim({"trace", "@last", "--since", "1s", "--until", "1.1s"});
  std::istringstream lines(part.out.substr(part.out.find('\n') + 1));
  int events = 0;
  for (std::string line; std::getline(lines, line) && !contains(line, " events of ");) {
    CHECK((contains(line, "  1.0") || contains(line, "  1.100 s")));
    ++events;
  }
  CHECK(events > 3);
  CHECK(contains(directory.sim({"trace", "@last", "--since", "1"}).err, "--since takes a time"));
}

TEST_CASE("a trace is JSON for programs: an event a line, and its message as an object") {
  TestDirectory directory;
  REQUIRE(directory.sim({"run", directory.scenario("plain")}).exit == 0);
  std::istringstream lines(
      directory.sim({"trace", "@last", "--format", "jsonl", "--only", "send"}).out);
  int events = 0;
  for (std::string line; std::getline(lines, line); ++events) {
    const Json event = Json::parse(line);
    CHECK(event["kind"] == "send");
    CHECK(event["message"]["type"].is_string());
  }
  CHECK(events > 3);
  CHECK(contains(directory.sim({"trace", "@last", "--json", "--at", "1s"}).err, "CLI007"));
}

TEST_CASE("a trace shows node states at a given time") {
  TestDirectory directory;
  REQUIRE(directory.sim({"run", directory.scenario("plain")}).exit == 0);
  CHECK(directory.sim({"trace", "@last", "--at", "1s"}).out == "n1  keeper\n");
}

TEST_CASE("clocks stand beside the events, and count those that are shown") {
  TestDirectory directory;
  REQUIRE(directory.sim({"run", directory.scenario("plain")}).exit == 0);
  const Result result = directory.sim({"trace", "@last", "--causal", "--only", "send,deliver"});
  CHECK(contains(result.out, "vector clock"));
  CHECK(contains(result.out, "  L 1    [0,1"));  // the first client sends
  CHECK(contains(result.out, "  L 2    [1,1"));  // the server receives
}

// Returns the numbers of the send and delivery events of the first message from a client to the
// server.
std::pair<std::string, std::string> first_message(const TestDirectory& directory) {
  const std::string out = directory.sim({"trace", "@last", "--only", "send,deliver"}).out;
  const auto number_before = [&](const std::string& part) {
    const std::size_t line = out.rfind('\n', out.find(part)) + 1;
    const std::size_t begin = out.find_first_not_of(' ', line);
    return out.substr(begin, out.find(' ', begin) - begin);
  };
  return {number_before("c1 > n1"), number_before("n1 < c1")};
}

TEST_CASE("a trace shows happened-before relations and the messages behind them") {
  TestDirectory directory;
  REQUIRE(directory.sim({"run", directory.scenario("plain")}).exit == 0);
  const auto [sent, received] = first_message(directory);
  const Result ordered = directory.sim({"trace", "@last", "--between", received + "," + sent});
  CHECK(ordered.exit == 0);
  CHECK(contains(ordered.out, sent + " happened before " + received));
  CHECK(count_of(ordered.out, "c1 > n1") == 2);  // in the query and in the causal path
  const Result history = directory.sim({"trace", "@last", "--history", received});
  CHECK(contains(history.out, "happened before " + received + ":"));
  CHECK(contains(history.out, "c1 > n1"));
  CHECK(!contains(history.out, "n1 > c1"));
  const Result concurrent = directory.sim({"trace", "@last", "--between", "1,2"});
  CHECK(
      contains(concurrent.out, "1 and 2 are concurrent: neither could have influenced the other"));
}

TEST_CASE("invalid trace queries are reported") {
  TestDirectory directory;
  REQUIRE(directory.sim({"run", directory.scenario("plain")}).exit == 0);
  const auto refused = [&](const std::vector<std::string>& words, const std::string& text) {
    std::vector<std::string> command{"trace", "@last"};
    command.insert(command.end(), words.begin(), words.end());
    const Result result = directory.sim(command);
    CHECK(result.exit == 64);
    CHECK(result.out == "");
    CHECK_MESSAGE(contains(result.err, text), result.err);
  };
  refused({"--only", "sent"}, "did you mean \"send\"?");
  refused({"--only", "quux"}, "; the kinds are start, ");
  refused({"--events", "7.."},
          "error[CLI006]: --events takes event numbers, as in --events "
          "12..40, not \"7..\"");
  refused({"--between", "3"}, "--between 12,40");
  refused({"--between", "3,99999999"}, "the run has only");
  refused({"--history", "0"}, "not \"0\"");
  refused({"--node", "n7"}, "the run has no node n7");
  CHECK(directory.sim({"trace", "@last", "--only", "start,hold,step"}).exit == 0);
  CHECK(directory.sim({"trace", "nothing@1"}).exit == 66);
  CHECK(directory.sim({"trace"}).exit == 64);
}

TEST_CASE("the trace of a saved run is made with its overrides") {
  TestDirectory directory;
  const std::string file = directory.scenario("random", "", "faults: [{at: 1s, crash: n1}]\n");
  REQUIRE(directory.sim({"run", file, "--override", "faults/1/happens=false"}).exit == 0);
  const Result result = directory.sim({"trace", "@last", "--only", "fault"});
  CHECK(result.err.empty());
  CHECK(!contains(result.out, "crash n1"));
}

TEST_CASE("a trace that differs from the saved run is reported as different") {
  TestDirectory directory;
  REQUIRE(directory.sim({"run", directory.scenario("plain")}).exit == 0);
  std::string manifest = directory.read("runs/plain/1/run.json");
  const std::string digest = Json::parse(manifest)["digest"];
  manifest.replace(manifest.find(digest), digest.size(), "0123456789abcdef");
  directory.write("runs/plain/1/run.json", manifest);
  const Result result = directory.sim({"trace", "@last"});
  CHECK(result.exit == 0);
  CHECK(contains(result.err, "this is not the trace of the saved run"));
}

}  // namespace
}  // namespace cli_test
