// Tests session models on registers with repeated values. A model holds if it holds for some
// assignment of reads to writes; small histories are compared with that definition.

#include "tests/checkers/repeated_values.hpp"

#include <doctest/doctest.h>

#include <algorithm>
#include <string>
#include <vector>

#include "checkers/registry/registry.hpp"
#include "checkers/transactions/lattice.hpp"
#include "tests/checkers/certified.hpp"
#include "tests/checkers/generate_history.hpp"
#include "tests/checkers/history_text.hpp"
#include "tests/checkers/interleave.hpp"

namespace ordeal::checkers::testing::repeated_values_test {
namespace {

const std::vector<std::string> kModels = {
    "sequential-consistency", "causal-convergence", "causal-memory",   "causal",          "pram",
    "writes-follow-reads",    "monotonic-writes",   "monotonic-reads", "read-your-writes"};

Verdict verdict_of(bool accepts) { return accepts ? Verdict::valid : Verdict::invalid; }

// Checks that the certificate is verified and that an invalid verdict has an explanation.
bool check_certificate(const History& history, const CheckOptions& options, const Report& report) {
  const std::string problem = problem_with(history, options, report);
  if (problem.empty() && (report.verdict == Verdict::valid || !report.reasons.empty())) return true;
  CAPTURE(report.checker);
  CAPTURE(text_of(history));
  CHECK(problem == "");
  return false;
}

}  // namespace

TEST_CASE("repeated values: every model agrees with its definition on random histories") {
  std::vector<std::uint64_t> invalid(kModels.size());
  std::uint64_t certified = 0;
  for (std::uint64_t seed = 0; seed < histories_wanted(12'000); ++seed) {
    Splitmix rng(seed);
    const History history = random_repeated(rng);
    CheckOptions options;
    options.shrink = seed % 8 == 0;
    if (seed % 5 == 0) options.semantics.initial = Value::integer(1);
    for (std::size_t i = 0; i < kModels.size(); ++i) {
      const Report report = find_checker(kModels[i])->check(history, options);
      const bool accepts = oracle_of_repeated(history, kModels[i], options.semantics.initial);
      invalid[i] += !accepts;
      if (options.shrink) certified += check_certificate(history, options, report);
      if (report.verdict == verdict_of(accepts)) continue;
      CAPTURE(seed);
      CAPTURE(kModels[i]);
      CAPTURE(text_of(history));
      CAPTURE(report.code);
      CAPTURE(report.refusal);
      REQUIRE(report.verdict == verdict_of(accepts));
    }
  }
  CHECK(certified >= histories_wanted(12'000) / 8 * kModels.size());
  for (std::size_t i = 0; i < kModels.size(); ++i) {
    CAPTURE(kModels[i]);
    CHECK(invalid[i] * 200 > histories_wanted(12'000));
  }
}

TEST_CASE("repeated values: a history valid under a model is valid under implied models") {
  std::vector<std::string> models = kModels;
  models.insert(models.begin(), "linearizable");
  CheckOptions options;
  options.shrink = false;
  std::uint64_t pairs = 0;
  for (std::uint64_t seed = 0; seed < histories_wanted(3000); ++seed) {
    CAPTURE(seed);
    Splitmix rng(seed);
    const History history = random_repeated(rng);
    std::vector<Verdict> verdicts;
    for (const std::string& model : models) {
      verdicts.push_back(find_checker(model)->check(history, options).verdict);
      CHECK(verdicts.back() != Verdict::unknown);
    }
    for (std::size_t a = 0; a < models.size(); ++a) {
      for (std::size_t b = 0; b < models.size(); ++b) {
        if (verdicts[a] != Verdict::valid || !model_implies(models[a], models[b], false)) continue;
        ++pairs;
        CAPTURE(models[a]);
        CAPTURE(models[b]);
        CHECK(verdicts[b] == Verdict::valid);
      }
    }
  }
  CHECK(pairs > histories_wanted(3000));
}

TEST_CASE("repeated values: a reader's own later write is not the source if another can be") {
  const auto evaluated = [](const std::string& text, const char* model) {
    return find_checker(model)->check(history_of(text), {}).verdict;
  };
  const std::string stale = "1 write 1 0 1\n1 write 2 2 3\n1 read 1 4 5\n";
  CHECK(evaluated(stale, "read-your-writes") == Verdict::invalid);
  CHECK(evaluated(stale + "1 write 1 6 7\n", "read-your-writes") == Verdict::invalid);
  // Session models ignore real time, so the read may have seen another process's later write.
  CHECK(evaluated(stale + "2 write 1 6 7\n", "read-your-writes") == Verdict::valid);
  CHECK(evaluated(stale + "2 write 1 6 7\n", "causal-memory") == Verdict::valid);
}

TEST_CASE("repeated values: a read that may have seen a failed write gives unknown") {
  CheckOptions options;
  options.semantics.fail = FailMeaning::in_doubt;
  const History history = history_of("1 write 1 0 1 fail\n2 write 1 2 3\n3 read 1 4 5\n");
  const Report report = find_checker("pram")->check(history, options);
  CHECK(report.verdict == Verdict::unknown);
  CHECK(report.refusal.find("operation 0") != std::string::npos);
  CHECK(find_checker("pram")->check(history, {}).verdict == Verdict::valid);
}

// Whichever write of 1 was read, its process later wrote 3, which the reader had already seen.
const char* const kOlder =
    "1 write 1 0 1\n1 write 2 2 3\n1 write 1 4 5\n1 write 3 6 7\n2 read 3 8 9\n2 read 1 10 11\n";

TEST_CASE("repeated values: a violation is explained case by case") {
  const History history = history_of(kOlder);
  const Report report = find_checker("monotonic-reads")->check(history, {});
  CHECK(report.verdict == Verdict::invalid);
  CHECK(report.code == "SES004");
  CHECK(report.witness == std::vector<OperationId>{0, 2, 3, 4, 5});
  CHECK(report.witness_is_minimal);
  CHECK(problem_with(history, {}, report) == "");
  REQUIRE(report.reasons.size() > 1);
  CHECK(report.reasons.front().starts_with("The source of the read of x by c2 (operation 5) is"));
  CHECK(std::ranges::count(report.reasons, "Suppose that operation 5 saw operation 2.") == 1);
  CHECK(std::ranges::count(report.reasons, "Suppose that operation 5 saw operation 0.") == 1);
  // If another process also wrote 1, that write is unordered with the others and may be read.
  const History other = history_of(std::string(kOlder) + "3 write 1 12 13\n");
  CHECK(find_checker("monotonic-reads")->check(other, {}).verdict == Verdict::valid);
}

TEST_CASE("repeated values: the exhausted budget is named") {
  const History history = history_of(kOlder);
  const auto setting_to_raise = [&](const CheckOptions& options) {
    const Report report = find_checker("monotonic-reads")->check(history, options);
    CHECK(report.verdict == Verdict::unknown);
    return report.exhausted ? report.exhausted->setting : std::string();
  };
  CheckOptions little;
  little.steps_max = 1;
  CHECK(setting_to_raise(little) == "budget");
  little = {};
  little.memory_max = 1;
  CHECK(setting_to_raise(little) == "memory");
}

TEST_CASE("repeated values: diverging processes are checked among a hundred writes") {
  // Each process has its own replica and receives the others' writes late but in order.
  for (std::uint64_t seed = 0; seed < histories_wanted(20); ++seed) {
    CAPTURE(seed);
    Splitmix rng(seed);
    const History history = late_news(rng, 120);
    for (const char* model : {"pram", "monotonic-reads", "monotonic-writes", "read-your-writes"}) {
      CAPTURE(model);
      const Report report = find_checker(model)->check(history, {});
      CHECK(report.verdict == Verdict::valid);
      CHECK(problem_with(history, {}, report) == "");
    }
  }
}

}  // namespace ordeal::checkers::testing::repeated_values_test
