// Regression tests on the exact inputs that users reported, each with its correct result. Other
// tests cover the general cases.

#include <doctest/doctest.h>

#include <filesystem>
#include <string>
#include <vector>

#include "protocols/registry.hpp"
#include "tests/tools/cli_fixtures.hpp"

namespace cli_test {
namespace {

struct Reported {
  std::string file;
  std::vector<std::string> flags;
  int exit = 0;
  std::string says;
  std::string says_not = {};
};

Result outcome(const TestDirectory& directory, const std::string& verb, const std::string& root,
               const Reported& reported) {
  std::vector<std::string> words = {verb, root + "/tests/tools/reported/" + reported.file};
  words.insert(words.end(), reported.flags.begin(), reported.flags.end());
  return directory.sim(words);
}

void check_all(const std::string& verb, const std::vector<Reported>& cases) {
  const std::string root = std::filesystem::current_path().string();
  const TestDirectory directory(ordeal::protocols::registry());
  for (const Reported& reported : cases) {
    const Result result = outcome(directory, verb, root, reported);
    const std::string said = result.out + result.err;
    CAPTURE(reported.file);
    CAPTURE(said);
    CHECK(result.exit == reported.exit);
    CHECK(contains(said, reported.says));
    if (!reported.says_not.empty()) CHECK(!contains(said, reported.says_not));
  }
}

}  // namespace

TEST_CASE("histories that were reported get the right verdict") {
  const std::string twice = "read-twice-changed-between.edn";
  check_all(
      "check",
      {{twice, {"--checker", "repeatable-read", "--verify"}, 1, "certificate verified"},
       {twice, {"--checker", "consistent-view", "--verify"}, 1, "certificate verified"},
       {"own-write-missed-under-read-committed.edn", {"--checker", "read-committed"}, 1, "TXN022"},
       {"own-write-missed-under-read-committed.edn",
        {"--checker", "sequential-consistency", "--verify"},
        1,
        "certificate verified"},
       {"failed-cas-refused-certificate.log",
        {"--checker", "causal", "--verify"},
        0,
        "certificate verified"},
       {"times-of-lines-go-back.jsonl", {}, 0, "linearizable: valid"},
       {"offer-poll-taken-for-kafka.jsonl", {}, 1, "LIN010"},
       {"same-run-history.edn", {}, 2, "initial 0"},
       {"same-run-history.txt", {}, 2, "initial 0"},
       {"same-run-history.txt", {"--initial", "0"}, 2, "no update succeeded"},
       {"initial-value-then-write.txt", {"--initial", "0"}, 0, "linearizable: valid"},
       {"set-add-returns-true.jsonl",
        {"--checker", "linearizable", "--model", "set"},
        0,
        "linearizable: valid"},
       {"maelstrom-counter-stale-then-final.edn", {}, 0, "counter: valid"},
       {"nothing-succeeded.edn", {}, 2, "nothing to check"},
       {"increments-that-both-return-1.edn", {}, 1, "linearizable: invalid"},
       {"preloaded-keys.jsonl", {"--initial", "unknown"}, 2, "no update succeeded"},
       {"preloaded-keys-then-write.jsonl", {"--initial", "unknown"}, 0, "initial nil, a=17, b=40"},
       {"blames-a-level-it-calls-satisfied.edn",
        {},
        1,
        "forbidden by strong-session-snapshot-isolation",
        "forbidden by prefix-consistency"},
       {"long-chain.edn", {"--checker", "serializable"}, 1, "(3 of 31 operations)", "    6. "},
       {"kafka_integer_keys.json", {"--checker", "kafka", "--verify"}, 0, "certificate verified"},
       {"final_reads_disagree.edn",
        {"--checker", "set-full", "--verify"},
        1,
        "certificate verified"},
       {"big_integer.jsonl", {}, 65, "both the value 18446744073709551617 and the string"},
       {"set_final_read_failed.edn", {"--checker", "set"}, 2, "no final read succeeded"},
       {"counters_in_order.edn", {"--checker", "counter", "--verify"}, 2, "64-bit integers"},
       {"monotonic_counters.edn", {"--checker", "counter", "--verify"}, 2, "64-bit integers"},
       {"no-process.edn", {}, 65, "the event has no :process"},
       {"polylin-text.log", {}, 0, "linearizable: valid"}});
}

TEST_CASE("reported scenarios have the expected outcome") {
  check_all(
      "run",
      {{"false_damage.yaml", {"--seeds", "20", "--keep", "none"}, 0, "20 passed"},
       {"false_sibling.yaml", {"--seeds", "40", "--keep", "none"}, 0, "40 passed"},
       {"read_uncommitted_false_cycle.yaml", {"--keep", "none"}, 0, "20 passed"},
       {"half_down_is_available.yaml", {"--keep", "none"}, 1, "served 49.5% of the time"},
       {"nothing_succeeds_and_passes.yaml", {"--keep", "none"}, 2, "the run is inconclusive"},
       {"bank_serializable.yaml", {}, 65, "strict-serializable cannot check the workload bank"},
       {"operator_refused.yaml", {}, 65, "there is no node \"n9\""},
       {"client_cannot_pause.yaml", {"--keep", "none"}, 0, "1 passed"},
       {"nil_not_reported.yaml", {"--keep", "none"}, 3, "returned nil"}});
}

TEST_CASE("a saved failure that was reported fails by itself") {
  const std::string root = std::filesystem::current_path().string();
  const TestDirectory directory(ordeal::protocols::registry());
  const Reported reported = {"kept_run_passes.yaml", {"--seed", "5"}, 1, ""};
  CHECK(outcome(directory, "run", root, reported).exit == 1);
  const Result again = directory.sim({"run", "runs/kept_run_passes/5/scenario.yaml"});
  CHECK(again.exit == 1);
  CHECK(contains(again.out, "seed 5  VIOLATION"));
}

}  // namespace cli_test
