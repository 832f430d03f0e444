// Tests the watch checker on boundary cases, and against the verifier's reference implementation.

#include <doctest/doctest.h>

#include <set>
#include <string>
#include <vector>

#include "checkers/registry/registry.hpp"
#include "tests/checkers/interleave.hpp"
#include "tests/scale.hpp"

namespace ordeal::checkers::testing::watch_test {
namespace {

// Returns the code of the violation, or else the verdict. The certificate must verify.
std::string watch_result(const std::string& text) {
  CAPTURE(text);
  const History history = one_by_one(text);
  const Report report = find_checker("watch")->check(history, {});
  CHECK(problem_with_workload(history, {}, report) == "");
  if (!report.refusal.empty()) return "refused";
  return report.code.empty() ? std::string(verdict_name(report.verdict)) : report.code;
}

// Returns a history in which a few changes are followed by two watches, with occasional errors.
std::string random_watch_history(Splitmix& rng) {
  std::string text;
  std::vector<std::string> events;
  for (std::uint64_t i = 0; i < 4; ++i) {
    const std::string key = std::to_string(rng.below(2)), process = std::to_string(i);
    const std::string value = rng.chance(25) ? "nil" : std::to_string(10 + rng.below(6));
    const std::string revision = std::to_string(rng.chance(4) ? 1 + rng.below(5) : i + 1);
    text += process + " update " + key + ' ' + value + ' ' +
            (rng.chance(70)   ? revision + " ok\n"
             : rng.chance(90) ? "nil info\n"
                              : "nil fail\n");
    events.push_back('[' + std::to_string(i + 1) + '_' + key + '_' + value + ']');
  }
  for (int watch = 0; watch < 2; ++watch) {
    const std::uint64_t start = rng.below(4);
    std::string stream;
    for (std::uint64_t i = start; i < events.size(); ++i) {
      if (!rng.chance(4)) stream += events[rng.chance(4) ? rng.below(4) : i] + '_';
      if (rng.chance(15)) stream += '[' + std::to_string(i + rng.below(3)) + "]_";
    }
    text += std::string("9 watch ") + (rng.chance(5) ? "1 " : "nil ") +
            (rng.chance(20) ? "nil" : std::to_string(start + 1)) + " [" + stream + "] ok\n";
  }
  return text;
}

}  // namespace

TEST_CASE("watch: a watch is checked on exactly its keys and the revisions that it covers") {
  const std::string changes =
      "0 update \"a/1\" 7 2 ok\n0 update \"b\" 8 3 ok\n0 update \"b\" nil 4 ok\n"
      "0 update \"b\" nil 0 ok\n1 watch nil 3 [[3_\"b\"_8]] ok\n";
  const auto with = [&](const std::string& watch) {
    return watch_result(changes + "1 watch " + watch + " ok\n");
  };
  CHECK(with("nil 1 [[2_\"a/1\"_7]_[3_\"b\"_8]_[4_\"b\"_nil]_[4]]") == "valid");
  CHECK(with("\"a/*\" 1 [[2_\"a/1\"_7]_[4]]") == "valid");
  CHECK(with("\"a/\" 1 [[4]]") == "valid");
  CHECK(with("\"a/*\" 1 [[4]]") == "WCH001");
  CHECK(with("\"b\" 1 [[2]]") == "valid");
  CHECK(with("\"b\" 1 [[3]]") == "WCH001");
  CHECK(with("\"b\" 5 [[2]]") == "valid");  // from a member that lags behind
  CHECK(with("\"b\" nil [[4_\"b\"_nil]]") == "valid");
  CHECK(with("\"b\" nil [[3]_[4_\"b\"_nil]]") == "valid");
  CHECK(with("\"b\" nil [[2]_[4_\"b\"_nil]]") == "WCH001");
  CHECK(with("\"b\" 3 [[3_\"b\"_8]_[3_\"b\"_8]]") == "WCH002");
  CHECK(with("\"b\" 3 [[3]_[3_\"b\"_8]]") == "WCH003");
  CHECK(with("\"b\" 2 [[2_\"a/1\"_7]]") == "WCH004");
  CHECK(with("\"b\" 5 [[5_\"b\"_nil]]") == "WCH006");  // the second delete found no key
  CHECK(with("\"b\" 1 [[3_8]]") == "refused");
}

TEST_CASE("watch: an indeterminate write may be missing, unless another watch delivered it") {
  const std::string changes =
      "0 update 1 7 nil info\n1 update 1 8 3 ok\n2 watch 1 1 [[3_1_8]] ok\n";
  CHECK(watch_result(changes) == "valid");
  CHECK(watch_result(changes + "3 watch 1 1 [[2_1_7]] ok\n") == "WCH001");
  CHECK(watch_result("1 watch 1 1 [[2_1_7]] ok\n0 update 1 7 nil info\n") == "WCH004");
}

TEST_CASE("watch: a history without events has no verdict") {
  CHECK(watch_result("0 update 1 7 2 ok\n1 watch 1 1 [] ok\n") == "unknown");
}

TEST_CASE("watch: the checker agrees with the reference implementation") {
  Splitmix rng(38);
  std::set<std::string> results;
  for (std::uint64_t i = 0; i < 2000 * test_scale(); ++i)
    results.insert(watch_result(random_watch_history(rng)));
  results.erase("unknown");
  CHECK(results == std::set<std::string>{"WCH001", "WCH002", "WCH003", "WCH004", "WCH005", "WCH006",
                                         "WCH007", "valid"});
}

}  // namespace ordeal::checkers::testing::watch_test
