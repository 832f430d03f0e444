// Tests the saga checker on boundary cases, and against the verifier's reference implementation.

#include <doctest/doctest.h>

#include <set>
#include <string>

#include "checkers/registry/registry.hpp"
#include "tests/checkers/interleave.hpp"

namespace ordeal::checkers::testing::saga_test {
namespace {

// Returns the code of the violation, or else the verdict. The certificate must verify.
std::string saga_result(const std::string& text, const CheckOptions& options = {}) {
  CAPTURE(text);
  const History history = one_by_one(text);
  const Report report = find_checker("saga")->check(history, options);
  CHECK(problem_with_workload(history, options, report) == "");
  if (!report.refusal.empty()) return "refused";
  return report.code.empty() ? std::string(verdict_name(report.verdict)) : report.code;
}

const std::string kSagaCompletes = "90 end 1 \"completed\" nil ok\n";
const std::string kSagaRollsBack = "91 end 1 \"compensated\" nil ok\n";

// Returns arbitrary calls of a saga with two steps.
std::string random_saga_history(Splitmix& rng) {
  std::string text = rng.chance(50)   ? ""
                     : rng.chance(50) ? "80 begin 1 [7] nil ok\n"
                                      : "80 begin 1 [7_8] nil ok\n";
  for (std::uint64_t calls = 1 + rng.below(5); calls > 0; --calls) {
    text += std::to_string(calls) + (rng.chance(60) ? " step 1 " : " compensate 1 ") +
            std::to_string(7 + rng.below(2));
    text += rng.chance(25)   ? (rng.chance(50) ? " nil info\n" : " nil fail\n")
            : rng.chance(60) ? " nil ok\n"
                             : ' ' + std::to_string(rng.below(2)) + " ok\n";
  }
  if (rng.chance(5)) return rng.chance(50) ? text : text + kSagaCompletes + kSagaRollsBack;
  return text + (rng.chance(50) ? kSagaCompletes : kSagaRollsBack);
}

}  // namespace

TEST_CASE("saga: every step that may have taken effect needs a compensation") {
  const auto with = [](const std::string& calls) { return saga_result(calls + kSagaRollsBack); };
  CHECK(with("0 step 1 7 nil fail\n") == "valid");
  CHECK(with("0 compensate 1 7 nil ok\n") == "valid");
  CHECK(with("0 step 1 7 nil info\n") == "unknown");
  CHECK(with("0 step 1 7 nil info\n1 compensate 1 7 nil ok\n") == "valid");
  CHECK(with("0 step 1 7 nil ok\n1 compensate 1 7 nil fail\n") == "SAG001");
  CHECK(with("0 step 1 7 nil ok\n1 compensate 1 7 nil info\n") == "unknown");
  CHECK(with("0 step 1 7 nil ok\n1 compensate 1 8 nil ok\n") == "SAG001");
  CHECK(with("0 step 1 7 nil ok\n1 compensate 2 7 nil ok\n") == "SAG001");
  CHECK(with("1 compensate 1 7 nil ok\n0 step 1 7 nil ok\n") == "SAG002");
  CHECK(with("1 compensate 1 7 nil ok\n0 step 1 7 nil ok\n1 compensate 1 7 nil ok\n") == "valid");
  // The second call may have returned the stored response of the first.
  CHECK(with("0 step 1 7 nil info\n1 compensate 1 7 nil ok\n2 step 1 7 nil ok\n") == "valid");
  CheckOptions in_doubt;
  in_doubt.semantics.fail = FailMeaning::in_doubt;
  CHECK(saga_result("0 step 1 7 nil fail\n" + kSagaRollsBack, in_doubt) == "unknown");
}

TEST_CASE("saga: a completed saga needs the steps that its begin lists, or else all of them") {
  const auto with = [](const std::string& calls) {
    return saga_result("0 step 1 7 nil ok\n" + calls + kSagaCompletes);
  };
  const std::string only_first = "5 begin 1 [7] nil ok\n";
  CHECK(with("") == "valid");
  CHECK(with("5 begin 1 [7_8] nil ok\n") == "SAG003");
  CHECK(with("1 step 1 8 nil fail\n") == "SAG003");
  CHECK(with("1 step 1 8 nil fail\n1 step 1 8 nil ok\n") == "valid");
  CHECK(with("1 step 1 8 nil info\n") == "unknown");
  CHECK(with("1 compensate 1 7 nil info\n") == "unknown");
  CHECK(with(only_first + "1 step 1 8 nil fail\n") == "valid");
  CHECK(with(only_first + "1 step 1 8 nil info\n2 compensate 1 8 nil ok\n") == "valid");
}

TEST_CASE("saga: retries may repeat the id of an effect, but not return a new one") {
  const std::string runs = "0 step 1 7 100 ok\n0 step 1 7 nil ok\n0 step 1 7 100 ok\n";
  CHECK(saga_result(runs + kSagaCompletes) == "valid");
  CHECK(saga_result(runs + "0 compensate 1 7 200 ok\n0 compensate 1 7 201 ok\n") == "SAG005");
}

TEST_CASE("saga: the order of compensations is reported but allowed") {
  const auto reports_order = [](const std::string& first, const std::string& second) {
    const History history =
        one_by_one("0 step 1 7 nil ok\n0 step 1 8 nil ok\n0 compensate 1 " + first +
                   " nil ok\n0 compensate 1 " + second + " nil ok\n" + kSagaRollsBack);
    const Report report = find_checker("saga")->check(history, {});
    CHECK(report.verdict == Verdict::valid);
    return anomaly_of(report, "SAG007") != nullptr;
  };
  CHECK(reports_order("7", "8"));
  CHECK_FALSE(reports_order("8", "7"));
}

TEST_CASE("saga: an unfinished saga has no verdict, and a malformed one is refused") {
  CHECK(saga_result("0 step 2 7 nil ok\n" + kSagaCompletes) == "unknown");
  CHECK(saga_result("0 end 1 \"completed\" nil info\n") == "unknown");
  CHECK(saga_result("0 end 1 \"done\" nil ok\n") == "refused");
  CHECK(saga_result("0 step 1 nil nil ok\n") == "refused");
  CHECK(saga_result("0 begin 1 7 nil ok\n") == "refused");
}

TEST_CASE("saga: the checker agrees with the reference implementation") {
  Splitmix rng(48);
  std::set<std::string> results;
  for (std::uint64_t i = 0; i < histories_wanted(2000); ++i)
    results.insert(saga_result(random_saga_history(rng)));
  CHECK(results == std::set<std::string>{"SAG001", "SAG002", "SAG003", "SAG004", "SAG005", "SAG006",
                                         "unknown", "valid"});
}

}  // namespace ordeal::checkers::testing::saga_test
