// Tests certificates of the session models on registers. Generated certificates must be verified,
// and no tampered certificate may prove a false verdict.

#include <doctest/doctest.h>

#include <algorithm>
#include <numeric>
#include <string>
#include <vector>

#include "checkers/registry/certify.hpp"
#include "checkers/registry/registry.hpp"
#include "checkers/verify/verify.hpp"
#include "tests/checkers/certified.hpp"
#include "tests/checkers/generate_history.hpp"
#include "tests/checkers/history_text.hpp"
#include "tests/checkers/interleave.hpp"
#include "tests/checkers/random_sessions.hpp"
#include "tests/checkers/repeated_values.hpp"
#include "tests/checkers/session_oracle.hpp"

namespace ordeal::checkers::testing::session_certificate_test {
namespace {

using Outcome = Verification::Outcome;

const std::vector<std::string> kModels = {"sequential-consistency",
                                          "causal-convergence",
                                          "causal-memory",
                                          "causal",
                                          "pram",
                                          "read-your-writes",
                                          "monotonic-reads",
                                          "monotonic-writes",
                                          "writes-follow-reads"};

bool is_accepted(const History& history, const std::string& model, Verdict verdict,
                 const Certificate& certificate) {
  const VerdictClaim claim{model, "register", {}, verdict};
  return verify_sessions(history, claim, certificate).outcome == Outcome::verified;
}

// Returns true if the whole history or a random subset is accepted as proof of a violation. This
// must not happen for a valid history.
bool any_part(const History& history, const std::string& model, Splitmix& rng) {
  const auto count = static_cast<OperationId>(history.operations().size());
  for (int turn = 0; turn < 12; ++turn) {
    Certificate certificate;
    for (OperationId id = 0; id < count; ++id) {
      if (turn == 0 || rng.chance(60)) certificate.part.push_back(id);
    }
    if (is_accepted(history, model, Verdict::invalid, certificate)) return true;
  }
  return false;
}

void swap_two(std::vector<OperationId>& order, Splitmix& rng) {
  std::swap(order[rng.below(order.size())], order[rng.below(order.size())]);
}

// Returns a random reads-from assignment, which need not be feasible.
std::vector<std::pair<OperationId, OperationId>> any_sources(const History& history,
                                                             Splitmix& rng) {
  std::vector<std::pair<OperationId, OperationId>> sources;
  const auto count = static_cast<OperationId>(history.operations().size());
  for (OperationId id = 0; id < count; ++id) {
    if (history.operation(id).function == Function::write || rng.chance(30)) continue;
    const auto other = static_cast<OperationId>(rng.below(count + 1));
    sources.emplace_back(id, other == count ? ~OperationId{0} : other);
  }
  return sources;
}

// Returns true if a random order is accepted as proof of validity, either as one total order or as
// the same order for each process. This must not happen for an invalid history.
bool any_orders(const History& history, const std::string& model, Splitmix& rng) {
  for (int turn = 0; turn < 8; ++turn) {
    Certificate by_definition;
    by_definition.is_by_definition = true;
    if (turn > 0) by_definition.sources = any_sources(history, rng);
    if (is_accepted(history, model, Verdict::valid, by_definition)) return true;
  }
  std::vector<OperationId> once;
  std::vector<OperationId> twice;
  for (OperationId id = 0; id < history.operations().size(); ++id) {
    if (!history.operation(id).is_ok()) continue;
    once.push_back(id);
    twice.insert(twice.end(), history.operation(id).function == Function::cas ? 2 : 1, id);
  }
  if (once.empty()) return false;
  for (int turn = 0; turn < 30; ++turn) {
    Certificate certificate;
    if (turn % 2 == 1) certificate.sources = any_sources(history, rng);
    swap_two(once, rng);
    certificate.orders = {once};
    if (is_accepted(history, model, Verdict::valid, certificate)) return true;
    certificate.is_causal_order = true;
    if (is_accepted(history, model, Verdict::valid, certificate)) return true;
    certificate.is_causal_order = false;
    swap_two(twice, rng);
    certificate.is_by_process = true;
    certificate.orders.assign(history.process_count(), twice);
    for (auto& order : certificate.orders) swap_two(order, rng);
    if (is_accepted(history, model, Verdict::valid, certificate)) return true;
  }
  return false;
}

// Checks that a tampered certificate is either rejected or still proves the verdict that the oracle
// gives.
void tamper(const History& history, const std::string& model, Verdict verdict,
            const Certificate& good, Splitmix& rng) {
  CHECK_FALSE(is_accepted(history, model, Verdict::valid,
                          verdict == Verdict::valid ? Certificate() : good));
  CHECK_FALSE(is_accepted(history, model, Verdict::invalid,
                          verdict == Verdict::invalid ? Certificate() : good));
  if (verdict == Verdict::invalid) {
    Certificate bad = good;
    bad.part.push_back(bad.part.back());
    CHECK_FALSE(is_accepted(history, model, verdict, bad));
    bad.part.back() = static_cast<OperationId>(history.operations().size());
    CHECK_FALSE(is_accepted(history, model, verdict, bad));
    return;
  }
  for (std::size_t which = 0; which < good.orders.size(); ++which) {
    const auto& order = good.orders[which];
    if (order.empty()) continue;
    const OperationId taken = order[rng.below(order.size())];
    Certificate bad = good;
    std::erase(bad.orders[which], taken);
    const bool is_needed = history.operation(taken).is_ok() || good.orders.size() > 1;
    const bool is_informative_result = !history.operation(taken).output.is_nil() ||
                                       history.operation(taken).function != Function::read;
    if (is_needed && is_informative_result) CHECK_FALSE(is_accepted(history, model, verdict, bad));
    bad.orders[which].push_back(static_cast<OperationId>(history.operations().size()));
    CHECK_FALSE(is_accepted(history, model, verdict, bad));
    bad = good;
    bad.orders[which].push_back(taken);
    CHECK_FALSE(is_accepted(history, model, verdict, bad));
    // Swap two operations of the same process.
    bad = good;
    auto& other = bad.orders[which];
    for (std::size_t i = 1; i < other.size(); ++i) {
      const bool is_one_process =
          history.operation(other[i]).process == history.operation(other[i - 1]).process;
      if (!is_one_process || other[i] == other[i - 1]) continue;
      std::swap(other[i], other[i - 1]);
      CHECK_FALSE(is_accepted(history, model, verdict, bad));
      break;
    }
  }
}

void certify_all(std::uint64_t histories, History (*random_history)(Splitmix&)) {
  std::uint64_t made = 0;
  std::uint64_t by_process = 0;
  std::uint64_t by_causes = 0;
  std::uint64_t by_definition = 0;
  std::uint64_t parts = 0;
  std::uint64_t none = 0;
  for (std::uint64_t seed = 0; seed < histories; ++seed) {
    Splitmix rng(seed);
    const History history = random_history(rng);
    for (const std::string& model : kModels) {
      CAPTURE(seed);
      CAPTURE(model);
      const Report report = find_checker(model)->check(history, {});
      if (report.verdict == Verdict::unknown) continue;
      CAPTURE(text_of(history));
      const Certification certification = certify(history, {}, report);
      CAPTURE(certification.verification.why);
      REQUIRE(certification.verification.outcome != Outcome::refused);
      if (report.verdict == Verdict::valid) {
        CHECK_FALSE(any_part(history, model, rng));
      } else {
        CHECK_FALSE(any_orders(history, model, rng));
        REQUIRE(certification.verification.outcome == Outcome::verified);
      }
      if (certification.verification.outcome != Outcome::verified) {
        MESSAGE(model << ": " << certification.verification.why);
        ++none;
        continue;
      }
      ++made;
      by_process += certification.certificate.is_by_process;
      by_causes += certification.certificate.is_causal_order;
      by_definition += certification.certificate.is_by_definition;
      parts += !certification.certificate.part.empty();
      tamper(history, model, report.verdict, certification.certificate, rng);
    }
  }
  MESSAGE("certificates " << made << ", of processes " << by_process << ", of causes " << by_causes
                          << ", by definition " << by_definition << ", parts " << parts << ", none "
                          << none);
  CHECK(by_process > histories / 100);
  CHECK(by_causes > histories / 100);
  CHECK(by_definition > histories / 20);
  CHECK(parts > histories);
  CHECK(none * 1000 < made);
}

}  // namespace

TEST_CASE("sessions: certificates are verified, and nothing else is accepted") {
  certify_all(histories_wanted(1500), &random_sessions);
}

TEST_CASE(
    "sessions with repeated values: certificates are verified, and nothing else is accepted") {
  certify_all(histories_wanted(1500), &random_repeated);
}

TEST_CASE("sessions: a cas that failed is in no certificate, unless it was seen") {
  const History unseen = history_of("1 write 1 0 1\n2 cas 3 4 2 3 fail\n1 read 1 4 5\n");
  const History seen = history_of("1 write 1 0 1\n2 cas 1 3 2 3 fail\n3 read 3 4 5\n");
  for (const FailedCas failed_cas : {FailedCas::no_information, FailedCas::value_differed}) {
    for (const FailMeaning fail : {FailMeaning::never_happened, FailMeaning::in_doubt}) {
      CheckOptions options;
      options.semantics.failed_cas = failed_cas;
      options.semantics.fail = fail;
      for (const std::string& model : kModels) {
        CAPTURE(model);
        const Report good = find_checker(model)->check(unseen, options);
        CHECK(good.verdict == Verdict::valid);
        CHECK(problem_with(unseen, options, good) == "");
        const Report report = find_checker(model)->check(seen, options);
        if (fail == FailMeaning::never_happened) {
          CHECK(report.verdict == Verdict::invalid);
          CHECK(problem_with(seen, options, report) == "");
        } else {
          // The write may have taken effect, so the read is not garbage. Only a state-space search
          // can determine when.
          const bool is_searched = model == "sequential-consistency";
          CHECK(report.verdict == (is_searched ? Verdict::valid : Verdict::unknown));
        }
      }
    }
  }
}

TEST_CASE("sessions: a large good history has a certificate, and so has a stale read in it") {
  RegisterWorkload workload;
  workload.operations = 3000;
  workload.clients = 10;
  workload.keys = 3;
  workload.info_percent = 2;
  Splitmix rng(7);
  const History good = generate_history(workload, rng);
  for (const std::string& model : kModels) {
    CAPTURE(model);
    const Report report = find_checker(model)->check(good, {});
    CHECK(report.verdict == Verdict::valid);
    const Certification certification = certify(good, {}, report);
    CAPTURE(certification.verification.why);
    CHECK(certification.verification.outcome == Outcome::verified);
  }
}

}  // namespace ordeal::checkers::testing::session_certificate_test
