// Tests certificates for transactional histories. Generated certificates must be verified. For
// small histories, all possible orders and cycles are tried to show that none proves a false
// verdict.

#include <doctest/doctest.h>

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "checkers/registry/certify.hpp"
#include "checkers/registry/registry.hpp"
#include "checkers/transactions/check_level.hpp"
#include "checkers/verify/verify.hpp"
#include "tests/checkers/interleave.hpp"
#include "tests/checkers/ordered_cycles.hpp"
#include "tests/checkers/small_transactions.hpp"
#include "tests/checkers/transaction_text.hpp"

namespace ordeal::checkers::testing::transaction_certificate_test {
namespace {

using Outcome = Verification::Outcome;

constexpr std::uint64_t kHistories = 2'000;

struct Counts {
  std::uint64_t orders = 0;
  std::uint64_t cycles = 0;
  std::uint64_t cases = 0;
  std::uint64_t none = 0;
};

bool is_accepted(const History& history, const Report& report, Verdict verdict,
                 const Certificate& certificate) {
  const VerdictClaim claim{report.checker, report.model, {}, verdict};
  return verify_isolation(history, claim, certificate).outcome == Outcome::verified;
}

// Returns true if the verifier accepts any order of the transactions. With `twice`, each
// transaction appears twice (snapshot and commit). With `commits`, the order is a commit order.
bool any_order(const History& history, const Report& report, bool twice, bool commits = false) {
  Certificate certificate;
  certificate.has_snapshots = twice;
  certificate.is_commit_order = commits;
  std::vector<OperationId> order;
  for (OperationId id = 0; id < history.operations().size(); ++id) {
    if (history.operation(id).is_ok()) order.insert(order.end(), twice ? 2 : 1, id);
  }
  do {
    certificate.orders = {order};
    if (is_accepted(history, report, Verdict::valid, certificate)) return true;
  } while (std::ranges::next_permutation(order).found);
  return false;
}

// Returns true if the verifier accepts any cycle of two edges, or any of a sample of cycles of
// three.
bool any_cycle(const History& history, const Report& report, Splitmix& rng) {
  const auto count = static_cast<OperationId>(history.operations().size());
  Certificate certificate;
  for (OperationId id = 0; id < count; ++id) certificate.evidence.push_back(id);
  const auto kind = [](std::uint64_t number) { return static_cast<Dependency>(number % 5); };
  const auto accepts = [&] { return is_accepted(history, report, Verdict::invalid, certificate); };
  for (OperationId a = 0; a < count; ++a) {
    for (OperationId b = 0; b < a; ++b) {
      for (std::uint64_t kinds = 0; kinds < 25; ++kinds) {
        certificate.cycle = {{a, b, kind(kinds)}, {b, a, kind(kinds / 5)}};
        if (accepts()) return true;
      }
    }
  }
  for (int turn = 0; turn < 30; ++turn) {
    const auto any = [&] { return static_cast<OperationId>(rng.below(count)); };
    const OperationId a = any();
    const OperationId b = any();
    const OperationId c = any();
    certificate.cycle = {
        {a, b, kind(rng.next())}, {b, c, kind(rng.next())}, {c, a, kind(rng.next())}};
    if (accepts()) return true;
  }
  return false;
}

// Returns the name of a non-cyclic anomaly that the verifier accepts for some pair of transactions,
// or an empty string.
std::string any_anomaly(const History& history, const Report& report) {
  const auto count = static_cast<OperationId>(history.operations().size());
  Certificate certificate;
  for (const AnomalySpec& spec : anomalies()) {
    certificate.anomaly = spec.name;
    for (OperationId a = 0; a < count; ++a) {
      for (OperationId b = 0; b < count; ++b) {
        certificate.shown_by = {a, b, (b + 1) % count};
        if (is_accepted(history, report, Verdict::invalid, certificate)) return certificate.anomaly;
      }
    }
  }
  return {};
}

// Returns the commit order from a certificate that lists each transaction's snapshot and commit.
std::vector<OperationId> order_of_writing(const Certificate& certificate) {
  std::vector<OperationId> latest_first;
  const std::vector<OperationId>& order = certificate.orders.front();
  for (auto id = order.rbegin(); id != order.rend(); ++id) {
    if (std::ranges::find(latest_first, *id) == latest_first.end()) latest_first.push_back(*id);
  }
  return {latest_first.rbegin(), latest_first.rend()};
}

// Checks that a proof by cases is rejected at the levels that the history satisfies, and for any
// valid history obtained by removing one transaction.
void check_cases(const History& history, const Report& report, const Certificate& made) {
  for (const LevelSpec& spec : levels()) {
    Report other = check_level(history, {}, spec.level);
    if (other.verdict != Verdict::valid) continue;
    CAPTURE(other.checker);
    CHECK_FALSE(is_accepted(history, other, Verdict::invalid, made));
  }
  Certificate less = made;
  less.cases.pop_back();
  CHECK_FALSE(is_accepted(history, report, Verdict::invalid, less));
  Certificate more = made;
  more.cases.push_back(made.cases.back());
  CHECK_FALSE(is_accepted(history, report, Verdict::invalid, more));
  for (std::size_t i = 0; i < made.cases.size(); ++i) {
    if (!made.cases[i].cycle.empty()) continue;
    Certificate turned = made;
    std::swap(turned.cases[i].first, turned.cases[i].second);
    CHECK_FALSE(is_accepted(history, report, Verdict::invalid, turned));
  }
  const auto count = static_cast<OperationId>(history.operations().size());
  for (OperationId left_out = 0; left_out < count; ++left_out) {
    std::vector<OperationId> ids;
    for (OperationId id = 0; id < count; ++id) {
      if (id != left_out) ids.push_back(id);
    }
    const History part = history.select(ids);
    const Report of_part = find_checker(report.checker)->check(part, {});
    if (of_part.verdict != Verdict::valid) continue;
    Certificate same = made;
    const auto renumber = [&](OperationId& id) { id = id > left_out ? id - 1 : id % (count - 1); };
    for (CertifiedCase& certified : same.cases) {
      renumber(certified.first);
      renumber(certified.second);
      for (DependencyStep& step : certified.cycle) {
        renumber(step.from);
        renumber(step.to);
      }
    }
    CHECK_FALSE(is_accepted(part, report, Verdict::invalid, same));
  }
}

void examine(const History& history, Level level, Splitmix& rng, Counts& counts) {
  CheckOptions options;
  options.keep_order = true;
  const Report report = check_level(history, options, level);
  if (report.verdict == Verdict::unknown) return;
  CAPTURE(report.checker);
  const Certification made = certify(history, options, report);
  CAPTURE(made.verification.why);
  REQUIRE(made.verification.outcome != Outcome::refused);
  const bool is_made = made.verification.outcome == Outcome::verified;
  if (!is_made) ++counts.none;
  if (report.verdict == Verdict::valid) {
    counts.orders += is_made;
    // If reads contradict each other or a transaction contradicts itself, there is no version
    // order. Such a history has its own anomaly name but also exhibits many other anomalies.
    const bool has_versions = std::ranges::none_of(report.anomalies, [](const auto& anomaly) {
      return anomaly.name == "incompatible-order" || anomaly.name == "internal" ||
             anomaly.name == "garbage-read";
    });
    if (!has_versions) return;
    CHECK(any_anomaly(history, report) == "");
    CHECK_FALSE(any_cycle(history, report, rng));
    if (is_made && history.operations().size() <= 4 && rng.chance(25)) {
      CHECK_FALSE(any_cycle_where(order_of_writing(made.certificate), history, report));
    }
    return;
  }
  counts.cycles += is_made;
  CAPTURE(report.code);
  CHECK_FALSE(any_order(history, report, false));
  if (history.operations().size() <= 3) CHECK_FALSE(any_order(history, report, true));
  if (history.operations().size() <= 4) CHECK_FALSE(any_order(history, report, false, true));
  if (!made.certificate.cases.empty()) {
    ++counts.cases;
    check_cases(history, report, made.certificate);
  }
  if (made.certificate.cycle.empty()) return;
  Certificate bad = made.certificate;
  bad.cycle.pop_back();
  if (bad.cycle.size() != 1) CHECK_FALSE(is_accepted(history, report, Verdict::invalid, bad));
  CHECK_FALSE(is_accepted(history, report, Verdict::valid, made.certificate));
}

void examine_all(bool registers) {
  Counts counts;
  for (std::uint64_t seed = 0; seed < histories_wanted(kHistories); ++seed) {
    CAPTURE(seed);
    Splitmix rng(seed);
    const History history = SmallTransactions(seed, registers).history();
    for (const LevelSpec& spec : levels()) examine(history, spec.level, rng, counts);
  }
  MESSAGE(std::string(registers ? "registers" : "lists")
          << ": orders " << counts.orders << ", cycles " << counts.cycles << ", cases "
          << counts.cases << ", none " << counts.none);
  CHECK(counts.none == 0);
  CHECK(counts.orders > histories_wanted(kHistories));
  CHECK(counts.cycles > histories_wanted(kHistories) / 4);
}

}  // namespace

TEST_CASE("lists: certificates are verified, and nothing else is accepted") { examine_all(false); }

TEST_CASE("registers: certificates are verified, and nothing else is accepted") {
  examine_all(true);
}

TEST_CASE("a list that shows its reader's earlier append in a wrong place is no future read") {
  for (const char* text : {"1 0 1: append x 2, r x [2 2]\n",
                           "1 0 1: append x 1, append x 2, append x 3, r x [1 3]\n"}) {
    CAPTURE(std::string(text));
    const History history = transactions_of(text);
    const Report report = check_level(history, {}, Level::read_committed);
    CHECK(report.verdict == Verdict::invalid);
    CHECK(anomaly_of(report, "TXN012") == nullptr);
    CHECK(certify(history, {}, report).verification.outcome == Outcome::verified);
  }
}

// Covers two cases: incompatible lists, one of which shows a transaction's later append without its
// earlier one; and a list that only its reader saw, because another transaction wrote before the
// reader committed.
TEST_CASE("a version or snapshot order is consistent with every read") {
  const char* const kHalf =
      "1 0 2: r x [2]\n"
      "2 1 3: append x 1, r x [1], append x 2\n";
  const char* const kAlone =
      "1 0 4: append x 1, r x [1]\n"
      "2 1 3: r x [2]\n"
      "3 2 5: append x 2\n";
  for (const auto& [text, level] :
       {std::pair(kHalf, Level::read_uncommitted), std::pair(kAlone, Level::prefix_consistency)}) {
    const History history = transactions_of(text);
    const Report report = check_level(history, {}, level);
    CHECK(report.verdict == Verdict::invalid);
    CHECK_FALSE(any_order(history, report, false));
    CHECK_FALSE(any_order(history, report, true));
    CHECK_FALSE(any_order(history, report, false, true));
  }
}

TEST_CASE("the verifier accepts some order exactly when a valid order exists") {
  for (std::uint64_t seed = 0; seed < histories_wanted(kHistories) / 4; ++seed) {
    CAPTURE(seed);
    const bool registers = seed % 2 == 0;
    const History history = SmallTransactions(seed, registers).history();
    const bool has_doubt = std::ranges::any_of(history.operations(),
                                               [](const Operation& txn) { return txn.is_info(); });
    // Indeterminate transactions may be omitted from an order, but any_order() always includes
    // them.
    if (has_doubt) continue;
    for (const Level level : {Level::serializable, Level::strict_serializable}) {
      const Report report = check_level(history, {}, level);
      if (report.verdict == Verdict::unknown) continue;
      CHECK(any_order(history, report, false) == (report.verdict == Verdict::valid));
    }
  }
}

// A long fork: under parallel snapshot isolation, readers may disagree about the order of two
// writes, but not of writes to the same key.
TEST_CASE("parallel snapshots: the order of commits is the certificate, and no other will do") {
  const char* const kForked =
      "1 0 1: append x 1\n"
      "2 2 3: append y 1\n"
      "3 4 5: r x [1], r y []\n"
      "4 6 7: r y [1], r x []\n";
  const History history = transactions_of(kForked);
  for (const Level level : {Level::parallel_snapshot_isolation, Level::consistent_view}) {
    CheckOptions options;
    options.keep_order = true;
    const Report report = check_level(history, options, level);
    REQUIRE(report.verdict == Verdict::valid);
    const Certification made = certify(history, options, report);
    CHECK(made.verification.outcome == Outcome::verified);
    CHECK(made.certificate.is_commit_order);
    CHECK_FALSE(any_order(history, report, false));
    CHECK_FALSE(any_order(history, report, true));
  }
}

// Two transactions have unobserved appends. In only one of their orders does neither miss a write
// that it overwrites.
TEST_CASE("parallel snapshots: a transaction that missed an unobserved write precedes it") {
  for (const bool is_turned : {false, true}) {
    const std::string forked =
        "3 0 1: append p 1\n4 2 3: append q 1\n"
        "5 4 5: r p [1], r q []\n6 6 7: r q [1], r p []\n";
    const std::string writer = ": append x 1, append y 1\n";
    const std::string misser = ": append x 2, r y []\n";
    const History history =
        transactions_of(forked + "1 8 10" + (is_turned ? misser : writer) + "2 9 11" +
                        (is_turned ? writer : misser) + "7 12 13: r y [1]\n");
    CheckOptions options;
    options.keep_order = true;
    const Report report = check_level(history, options, Level::parallel_snapshot_isolation);
    REQUIRE(report.verdict == Verdict::valid);
    Certification made = certify(history, options, report);
    REQUIRE(made.verification.outcome == Outcome::verified);
    auto& order = made.certificate.orders.front();
    const auto position_of = [&](OperationId id) { return std::ranges::find(order, id); };
    std::iter_swap(position_of(is_turned ? 4 : 5), position_of(is_turned ? 5 : 4));
    CHECK_FALSE(is_accepted(history, report, Verdict::valid, made.certificate));
  }
}

}  // namespace ordeal::checkers::testing::transaction_certificate_test
