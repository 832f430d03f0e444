// Tests the diagram of a run: the contents of the page, and that generating it has no side effects.

#include <doctest/doctest.h>

#include <filesystem>
#include <nlohmann/json.hpp>

#include "tests/tools/checked_histories.hpp"
#include "tests/tools/cli_fixtures.hpp"

namespace diagram_test {
namespace {

using cli_test::Result;
using cli_test::TestDirectory;
using Json = nlohmann::json;

// Returns the JSON data embedded in the page for its script.
Json data_of(const std::string& page) {
  const std::string begin = "<script type=\"application/json\" id=\"run\">";
  const std::size_t from = page.find(begin) + begin.size();
  return Json::parse(page.substr(from, page.find("</script>", from) - from));
}

TEST_CASE("a failing run is saved with its diagram") {
  TestDirectory directory;
  CHECK(directory.sim({"run", directory.scenario("bad", "wrong_claim")}).exit == 1);
  const std::string page = directory.read("runs/bad/1/report.html");
  CHECK(markup_problem(page) == "");
  CHECK(contains(page, "bad: violation"));
  CHECK(contains(page, "sim run bad.yaml --seed 1"));
  CHECK(contains(page, "Minimal counterexample with 3 operations on 1 node"));
  const Json run = data_of(page);
  CHECK(run["lanes"][0]["name"] == "n1");
  CHECK(run["lanes"][1]["client"] == true);
  const std::size_t events = run["at"].size();
  for (const char* column : {"number", "kind", "node", "peer", "cause", "text"}) {
    CHECK(run[column].size() == events);
  }
  CHECK(run["focus"] < events);
}

TEST_CASE("a report begins with the failure, its cause, its faults and how to reproduce it") {
  TestDirectory directory;
  CHECK(directory.sim({"run", directory.scenario("bad", "stale"), "--seeds", "1..20"}).exit == 1);
  CHECK(directory.sim({"open", "@last", "--output", "a.html"}).exit == 0);
  const std::string page = directory.read("a.html");
  std::size_t last = 0;
  for (const char* part : {"<body>", "class=\"lead\">stale read", "had to return",
                           "Minimal counterexample with", "class=\"command\">sim run ", "<svg"}) {
    const std::size_t found = page.find(part);
    CHECK_MESSAGE(found != std::string::npos, std::string(part));
    CHECK_MESSAGE(found > last, std::string(part));
    last = found;
  }
  CHECK(last < 30'000);
  CHECK(page.find("<canvas>") > page.find("id=\"original\""));
}

TEST_CASE("the diagram of any run is generated on demand, deterministically") {
  TestDirectory directory;
  const std::string file = directory.scenario("good");
  CHECK(directory.sim({"run", file}).exit == 0);
  CHECK_FALSE(directory.has("runs/good/1/report.html"));
  CHECK(directory.sim({"run", file, "--diagram", "one.html", "--keep", "none"}).exit == 0);
  const Result opened = directory.sim({"open", "@last"});
  CHECK(opened.exit == 0);
  CHECK(contains(opened.out, "report.html\n"));
  CHECK(directory.sim({"open", file + "@1"}).exit == 0);
  CHECK(directory.sim({"open", file + "@2"}).exit == 0);
  CHECK(directory.has("good_2.html"));
  CHECK(data_of(directory.read("one.html")) == data_of(directory.read("runs/good/1/report.html")));
}

TEST_CASE("an unwritable diagram changes neither verdict nor exit code") {
  TestDirectory directory;
  const Result good =
      directory.sim({"run", directory.scenario("good"), "--diagram", "no/such/a.html"});
  CHECK(good.exit == 0);
  CHECK(contains(good.err, "the verdict is not affected"));
  const std::string bad = directory.scenario("bad", "wrong_claim");
  CHECK(directory.sim({"run", bad, "--diagram", "no/such/a.html"}).exit == 1);
  CHECK(directory.sim({"open", "@last", "--output", "no/such/a.html"}).exit == 74);
  for (const char* nowhere : {"/dev/full", "good.yaml/a.html", "/proc/a.html"}) {
    const Result lost = directory.sim({"run", "good.yaml", "--diagram", nowhere});
    CHECK(lost.exit == 0);
    CHECK(contains(lost.err, std::string("cannot write ") + nowhere));
    CHECK(directory.sim({"run", bad, "--diagram", nowhere}).exit == 1);
  }
  CHECK(directory.sim({"run", bad, "--runs-dir", "good.yaml/runs"}).exit == 1);
  const Result many = directory.sim({"run", "good.yaml", "--seeds", "1..3", "--diagram", "a.html"});
  CHECK(contains(many.err, "there is no diagram; --seed N shows one"));
}

}  // namespace
}  // namespace diagram_test
