// Tests the anomalies of register histories, whose version order is not observed. Each has a
// minimal history with the levels that it violates and satisfies.

#include <doctest/doctest.h>

#include <algorithm>
#include <string>
#include <vector>

#include "checkers/registry/registry.hpp"
#include "tests/checkers/canonical_transactions.hpp"
#include "tests/checkers/transaction_text.hpp"

namespace ordeal::checkers::testing::rw_register_test {
namespace {

Report evaluate(const History& history, const std::string& level) {
  return find_checker(level)->check(history, {});
}

bool shows(const Report& report, const std::string& anomaly) {
  return std::any_of(report.anomalies.begin(), report.anomalies.end(),
                     [&](const AnomalyReport& found) { return found.name == anomaly; });
}

std::string reasons_of(const Report& report) {
  std::string reasons;
  for (const AnomalyReport& anomaly : report.anomalies) reasons += anomaly.name + ' ';
  for (const std::string& reason : report.reasons) reasons += "\n  " + reason;
  return reasons;
}

}  // namespace

TEST_CASE("every register anomaly is found and separates the adjacent levels") {
  for (const CanonicalRegisters& canonical : canonical_registers()) {
    CAPTURE(canonical.history);
    const History history = transactions_of(canonical.history);
    const Report violated = evaluate(history, canonical.violated);
    const std::string reasons = reasons_of(violated);
    CAPTURE(reasons);
    CHECK(violated.refusal == "");
    CHECK(violated.verdict == Verdict::invalid);
    CHECK(shows(violated, canonical.anomaly));
    CHECK(violated.witness_is_minimal);
    if (canonical.satisfied == nullptr) continue;
    const Report satisfied = evaluate(history, canonical.satisfied);
    const std::string allowed = reasons_of(satisfied);
    CAPTURE(allowed);
    CHECK(satisfied.verdict == Verdict::valid);
  }
}

TEST_CASE("reading one failed write twice is not an internal inconsistency") {
  const History history = transactions_of("1 0 1 fail: w x 7\n2 2 3: r x 7, r x 7\n");
  const Report report = evaluate(history, "read-atomic");
  CHECK(report.code == "TXN006");
  CHECK_FALSE(shows(report, "internal"));
}

TEST_CASE("an exhausted budget gives unknown and suggests a remedy") {
  CheckOptions options;
  options.steps_max = 1;
  // No serial order explains this history.
  const History history = transactions_of("1 0 2: r x nil, w y 1\n2 1 3: r y nil, w x 1\n");
  const Report report = find_checker("snapshot-isolation")->check(history, options);
  CHECK(report.verdict == Verdict::unknown);
  REQUIRE(report.exhausted);
  CHECK(report.exhausted->setting == "budget");
  CHECK(evaluate(history, "snapshot-isolation").verdict == Verdict::valid);
}

TEST_CASE("PSI allows forks but not missing a write known through an overwrite") {
  // A long fork without initial versions. Parallel snapshot isolation allows it, but snapshot
  // isolation does not.
  const History forked = transactions_of(
      "1 0 1: w x 1, w y 1\n2 2 6: w x 2\n3 3 7: w y 2\n4 4 8: r x 2, r y 1\n"
      "5 5 9: r y 2, r x 1\n");
  // Reading y = 1 with x = 1 orders the write of x = 1 after that of x = 2, so the first
  // transaction should have seen x = 2.
  const History blind = transactions_of(
      "1 0 5: r x nil, w x 1\n2 1 2: w x 2, w y 1\n"
      "2 3 4: r x 1, r y 1\n");
  CHECK(evaluate(forked, "snapshot-isolation").verdict == Verdict::invalid);
  for (const char* level : {"parallel-snapshot-isolation", "consistent-view"}) {
    CAPTURE(level);
    CHECK(evaluate(forked, level).verdict == Verdict::valid);
    const Report report = evaluate(blind, level);
    CHECK(report.verdict == Verdict::invalid);
    CHECK(report.witness.size() == 3);
  }
}

TEST_CASE("a value that keys begin with is the initial version") {
  const History history = transactions_of("1 0 1: r x 0, w x 1\n2 2 3: r x 1\n");
  CHECK(evaluate(history, "strict-serializable").verdict == Verdict::invalid);
  CheckOptions options;
  options.semantics.initial = Value::integer(0);
  CHECK(find_checker("strict-serializable")->check(history, options).verdict == Verdict::valid);
}

}  // namespace ordeal::checkers::testing::rw_register_test
