// Tests the exit codes of the commands and the handling of Ctrl-C.

#include <doctest/doctest.h>
#include <signal.h>
#include <sys/wait.h>
#include <unistd.h>

#include <nlohmann/json.hpp>

#include "protocols/registry.hpp"
#include "tests/tools/cli_fixtures.hpp"

namespace cli_test {
namespace {

using Json = nlohmann::json;

// Runs the command and sends it `signals` at intervals of 100 ms, starting shortly after it has
// created its database.
Result interrupted(const TestDirectory& directory, const std::vector<std::string>& words,
                   const std::vector<int>& signals = {SIGINT}) {
  std::filesystem::remove_all(directory.path() / "runs");
  const pid_t killer = ::fork();
  if (killer == 0) {
    for (int i = 0; i < 6'000 && !directory.has("runs/campaign.sqlite"); ++i) ::usleep(10'000);
    ::usleep(700'000);
    for (const int signal : signals) {
      ::kill(::getppid(), signal);
      ::usleep(100'000);
    }
    ::_exit(0);
  }
  const Result result = directory.sim(words);
  ::waitpid(killer, nullptr, 0);
  return result;
}

TEST_CASE("a run that misses its required coverage exits 2, unless there is a violation") {
  TestDirectory directory;
  const std::string file = directory.scenario("calm", "", "check: [invariant: full-shelf]\n");
  const Result single = directory.sim({"run", file});
  CHECK(single.exit == 2);
  CHECK(contains(single.out, "full-shelf never came true in this run"));
  CHECK(last_line(single.out) == "0 passed, 0 failed, 1 inconclusive");
  CHECK(directory.sim({"run", file, "--seeds", "1..3", "-j", "1"}).exit == 2);
  CHECK(directory.sim({"run", file, directory.scenario("plain")}).exit == 2);
  CHECK(directory.sim({"run", file, directory.scenario("wrong", "wrong_claim")}).exit == 1);
}

TEST_CASE("a run's budget applies to its checkers; too small a budget gives no verdict") {
  const TestDirectory directory(ordeal::protocols::registry());
  directory.write("searched.yaml",
                  "sim: 1\nscenario: searched\nnodes: {count: 3, run: two_phase_commit}\n"
                  "clients: {count: 6}\nworkload: {kind: rw-register, rate: 30/s, keys: 2}\n"
                  "time: {run: 5s}\ncheck: [serializable]\n");
  CHECK(directory.sim({"run", "searched.yaml"}).exit == 0);
  const Result result = directory.sim({"run", "searched.yaml", "--budget", "1"});
  CHECK(result.exit == 2);
  CHECK(contains(result.out, "the budget of 1 steps ran out"));
}

TEST_CASE("exit codes: one table") {
  struct ExitCase {
    std::string variant, more;
    std::vector<std::string> words;
    int exit;
    std::string counts;
  };
  const std::vector<ExitCase> cases = {
      {"", "", {}, 0, "1 passed, 0 failed"},
      {"", "seeds: 1..5\n", {}, 0, "5 passed, 0 failed"},
      {"", "expect: violation\n", {}, 1, "0 passed, 1 failed"},
      {"", "expect: violation\nseeds: 1..5\n", {}, 1, "0 passed, 1 failed"},
      {"wrong_claim", "", {}, 1, "0 passed, 1 failed"},
      {"wrong_claim", "seeds: 1..5\n", {}, 1, "0 passed, 5 failed"},
      {"wrong_claim", "expect: violation\n", {}, 0, "1 passed, 0 failed"},
      {"wrong_claim", "expect: {violation: PRP001}\n", {}, 0, "1 passed, 0 failed"},
      {"wrong_claim", "expect: {violation: few-puts}\nseeds: 1..5\n", {}, 0, "1 passed, 0 failed"},
      {"wrong_claim", "expect: {violation: LIN001}\n", {}, 1, "0 passed, 1 failed"},
      {"wrong_claim", "expect: {violation: LIN001}\nseeds: 1..5\n", {}, 1, "0 passed, 1 failed"},
      {"throws", "", {}, 3, "0 passed, 1 failed"},
      {"throws", "expect: violation\n", {}, 3, "0 passed, 1 failed"},
      {"throws", "seeds: 1..3\n", {}, 3, "0 passed, 3 failed"},
      {"fickle", "", {}, 3, "0 passed, 1 failed"},
      {"endless", "limits: {events_per_instant: 1000}\n", {}, 3, "0 passed, 1 failed"},
      {"", "", {"--override", "faults/9/happens=false"}, 0, "1 passed, 0 failed"},
  };
  int number = 0;
  for (const ExitCase& exit_case : cases) {
    TestDirectory directory;
    std::vector<std::string> words = {"run", directory.scenario("s" + std::to_string(++number),
                                                                exit_case.variant, exit_case.more)};
    words.insert(words.end(), exit_case.words.begin(), exit_case.words.end());
    const Result result = directory.sim(words);
    CAPTURE(exit_case.variant);
    CAPTURE(exit_case.more);
    CAPTURE(result.out);
    CAPTURE(result.err);
    CHECK(result.exit == exit_case.exit);
    CHECK(last_line(result.out) == exit_case.counts);
  }
}

TEST_CASE("bad files: 65 and 66, and nothing was run") {
  TestDirectory directory;
  const std::string good = directory.scenario("good");
  directory.write("bad.yaml", "sim: 1\nscenaro: x\n");
  const Result bad = directory.sim({"run", good, "bad.yaml"});
  CHECK(bad.exit == 65);
  CHECK(bad.out.empty());
  CHECK(contains(bad.err, "bad.yaml:2:1"));
  CHECK(contains(bad.err, "— nothing was run"));
  CHECK(directory.sim({"run", good, "absent.yaml"}).exit == 66);
  CHECK(directory.sim({"run", "absent.yaml", "bad.yaml"}).exit ==
        66);  // the first error sets the code
  CHECK(directory.sim({"run", "bad.yaml", "absent.yaml"}).exit == 65);
  CHECK(directory.sim({"lint", good}).exit == 0);
  CHECK(directory.sim({"lint", good, "bad.yaml"}).exit == 65);
  CHECK(last_line(directory.sim({"lint", good, "bad.yaml"}).out) == "1 passed, 1 failed");
  CHECK(directory.sim({"lint", "absent.yaml"}).exit == 66);
  CHECK(Json::parse(directory.sim({"lint", "bad.yaml", "--json"}).out)["failed"] == 1);
  CHECK(!directory.has("runs"));
}

TEST_CASE("Ctrl-C: finished runs are reported, exit 130") {
  TestDirectory directory;
  const std::string file = directory.scenario("long", "", "seeds: 1..1000000\n");
  for (const char* processes : {"1", "2"}) {
    CAPTURE(processes);
    const Result result =
        interrupted(directory, {"run", file, "-j", processes, "--progress", "none"});
    CHECK(result.exit == 130);
    CHECK(contains(result.out, " not run"));
    const std::string passed = last_line(result.out).substr(0, last_line(result.out).find(' '));
    const std::string next = std::to_string(std::stoull(passed) + 1);
    CHECK(contains(result.out, "  interrupted; resume with --seeds " + next + "..1000000\n"));
    CHECK(contains(last_line(result.out), " passed, 0 failed, "));
    CHECK(contains(last_line(result.out), " skipped"));
    CHECK(!contains(result.out, "\n0 passed"));
  }
}

TEST_CASE("Ctrl-C in a timed sweep: the total number of seeds is unknown") {
  TestDirectory directory;
  const std::string file = directory.scenario("long");
  const Result result =
      interrupted(directory, {"run", file, file, "--for", "1m", "--junit", "out.xml"});
  CHECK(result.exit == 130);
  CHECK(contains(result.out, "✓ long  seeds "));
  CHECK(!contains(result.out, "not run"));
  CHECK(last_line(result.out).ends_with(" passed, 0 failed, 1 skipped"));
  CHECK(contains(directory.read("out.xml"), "failures=\"0\" errors=\"0\" skipped=\"1\""));
}

TEST_CASE("SIGTERM ends a sweep as Ctrl-C does, and twice is no more than once") {
  TestDirectory directory;
  const std::string file = directory.scenario("long", "", "seeds: 1..1000000\n");
  const Result terminated = interrupted(directory, {"run", file}, {SIGTERM});
  CHECK(terminated.exit == 143);
  CHECK(contains(terminated.out, "  interrupted; resume with --seeds "));
  const Result twice = interrupted(directory, {"run", file}, {SIGINT, SIGINT});
  CHECK(twice.exit == 130);
  CHECK(contains(twice.out, "  interrupted; resume with --seeds "));
}

TEST_CASE("an interrupted sweep reports its violations, keeps their runs and exits 1") {
  TestDirectory directory;
  const std::string file = directory.scenario("bad", "wrong_claim", "seeds: 1..1000000\n");
  for (const std::vector<int>& signals : {std::vector{SIGINT}, {SIGINT, SIGINT}, {SIGTERM}}) {
    const Result result = interrupted(directory, {"run", file}, signals);
    CHECK(result.exit == 1);
    CHECK(contains(result.out, "error[PRP001]"));
    for (const char* kept : {"1/events.jsonl", "2/scenario.yaml", "3/history.jsonl"}) {
      CHECK_MESSAGE(directory.has(std::string("runs/bad/") + kept), kept);
    }
    CHECK(std::filesystem::read_symlink("runs/latest") == "bad/1");
    CHECK(!directory.has("runs/campaign.sqlite-wal"));
    std::filesystem::remove_all("runs");
  }
}

TEST_CASE("Ctrl-C: unstarted runs are skipped individually, and a search as a whole") {
  TestDirectory directory;
  const auto after_a_while = [&](const std::vector<std::string>& words) {
    const Result result = interrupted(directory, words);
    CHECK(result.exit == 130);
    return last_line(result.out);
  };
  const std::string endless = directory.scenario("endless", "", "");
  CHECK(after_a_while({"run", endless, "--set", "time.run=500000s"}) ==
        "0 passed, 0 failed, 1 skipped");
  const std::string search =
      directory.scenario("search", "stale", "expect: violation\nseeds: 1..9\n");
  const std::string many = directory.scenario("many", "", "seeds: 1..4\n");
  CHECK(after_a_while({"run", endless, search, many, "--set", "time.run=500000s"}) ==
        "0 passed, 0 failed, 6 skipped");
}

}  // namespace
}  // namespace cli_test
