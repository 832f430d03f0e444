// Tests that every checker reports when a history has no operations to check.

#include <doctest/doctest.h>

#include <algorithm>
#include <string>

#include "checkers/core/codes.hpp"
#include "checkers/registry/history_checker.hpp"
#include "checkers/registry/registry.hpp"
#include "tests/checkers/history_text.hpp"
#include "tests/checkers/transaction_text.hpp"

namespace ordeal::checkers::testing {

TEST_CASE("no checker gives a verdict on an empty history or rejects it as the wrong type") {
  const History nothing = history_of("");
  REQUIRE(nothing.operations().empty());
  for (const CheckerSpec& checker : checkers()) {
    CAPTURE(checker.name);
    const Report report = HistoryChecker(nothing, {}).check(checker);
    CHECK(report.refusal == "");
    CHECK(report.verdict == Verdict::kUnknown);
    CHECK(std::ranges::count(report.warnings, std::string(kTooLittleEvidence), &Warning::code) > 0);
  }
}

// The histories have operations for every checker, but all are indeterminate or failed, so none is
// known to have taken effect.
TEST_CASE("no checker gives a verdict when no operation succeeded") {
  const char* const kHistories[] = {"1 write 1 0 1 ENDED\n2 read nil 2 3 ENDED\n",
                                    "1 enqueue 1 0 1 ENDED\n2 dequeue nil 2 3 ENDED\n",
                                    "1 add 1 0 1 ENDED\n2 read nil 2 3 ENDED\n",
                                    "1 acquire nil 0 1 ENDED\n2 release nil 2 3 ENDED\n",
                                    "1 generate nil 0 1 ENDED\n"};
  const auto run_all_checks = [](const History& history) {
    for (const CheckerSpec& checker : checkers()) {
      if (!checker.fits(history)) continue;
      CAPTURE(checker.name);
      const Report report = HistoryChecker(history, {}).check(checker);
      CHECK(report.verdict == Verdict::kUnknown);
      if (!report.refusal.empty()) continue;
      CHECK(std::ranges::count(report.warnings, std::string(kTooLittleEvidence), &Warning::code) >
            0);
    }
  };
  for (const std::string ended : {"info", "fail"}) {
    for (std::string text : kHistories) {
      for (auto at = text.find("ENDED"); at != std::string::npos; at = text.find("ENDED")) {
        text.replace(at, 5, ended);
      }
      CAPTURE(text);
      run_all_checks(history_of(text));
    }
    run_all_checks(transactions_of("1 0 1 " + ended + ": w x 1, r y nil\n"));
    run_all_checks(transactions_of("1 0 1 " + ended + ": append x 1, r y []\n"));
  }
}

}  // namespace ordeal::checkers::testing
