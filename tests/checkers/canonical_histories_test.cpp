// Tests that every violation code has a minimal history in which the checker reports it.

#include "tests/checkers/canonical_histories.hpp"

#include <doctest/doctest.h>

#include <set>
#include <string>

#include "checkers/core/codes.hpp"
#include "checkers/registry/registry.hpp"
#include "tests/checkers/canonical_transactions.hpp"
#include "tests/checkers/history_text.hpp"
#include "tests/checkers/interleave.hpp"
#include "tests/checkers/read_text.hpp"
#include "tests/checkers/transaction_text.hpp"

namespace ordeal::checkers::testing::canonical_histories_test {
namespace {

using Codes = std::set<std::string, std::less<>>;

void add_found(const char* checker, const char* model, const History& history, Codes& codes) {
  CheckOptions options;
  options.model = model;
  options.semantics.negative_balance = NegativeBalance::forbidden;
  options.quota = {.permits = 1, .window_ns = 10'000'000'000};
  const Report report = find_checker(checker)->check(history, options);
  CAPTURE(checker);
  CHECK(report.refusal == "");
  codes.insert(report.code);
  for (const AnomalyReport& anomaly : report.anomalies) codes.insert(anomaly.code);
}

}  // namespace

TEST_CASE("each code of a violation has a canonical history") {
  Codes codes;
  for (const Canonical& example : canonical_objects()) {
    add_found(example.checker, example.model, one_by_one(example.history), codes);
  }
  for (const Canonical& example : canonical_workloads()) {
    add_found(example.checker, example.model, one_by_one(example.history), codes);
  }
  for (const Canonical& example : canonical_in_time()) {
    add_found(example.checker, example.model, history_of(example.history), codes);
  }
  for (const char* checker : {"semaphore", "rate-limit"}) {
    add_found(checker, "", history_of("1 acquire nil 0 1\n2 acquire nil 2 3\n"), codes);
  }
  add_found("lease", "",
            history_read("{:process 0 :time 1 :type :invoke :f :grant :key 1 :value 9}\n"
                         "{:process 0 :time 2 :type :ok :f :grant :key 1 :value 9}\n"
                         "{:process 0 :time 3 :type :invoke :f :alive :key 1}\n"
                         "{:process 0 :time 4 :type :ok :f :alive :key 1 :value 0}\n"),
            codes);
  add_found("monotonic-ids", "", one_by_one("0 generate 1 nil 2 ok\n0 generate 1 nil 1 ok\n"),
            codes);
  add_found(
      "replicated-set", "",
      one_by_one("0 add 1 7 7 ok\n0 read 1 nil [] ok\n0 remove 1 7 7 ok\n0 read 1 nil [7] ok\n"),
      codes);
  for (const CanonicalLists& example : canonical_lists()) {
    add_found(example.weakest.front().c_str(), "list-append", transactions_of(example.history),
              codes);
  }
  for (const CanonicalRegisters& example : canonical_registers()) {
    add_found(example.violated, "rw-register", transactions_of(example.history), codes);
  }
  for (const CodeSpec& spec : violation_codes()) {
    CAPTURE(spec.code);
    if (spec.code != kTooLittleEvidence) CHECK(codes.contains(spec.code));
  }
}

TEST_CASE("a switch that a checker does not declare changes none of its verdicts") {
  for (const auto all : {canonical_objects(), canonical_workloads()}) {
    for (const Canonical& example : all) {
      const History history = one_by_one(example.history);
      const CheckerSpec& checker = *find_checker(example.checker);
      CheckOptions usual;
      usual.model = example.model;
      const Report report = checker.check(history, usual);
      for (const std::string_view name :
           {"fail", "failed-cas", "nil-read", "negative-balance", "failed-adds", "duplicates",
            "unseen-messages", "sessions", "wfr-keys"}) {
        if (reads_option(checker, report.model, name)) continue;
        CAPTURE(example.history);
        CAPTURE(name);
        CheckOptions changed = usual;
        REQUIRE(set_switch(name, switch_values(name).back(), changed.semantics));
        CHECK(checker.check(history, changed).verdict == report.verdict);
      }
    }
  }
}

}  // namespace ordeal::checkers::testing::canonical_histories_test
