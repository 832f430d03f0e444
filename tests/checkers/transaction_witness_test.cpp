// Tests that the witness of an isolation violation violates the level on its own. It must include
// the whole dependency chain that made a write visible.

#include <doctest/doctest.h>

#include <algorithm>
#include <string>

#include "checkers/registry/registry.hpp"
#include "checkers/transactions/levels.hpp"
#include "checkers/verify/certificate.hpp"
#include "tests/checkers/interleave.hpp"
#include "tests/checkers/small_transactions.hpp"
#include "tests/checkers/transaction_text.hpp"

namespace ordeal::checkers::testing::transaction_witness_test {
namespace {

Report evaluate(const History& history, const std::string& level) {
  return find_checker(level)->check(history, {});
}

// Returns true if refuting the witness needs a proof by cases, because no read reveals the order of
// its appends.
bool takes_cases(const History& history, const std::string& level, const Report& report) {
  if (report.model != "list-append") return false;
  CheckOptions options;
  options.keep_order = true;
  const Report alone = find_checker(level)->check(history.select(report.witness), options);
  return alone.proof != nullptr && !alone.proof->cases.empty();
}

// Checks that the witness is invalid on its own for the same reason, and that no transaction can be
// removed from it. A reader that reveals an order of appends is kept, even if the opposite order is
// also invalid.
void check_witness(const History& history, const std::string& level, const Report& report) {
  CAPTURE(level);
  CAPTURE(report.code);
  const std::string text = text_of(history);
  CAPTURE(text);
  REQUIRE(report.witness_is_minimal);
  REQUIRE(report.culprit);
  CHECK(std::binary_search(report.witness.begin(), report.witness.end(), *report.culprit));
  CHECK(is_shown_alone(history, level, report, {}));
  for (std::size_t i = 0; i < report.witness.size() && report.witness.size() > 1; ++i) {
    Report fewer = report;
    fewer.witness.erase(fewer.witness.begin() + static_cast<std::ptrdiff_t>(i));
    if (!is_shown_alone(history, level, fewer, {})) continue;
    CHECK(takes_cases(history, level, fewer));
    CHECK_FALSE(takes_cases(history, level, report));
  }
}

}  // namespace

TEST_CASE("the reads by which a process knew of a write are in the witness") {
  // The write of x = 2 is visible to T4 through two other transactions, but T4 reads the older
  // value.
  const History history = transactions_of(
      "1 0 1: w x 1\n"
      "1 2 3: w x 2, w a 1\n"
      "2 4 5: r a 1, w b 1\n"
      "3 6 7: r b 1, w c 1\n"
      "4 8 9: r c 1, r x 1\n");
  for (const char* level :
       {"transactional-causal", "snapshot-isolation", "serializable", "strict-serializable"}) {
    CAPTURE(level);
    const Report report = evaluate(history, level);
    REQUIRE(report.verdict == Verdict::invalid);
    check_witness(history, level, report);
    CHECK(report.witness.size() == 5);
  }
}

TEST_CASE("witnesses of random small histories of transactions fail by themselves") {
  for (const bool registers : {true, false}) {
    CAPTURE(registers);
    std::uint64_t violations = 0;
    for (std::uint64_t seed = 0; seed < histories_wanted(2'000); ++seed) {
      CAPTURE(seed);
      const History history = SmallTransactions(seed, registers).history();
      for (const LevelSpec& level : levels()) {
        const Report report = evaluate(history, std::string(level.name));
        if (report.verdict != Verdict::invalid) continue;
        ++violations;
        check_witness(history, std::string(level.name), report);
      }
    }
    CHECK(violations > 500);
  }
}

}  // namespace ordeal::checkers::testing::transaction_witness_test
