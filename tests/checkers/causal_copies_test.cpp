// Tests that anomalies injected among thousands of operations on replicated registers are found.

#include "tests/checkers/causal_copies.hpp"

#include <doctest/doctest.h>

#include <algorithm>
#include <map>
#include <string>
#include <vector>

#include "checkers/registry/registry.hpp"
#include "tests/checkers/certified.hpp"
#include "tests/checkers/history_text.hpp"
#include "tests/scale.hpp"

namespace ordeal::checkers::testing::causal_copies_test {
namespace {

const std::size_t kMany = is_quick() ? 1500 : 10'000;

Report evaluated(const std::string& model, const History& history, std::uint64_t steps_max) {
  CheckOptions options;
  options.steps_max = steps_max;
  return find_checker(model)->check(history, options);
}

}  // namespace

TEST_CASE("causal replicas: planted anomalies are found and have small witnesses") {
  const std::map<std::string, std::vector<std::string>> violated = {
      {"read-your-writes", {"read-your-writes", "pram", "causal", "causal-convergence"}},
      {"monotonic-reads", {"monotonic-reads", "pram", "causal", "causal-memory"}},
      {"monotonic-writes", {"monotonic-writes", "pram", "causal", "causal-convergence"}},
      {"writes-follow-reads", {"writes-follow-reads", "causal", "causal-memory"}},
      {"cycle", {"causal", "causal-memory", "causal-convergence"}},
      {"causal", {"causal", "causal-memory", "causal-convergence"}},
      {"causal-convergence", {"causal-convergence"}},
      {"causal-memory", {"causal-memory", "pram", "causal-convergence"}},
      {"older", {"monotonic-reads", "pram", "causal", "causal-memory", "causal-convergence"}},
  };
  for (const auto& [name, models] : violated) {
    const std::string& planted = name;
    CopiesPlan plan;
    plan.operations = kMany;
    plan.values = 0;  // unique values
    plan.planted = planted;
    const History history = causal_copies(planted.size(), plan);
    for (const std::string& model : models) {
      CAPTURE(planted);
      CAPTURE(model);
      const Report report = evaluated(model, history, 10'000'000);
      CHECK(report.verdict == Verdict::invalid);
      CHECK(report.witness.size() <= 8);
      CHECK(problem_with(history, {}, report) == "");
    }
  }
}

TEST_CASE("causal replicas: reads are matched to writes when five values repeat") {
  CopiesPlan plan;
  plan.operations = kMany / 40;
  plan.processes = 5;
  plan.keys = 2;
  plan.values = 5;
  for (std::uint64_t seed = 0; seed < 8; ++seed) {
    CAPTURE(seed);
    const History history = causal_copies(seed, plan);
    const Report report = evaluated("causal-convergence", history, 20'000'000);
    REQUIRE(report.verdict == Verdict::valid);
    CHECK(problem_with(history, {}, report) == "");
  }
}

TEST_CASE("a session or workload violation has a subhistory as its certificate") {
  CheckOptions options;
  options.keep_order = true;
  const History history = history_of("1 write 1 0 1\n1 write 2 2 3\n2 read 2 4 5\n2 read 1 6 7\n");
  for (const char* checker : {"pram", "monotonic-reads", "sequential-consistency", "convergence"}) {
    CAPTURE(checker);
    const Report report = find_checker(checker)->check(history, options);
    CHECK(report.verdict == Verdict::invalid);
    REQUIRE(report.proof);
    CHECK(report.proof->part == report.witness);
  }
}

}  // namespace ordeal::checkers::testing::causal_copies_test
