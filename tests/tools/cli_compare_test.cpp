// Tests `sim compare` on two runs, and on many seeds of two scenarios.

#include <doctest/doctest.h>

#include "protocols/registry.hpp"
#include "tests/tools/checked_histories.hpp"
#include "tests/tools/cli_fixtures.hpp"

namespace cli_test {
namespace {

TEST_CASE("a run is compared with the same run with one key changed") {
  TestDirectory directory;
  const std::string file = directory.scenario("good");
  const Result result = directory.sim({"compare", file, "--set", "workload.rate=20/s"});
  CHECK(result.exit == 0);
  CHECK(contains(result.out, "A  good.yaml\n"));
  CHECK(contains(result.out, "B  good.yaml --set workload.rate=20/s\n"));
  CHECK(contains(result.out, "      workload.rate: 60/s → 20/s\n"));
  CHECK(count_of(result.out, "operations ok per second") == 1);
  CHECK(contains(result.out, "The runs diverge at event "));
}

TEST_CASE("a run is the same as itself, saved or not") {
  TestDirectory directory;
  const std::string file = directory.scenario("good");
  CHECK(directory.sim({"run", file}).exit == 0);
  const Result result = directory.sim({"compare", "@last", file + "@1"});
  CHECK(result.exit == 0);
  CHECK(contains(result.out, "The scenarios are identical."));
  CHECK(contains(result.out, "The runs are identical: "));
  const Result other = directory.sim({"compare", "@last", file + "@2"});
  CHECK(contains(other.out, "The runs diverge at event "));
}

TEST_CASE("medians over many seeds do not depend on worker count or worker crashes") {
  TestDirectory directory;
  const std::string good = directory.scenario("good");
  const std::string dies = directory.scenario("dies", "dies");
  const auto numbers = [&](const std::string& jobs) {
    const Result result = directory.sim({"compare", good, dies, "--seeds", "6", "-j", jobs});
    CHECK(result.exit == 0);
    CHECK(contains(result.out, "4 pass   2 broken"));
    return result.out.substr(result.out.find("Medians:"));
  };
  const std::string alone = numbers("1");
  CHECK(contains(alone, "of 6 seeds\n"));
  CHECK(alone == numbers("3"));
}

TEST_CASE("the comparison report has the charts of both runs") {
  TestDirectory directory;
  const Result result = directory.sim({"compare", directory.scenario("good"), "--set",
                                       "workload.rate=20/s", "--output", "both.html"});
  CHECK(result.exit == 0);
  const std::string page = directory.read("both.html");
  CHECK(diagram_test::markup_problem(page) == "");
  CHECK(count_of(page, "<div class=\"chart\">") == 8);
  CHECK(contains(page, "workload.rate: 60/s → 20/s"));
  CHECK(
      directory.sim({"compare", "good.yaml@1", "good.yaml@2", "--output", "no/such/a.html"}).exit ==
      74);
}

TEST_CASE("runs that cannot be compared are reported") {
  TestDirectory directory;
  const std::string file = directory.scenario("good");
  CHECK(directory.sim({"compare", file}).exit == 64);
  CHECK(directory.sim({"compare", file, file, "--seeds", "3", "--output", "a.html"}).exit == 64);
  CHECK(directory.sim({"compare", file, "nowhere.yaml"}).exit == 66);
  CHECK(directory.sim({"compare", file, "--set", "workload.rat=20/s"}).exit == 65);
}

TEST_CASE("node states are shown at the point where the runs diverge") {
  TestDirectory directory(ordeal::protocols::registry());
  directory.write("cut.yaml",
                  "# A node is down, another paused.\nsim: 1\nscenario: cut\nabout: A cut.\n"
                  "nodes: {count: 5, run: raft}\nclients: {count: 2, timeout: 1s}\n"
                  "workload: {kind: register, rate: 10/s}\ntime: {run: 5s, recover: 1s}\n"
                  "faults:\n  - {at: 2s, crash: n1}\n  - {at: 2s, pause: n2}\n"
                  "  - {at: 3s, isolate: n3}\n");
  const Result result = directory.sim({"compare", "cut.yaml", "--set", "faults.3.isolate=n4"});
  CHECK(contains(result.out, "      faults.3.isolate: n3 → n4\n"));
  const std::string nodes = result.out.substr(result.out.find("Node states before"));
  CHECK(contains(nodes, "      n1  down\n"));
  CHECK(count_of(nodes, ", paused  log ") == 1);
  CHECK(count_of(nodes, "leader of term ") >= 1);
  CHECK(contains(result.out, "      A     3.000 s  fault isolate n3"));
}

}  // namespace
}  // namespace cli_test
