// Compares the isolation checkers with a brute-force oracle on small random transactional
// histories.

#include "tests/checkers/transaction_oracle.hpp"

#include <doctest/doctest.h>

#include <algorithm>
#include <set>
#include <string>
#include <vector>

#include "checkers/registry/registry.hpp"
#include "tests/checkers/certified.hpp"
#include "tests/checkers/interleave.hpp"
#include "tests/checkers/small_transactions.hpp"
#include "tests/checkers/weak_list_oracle.hpp"

namespace ordeal::checkers::testing::transaction_oracle_test {
namespace {

struct Tally {
  std::uint64_t valid = 0;
  std::uint64_t invalid = 0;
};

// Tallies the oracle's verdict. Fails the test if the checker disagrees.
bool agree(const History& history, const std::string& level, Tally& tally, std::uint64_t seed,
           bool (*by)(const History&, const std::string&) = &oracle_accepts) {
  CheckOptions options;
  options.shrink = false;
  const Report report = find_checker(level)->check(history, options);
  const bool accepts = by(history, level);
  ++(accepts ? tally.valid : tally.invalid);
  const Verdict expected = accepts ? Verdict::valid : Verdict::invalid;
  if (report.verdict == expected) return true;
  // No transaction succeeded, so there is nothing to check.
  if (accepts && report.verdict == Verdict::unknown && !report.exhausted) return true;
  CAPTURE(seed);
  CAPTURE(level);
  const std::string text = text_of(history);
  CAPTURE(text);
  std::string found;
  for (const AnomalyReport& anomaly : report.anomalies) found += anomaly.name + ' ';
  CAPTURE(found);
  CHECK(report.verdict == expected);
  return false;
}

// Returns true if a transaction reads a list after appending to it. Like Elle, the checker treats
// that read as a version, so no other append may come in between. The definition allows such an
// append at levels that permit lost updates.
bool reads_own_appends(const History& history) {
  const ValuePool& pool = history.values();
  for (const Operation& operation : history.operations()) {
    std::set<Value> appended;
    for (const Value part : pool.elements_of(operation.input)) {
      const auto items = pool.elements_of(part);
      if (pool.text_of(items[0]) == "append") appended.insert(items[1]);
      if (pool.text_of(items[0]) == "r" && appended.contains(items[1])) return true;
    }
  }
  return false;
}

}  // namespace

TEST_CASE("registers: every level agrees with its definition on small histories") {
  const std::string names[] = {"read-committed",
                               "read-atomic",
                               "transactional-causal",
                               "prefix-consistency",
                               "parallel-snapshot-isolation",
                               "repeatable-read",
                               "strong-session-snapshot-isolation",
                               "strong-snapshot-isolation",
                               "strong-session-serializable",
                               "strict-serializable"};
  Tally tallies[std::size(names)];
  int disagreements = 0;
  for (std::uint64_t seed = 0; seed < histories_wanted(60'000) && disagreements < 3; ++seed) {
    const History history = SmallTransactions(seed, true).history();
    for (std::size_t i = 0; i < std::size(names); ++i) {
      if (!agree(history, names[i], tallies[i], seed)) ++disagreements;
    }
  }
  for (std::size_t i = 0; i < std::size(names); ++i) {
    CAPTURE(names[i]);
    CHECK(tallies[i].valid > 100);
    CHECK(tallies[i].invalid > 100);
  }
}

TEST_CASE("read uncommitted agrees with its definition when reads observe intermediate values") {
  for (const bool registers : {true, false}) {
    CAPTURE(registers);
    Tally tally;
    std::uint64_t valid_with_intermediate_reads = 0;
    int disagreements = 0;
    for (std::uint64_t seed = 0; seed < histories_wanted(10'000) && disagreements < 3; ++seed) {
      CAPTURE(seed);
      const History history = SmallTransactions(seed, registers).history_with_dirty_reads();
      if (!agree(history, "read-uncommitted", tally, seed)) ++disagreements;
      const Report report = find_checker("read-uncommitted")->check(history, {});
      if (report.verdict != Verdict::unknown) REQUIRE(problem_with(history, {}, report) == "");
      valid_with_intermediate_reads +=
          report.verdict == Verdict::valid &&
          std::ranges::count(report.anomalies, "G1b", &AnomalyReport::name) > 0;
    }
    CHECK(valid_with_intermediate_reads > histories_wanted(100));
    CHECK(tally.invalid > 100);
  }
}

TEST_CASE("list-append: levels decided by cycles agree with their definitions") {
  Tally tally;
  Tally snapshots;
  Tally prefix;
  int disagreements = 0;
  for (std::uint64_t seed = 0; seed < histories_wanted(140'000) && disagreements < 3; ++seed) {
    const History history = SmallTransactions(seed, false).history();
    if (!agree(history, "strict-serializable", tally, seed)) ++disagreements;
    if (!agree(history, "strong-session-serializable", tally, seed)) ++disagreements;
    if (!agree(history, "repeatable-read", tally, seed)) ++disagreements;
    if (seed % 4 == 0) {
      if (!agree(history, "strong-session-snapshot-isolation", snapshots, seed)) ++disagreements;
      if (!agree(history, "strong-snapshot-isolation", snapshots, seed)) ++disagreements;
    }
    if (seed % 2 == 0 || reads_own_appends(history)) continue;
    if (!agree(history, "prefix-consistency", prefix, seed)) ++disagreements;
  }
  CHECK(tally.valid > 1000);
  CHECK(tally.invalid > 1000);
  CHECK(snapshots.valid > 1000);
  CHECK(snapshots.invalid > 1000);
  CHECK(prefix.valid > 1000);
  CHECK(prefix.invalid > 1000);
}

TEST_CASE("list-append: visibility-based levels agree with their definitions") {
  const std::string names[] = {"read-committed", "monotonic-atomic-view", "read-atomic",
                               "transactional-causal"};
  Tally tallies[std::size(names)];
  int disagreements = 0;
  for (std::uint64_t seed = 0; seed < histories_wanted(30'000) && disagreements < 3; ++seed) {
    const History history = SmallTransactions(seed, false).history();
    for (std::size_t i = 0; i < std::size(names); ++i) {
      if (!agree(history, names[i], tallies[i], seed, &weak_list_oracle_accepts)) ++disagreements;
    }
  }
  for (std::size_t i = 0; i < std::size(names); ++i) {
    CAPTURE(names[i]);
    CHECK(tallies[i].valid > 100);
    CHECK(tallies[i].invalid > 100);
  }
}

}  // namespace ordeal::checkers::testing::transaction_oracle_test
