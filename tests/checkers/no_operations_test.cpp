// Tests that every registered checker needs evidence for a valid verdict.

#include <doctest/doctest.h>

#include <algorithm>
#include <string>
#include <vector>

#include "checkers/core/codes.hpp"
#include "checkers/registry/history_checker.hpp"
#include "checkers/registry/registry.hpp"
#include "checkers/verify/verify.hpp"
#include "tests/checkers/history_text.hpp"
#include "tests/checkers/read_text.hpp"
#include "tests/checkers/transaction_text.hpp"

namespace ordeal::checkers::testing::no_operations_test {
namespace {

struct SampleCall {
  std::string function, input, output;
};
// A correct history: updates, followed by the operations that observe them.
struct EvidenceSample {
  std::vector<SampleCall> updates, observations;
};

// A new checker needs a sample here only if it accepts none of these.
const EvidenceSample kEvidenceSamples[] = {
    {{{"write", "1", "1"}}, {{"read", "nil", "1"}, {"read", "nil", "1"}}},
    {{{"write", "1", "1"}, {"write", "2", "2"}}, {{"read", "nil", "[1 2]"}}},
    {{{"write", "1", "1"}}, {{"read", "nil", "[1 [:a :b]]"}}},
    {{{"add", "1", "1"}}, {{"read", "nil", "[1]"}}},
    {{{"add", "2", "2"}}, {{"read", "nil", "2"}}},
    {{{"append", "1", "1"}}, {{"read", "nil", "[1]"}}},
    {{{"enqueue", "1", "1"}}, {{"dequeue", "nil", "1"}}},
    {{{"push", "1", "1"}}, {{"pop", "nil", "1"}}},
    {{{"transfer", "[0 1 5]", "[0 1 5]"}}, {{"read", "nil", "{0 5, 1 15}"}}},
    {{}, {{"acquire", "nil", "nil"}}},
    {{}, {{"generate", "nil", "1"}, {"generate", "nil", "2"}}},
    {{}, {{"echo", "1", "1"}}},
    {{}, {{"insert", "[1 [1 nil]]", "[1 [1 nil]]"}}},
    {{{"vote", "\"yes\"", "\"yes\""}}, {{"decide", "nil", "\"commit\""}}},
    {{{"step", "\"pay\"", "nil"}}, {{"end", "\"completed\"", "\"completed\""}}},
    {{{"send", "[[:send 1 7]]", "[[:send 1 [0 7]]]"}},
     {{"poll", "[[:poll]]", "[[:poll {1 [[0 7]]}]]"}}},
    {{{"update", "7 :key 5", "1"}}, {{"watch", "1", "[[1 5 7]]"}}},
    {{{"grant", "9 :key 5", "9"}, {"revoke", "nil :key 5", "1"}}, {{"attach", "nil :key 5", "0"}}},
    {{{"txn", "[[:append 1 7]]", "[[:append 1 7]]"}}, {{"txn", "[[:r 1 nil]]", "[[:r 1 [7]]]"}}},
    {{{"txn", "[[:w 1 7]]", "[[:w 1 7]]"}},
     {{"txn", "[[:r 1 nil] [:r 2 nil]]", "[[:r 1 7] [:r 2 nil]]"},
      {"txn", "[[:r 1 nil] [:r 2 nil]]", "[[:r 1 7] [:r 2 nil]]"}}},
};

// Builds a sequential history in EDN, with one process for each operation.
class SampleText {
 public:
  SampleText& add(const std::vector<SampleCall>& calls, const std::string& outcome,
                  bool is_final = false) {
    for (const SampleCall& call : calls) {
      const std::string rest = " :process " + std::to_string(events_) + " :f :" + call.function +
                               (is_final ? " :final? true" : "") + " :value ";
      add_event("invoke" + rest + call.input);
      add_event(outcome + rest + (outcome == "ok" ? call.output : call.input));
    }
    return *this;
  }

  Report checked_by(const CheckerSpec& checker) const {
    const History history = history_read(text_);
    CheckOptions options;
    options.quota = {.permits = 1, .window_ns = 1'000};
    return HistoryChecker(history, options).check(checker);
  }

 private:
  void add_event(const std::string& rest) {
    text_ += "{:time " + std::to_string(++events_) + " :type :" + rest + "}\n";
  }

  std::string text_;
  int events_ = 0;
};

void check_lacks_evidence(const Report& report) {
  CHECK(report.verdict == Verdict::unknown);
  if (!report.refusal.empty()) return;
  REQUIRE(!report.warnings.empty());
  CHECK(report.warnings.front().code == kTooLittleEvidence);
  CHECK(!report.evidence.empty());
  CHECK(report.models_satisfied.empty());
}

}  // namespace

TEST_CASE("every checker gives no verdict if the observations or the final reads failed") {
  for (const CheckerSpec& checker : checkers()) {
    CAPTURE(checker.name);
    int accepted = 0;
    for (const EvidenceSample& sample : kEvidenceSamples) {
      CAPTURE(&sample - kEvidenceSamples);
      const SampleText updates = SampleText().add(sample.updates, "ok");
      const SampleText observed = SampleText(updates).add(sample.observations, "ok");
      if (observed.checked_by(checker).verdict != Verdict::valid) continue;
      ++accepted;
      for (const std::string outcome : {"fail", "info"}) {
        CAPTURE(outcome);
        for (const SampleText& before : {updates, observed}) {
          check_lacks_evidence(
              SampleText(before).add(sample.observations, outcome, true).checked_by(checker));
        }
        // For a total queue, a dequeue that fails without an error has found the queue empty.
        if (checker.name == "total-queue" && outcome == "fail") continue;
        check_lacks_evidence(
            SampleText(updates).add(sample.observations, outcome).checked_by(checker));
      }
    }
    CHECK(accepted > 0);
  }
}

TEST_CASE("the verifier certifies no verdict on a counter whose reads return maps") {
  const History history = history_read(
      "{:process 0 :type :invoke :f :read}\n{:process 0 :type :ok :f :read :value {0 1}}\n");
  Certificate forged;
  forged.part = {0};
  for (const char* checker : {"counter", "linearizable"}) {
    CAPTURE(checker);
    const VerdictClaim claim{checker, "counter", {}, Verdict::invalid, {}, {}};
    CHECK(verify_proof(history, claim, forged).outcome == Verification::Outcome::refused);
  }
}

TEST_CASE("no checker gives a verdict on an empty history or rejects it as the wrong type") {
  const History nothing = history_of("");
  REQUIRE(nothing.operations().empty());
  for (const CheckerSpec& checker : checkers()) {
    CAPTURE(checker.name);
    const Report report = HistoryChecker(nothing, {}).check(checker);
    CHECK(report.refusal == "");
    CHECK(report.verdict == Verdict::unknown);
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
      CHECK(report.verdict == Verdict::unknown);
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

}  // namespace ordeal::checkers::testing::no_operations_test
