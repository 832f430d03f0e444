// Tests register transactions with repeated values, where the reads-from relation is ambiguous.
// Every level that requires an order must agree with its brute-force definition, and every verdict
// must be certified.

#include <doctest/doctest.h>

#include <algorithm>
#include <string>
#include <vector>

#include "checkers/registry/registry.hpp"
#include "checkers/verify/verify.hpp"
#include "tests/checkers/certified.hpp"
#include "tests/checkers/history_text.hpp"
#include "tests/checkers/interleave.hpp"
#include "tests/checkers/read_text.hpp"
#include "tests/checkers/small_transactions.hpp"
#include "tests/checkers/splitmix.hpp"
#include "tests/checkers/transaction_oracle.hpp"
#include "tests/checkers/transaction_text.hpp"

namespace ordeal::checkers::testing::repeated_transactions_test {
namespace {

const std::vector<std::string> kExact = {
    "prefix-consistency",        "parallel-snapshot-isolation",
    "repeatable-read",           "strong-session-snapshot-isolation",
    "strong-snapshot-isolation", "strong-session-serializable",
    "strict-serializable"};

// Returns a history of a read-committed database. A read may miss the last few commits, but never
// sees fewer than the previous read. Ten processes write 20 values to 50 keys.
History read_committed_history(std::size_t transactions, Splitmix& rng) {
  constexpr std::size_t kKeys = 50;
  std::vector<std::vector<std::string>> states = {std::vector<std::string>(kKeys, "nil")};
  std::string text;
  for (std::size_t txn = 0; txn < transactions; ++txn) {
    text += std::to_string(txn % 10) + ' ' + std::to_string(2 * txn) + ' ' +
            std::to_string(2 * txn + 1) + ':';
    std::size_t behind = rng.below(std::min<std::size_t>(states.size(), 9));
    for (int read = 0; read < 4; ++read, behind = rng.below(behind + 1)) {
      const std::size_t key = rng.below(kKeys);
      text += " r k" + std::to_string(key) + ' ' + states[txn - behind][key] + ',';
    }
    states.push_back(states.back());
    for (const char* end : {",", "\n"}) {
      const std::size_t key = rng.below(kKeys);
      states.back()[key] = std::to_string(1 + rng.below(20));
      text += " w k" + std::to_string(key) + ' ' + states.back()[key] + end;
    }
  }
  return transactions_of(text);
}

}  // namespace

TEST_CASE("repeated values: levels that require an order agree with their definitions") {
  std::vector<std::uint64_t> valid(kExact.size());
  std::vector<std::uint64_t> invalid(kExact.size());
  int problems = 0;
  for (std::uint64_t seed = 0; seed < histories_wanted(20'000) && problems < 3; ++seed) {
    const History history = SmallTransactions(seed, 1 + seed % 3).history();
    for (std::size_t i = 0; i < kExact.size(); ++i) {
      const CheckOptions options;
      const Report report = find_checker(kExact[i])->check(history, options);
      const bool accepts = oracle_accepts(history, kExact[i]);
      ++(accepts ? valid[i] : invalid[i]);
      // No transaction succeeded, so there is nothing to check.
      if (accepts && report.verdict == Verdict::unknown && !report.exhausted) continue;
      const Verdict expected = accepts ? Verdict::valid : Verdict::invalid;
      const bool is_parallel = kExact[i] == "parallel-snapshot-isolation";
      const std::string problem = is_parallel && !is_refused(history, options, report)
                                      ? ""
                                      : problem_with(history, options, report);
      if (report.verdict == expected && problem.empty()) continue;
      ++problems;
      CAPTURE(seed);
      CAPTURE(kExact[i]);
      CAPTURE(text_of(history));
      CHECK(report.verdict == expected);
      CHECK(problem == "");
    }
  }
  for (std::size_t i = 0; i < kExact.size(); ++i) {
    CAPTURE(kExact[i]);
    CHECK(valid[i] > histories_wanted(1'000));
    CHECK(invalid[i] > histories_wanted(1'000));
  }
}

TEST_CASE("verdicts respect process order when failed transactions may have committed") {
  CheckOptions options;
  options.semantics.fail = FailMeaning::in_doubt;
  int refused = 0;
  for (std::uint64_t seed = 0; seed < histories_wanted(20'000) && refused < 3; ++seed) {
    const History history = SmallTransactions(seed, seed % 4).history();
    for (const char* level : {"strong-session-serializable", "strong-session-snapshot-isolation"}) {
      const Report report = find_checker(level)->check(history, options);
      if (!is_refused(history, options, report)) continue;
      ++refused;
      CAPTURE(seed);
      CAPTURE(text_of(history));
      CHECK(problem_with(history, options, report) == "");
    }
  }
}

TEST_CASE("repeated values: levels that allow stale reads give a correct verdict or unknown") {
  std::uint64_t refuted_by_several = 0;
  std::uint64_t undecided = 0;  // among histories valid under read committed
  for (std::uint64_t seed = 0; seed < histories_wanted(10'000); ++seed) {
    CAPTURE(seed);
    const History history = SmallTransactions(seed, 2 + seed % 3).history();
    const bool is_informative_result = std::ranges::any_of(history.operations(), &Operation::is_ok);
    for (const std::string level : {"read-committed", "read-atomic", "transactional-causal"}) {
      CAPTURE(level);
      const Report report = find_checker(level)->check(history, {});
      const bool accepts = oracle_accepts(history, level);
      const bool is_sought = accepts && is_informative_result && level != "transactional-causal";
      if (report.verdict == Verdict::unknown) {
        undecided += is_sought;
        continue;
      }
      REQUIRE((report.verdict == Verdict::valid) == accepts);
      if (is_sought) REQUIRE(problem_with(history, {}, report) == "");
      REQUIRE_FALSE(is_refused(history, {}, report));
      refuted_by_several += report.witness.size() > 2;
    }
  }
  CHECK(refuted_by_several > 0);
  CHECK(undecided <= histories_wanted(1));
}

TEST_CASE("repeated values: a stale read may have seen an older write of its value") {
  // The lost update rules out all stronger levels.
  const std::string writes =
      "4 0 1: r z nil, w z 1\n5 2 3: r z nil, w z 2\n1 4 5: w x 1\n1 6 7: w x 1, w y 2\n";
  const History history = transactions_of(writes + "2 8 9: r x 1, r y nil\n");
  for (const char* level : {"read-committed", "monotonic-atomic-view", "read-atomic"}) {
    CAPTURE(level);
    const Report report = find_checker(level)->check(history, {});
    CHECK(report.verdict == Verdict::valid);
    CHECK(problem_with(history, {}, report) == "");
  }
}

TEST_CASE("repeated values: thousands of transactions at read committed are decided") {
  Splitmix rng(1);
  const History history = read_committed_history(3'000, rng);
  CheckOptions options;
  options.steps_max = 5'000'000;
  CHECK(find_checker("read-atomic")->check(history, options).verdict == Verdict::invalid);
  const Report report = find_checker("read-committed")->check(history, options);
  CHECK(report.verdict == Verdict::valid);
  CHECK(problem_with(history, options, report) == "");
}

TEST_CASE("repeated values: the verifier accepts only commit orders that the level allows") {
  std::uint64_t verified = 0;
  for (std::uint64_t seed = 0; seed < histories_wanted(3'000); ++seed) {
    CAPTURE(seed);
    const History history = SmallTransactions(seed, 2 + seed % 2).history();
    Certificate proof;
    proof.is_commit_order = true;
    std::vector<OperationId>& order = proof.orders.emplace_back();
    for (OperationId id = 0; id < history.operations().size(); ++id) {
      if (!history.operation(id).is_fail()) order.push_back(id);
    }
    for (const std::string level : {"read-committed", "read-atomic"}) {
      const VerdictClaim claim{level, "rw-register", {}, Verdict::valid, {}};
      const bool accepts = oracle_accepts(history, level);
      do {
        if (verify_proof(history, claim, proof).outcome != Verification::Outcome::verified)
          continue;
        REQUIRE(accepts);
        ++verified;
      } while (std::next_permutation(order.begin(), order.end()));
    }
  }
  CHECK(verified > 1'000);
}

TEST_CASE("a repeated value does not hide the name of an unrelated anomaly") {
  const std::string again = "1 0 1: w z 7\n1 2 3: w z 7\n2 4 5: r z 7\n";
  const History skewed = transactions_of(again + "3 6 8: r x nil, w y 1\n4 7 9: r y nil, w x 1\n");
  const Report skew = find_checker("serializable")->check(skewed, {});
  CHECK(skew.code == "TXN005");
  CHECK(skew.witness == std::vector<OperationId>{3, 4});
  CHECK(problem_with(skewed, {}, skew) == "");

  const History torn = transactions_of(again + "3 6 7: w x 1, w y 1\n4 8 9: r x nil, r y 1\n");
  const Report fractured = find_checker("read-atomic")->check(torn, {});
  CHECK(fractured.verdict == Verdict::invalid);
  CHECK(problem_with(torn, {}, fractured) == "");
}

TEST_CASE("a witness does not treat a value as unique by omitting its other writer") {
  // Without the third transaction, the second and fourth would also form a lost update.
  const History history = transactions_of(
      "1 0 1: w x 1\n2 2 3: r x 1, w x 2\n3 4 5: w x 1\n4 6 7: r x 1, w x 3\n"
      "5 8 10: r y nil, w y 1\n6 9 11: r y nil, w y 2\n");
  const Report report = find_checker("cursor-stability")->check(history, {});
  CHECK(report.code == "TXN009");
  CHECK(report.witness == std::vector<OperationId>{4, 5});
}

TEST_CASE("a read of nil may have observed a delete, even without timestamps") {
  const History history = history_read(
      "{:type :ok, :process 0, :value [[:w :x 1]]}\n"
      "{:type :ok, :process 0, :value [[:w :x nil]]}\n"
      "{:type :ok, :process 0, :value [[:r :x nil]]}\n");
  const Report report = find_checker("strong-session-serializable")->check(history, {});
  CHECK(report.verdict == Verdict::valid);
  CHECK(problem_with(history, {}, report) == "");
}

TEST_CASE("a read of the initial value has not seen a failed write of the same") {
  CheckOptions options;
  options.semantics.initial = Value::integer(0);
  const std::string failed = "1 0 1 fail: w x 0\n";
  const History good = transactions_of(failed + "2 2 3: r x 0\n");
  CHECK(find_checker("serializable")->check(good, options).verdict == Verdict::valid);

  const History stale = transactions_of(failed + "2 2 3: w x 1\n3 4 5: r x 0\n");
  const Report report = find_checker("strict-serializable")->check(stale, options);
  CHECK(report.code == "TXN203");
  CHECK(problem_with(stale, options, report) == "");
}

}  // namespace ordeal::checkers::testing::repeated_transactions_test
