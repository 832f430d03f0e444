// Tests how minimal counterexamples reach the user: in the report, as a file and through `sim
// shrink`.

#include <doctest/doctest.h>

#include <csignal>
#include <sstream>
#include <utility>

#include "tests/tools/cli_fixtures.hpp"
#include "tools/core/cli/cli.hpp"
#include "tools/core/crash/watchdog.hpp"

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

// A stream buffer that raises a signal when it is flushed with the first result in it.
class SignalAtFirstResult : public std::stringbuf {
 public:
  explicit SignalAtFirstResult(int signal) : signal_(signal) {}

 private:
  int sync() override {
    if (signal_ != 0 && contains(str(), " on 1 node")) std::raise(std::exchange(signal_, 0));
    return 0;
  }
  int signal_;
};

TEST_CASE("sim shrink shows its progress, and keeps its best result when it is interrupted") {
  for (const int signal : {SIGINT, SIGTERM}) {
    TestDirectory directory;
    const std::string file = directory.scenario("bad", "wrong_claim");
    std::istringstream in;
    std::ostringstream out;
    SignalAtFirstResult progress(signal);
    std::ostream err(&progress);
    ordeal::tools::Environment env{
        in,    out,   err,
        false, false, [](const std::string&) { return std::optional<std::string>(); }};
    const int exit =
        ordeal::tools::run_cli({"shrink", file, "-j", "1", "--progress", "json"}, specs(), env);
    ordeal::tools::Watchdog::clear_interrupt();
    for (const int ignored : {SIGINT, SIGTERM}) std::signal(ignored, SIG_DFL);
    CHECK(exit == 128 + signal);
    CHECK(contains(progress.str(), R"({"event":"progress","runs":)"));
    CHECK(contains(out.str(), "  Counterexample with "));
    CHECK(contains(out.str(), "the search was interrupted"));
    CHECK(directory.read("bad.minimal.yaml").starts_with("# Counterexample with "));
    CHECK(directory.sim({"run", "bad.minimal.yaml", "--keep", "none", "--quiet"}).exit == 1);
    CHECK(directory.sim({"shrink", file}).exit == 0);
    CHECK(directory.read("bad.minimal.yaml").starts_with("# Minimal counterexample with 3 op"));
  }
}

TEST_CASE("a regression's header names the program that kept it") {
  TestDirectory directory;
  ordeal::tools::Terminal terminal;
  terminal.program = "build/shelf";
  directory.sim({"keep", directory.scenario("bad", "wrong_claim")}, {}, "", terminal);
  CHECK(contains(directory.read("regressions/shelf_few_puts.yaml"), "# Run it: build/shelf run "));
}

TEST_CASE("sim run stops a sweep at --max-failures") {
  TestDirectory directory;
  const std::string file = directory.scenario("bad", "wrong_claim");
  const Result result = directory.sim({"run", file, "--seeds", "50", "--max-failures", "2", "-q"});
  CHECK(last_line(result.out) == "0 passed, 2 failed");
  CHECK(directory.sim({"run", file, "--max-failures", "2"}).exit == 64);
}

TEST_CASE("a passing run cannot be shrunk") {
  TestDirectory directory;
  const Result result = directory.sim({"shrink", directory.scenario("good")});
  CHECK(result.exit == 64);
  CHECK(contains(result.err, "error[RUN002]: good.yaml ends in pass: there is no violation"));
}

}  // namespace
}  // namespace cli_test
