// Tests that every verdict has a certificate that the verifier accepts, and that the verifier
// accepts a tampered certificate only if it is still a valid proof.

#include <doctest/doctest.h>

#include <algorithm>
#include <string>
#include <vector>

#include "checkers/linearizability/linearizable.hpp"
#include "checkers/registry/certify.hpp"
#include "checkers/registry/registry.hpp"
#include "checkers/verify/verify.hpp"
#include "tests/checkers/history_text.hpp"
#include "tests/checkers/interleave.hpp"
#include "tests/checkers/random_objects.hpp"
#include "tests/checkers/read_text.hpp"
#include "tests/checkers/splitmix.hpp"

namespace ordeal::checkers::testing::certificate_test {
namespace {

using Outcome = Verification::Outcome;

constexpr std::uint64_t kHistories = 1'000;

CheckOptions draw_options(std::string_view model, const History& history, Splitmix& rng) {
  CheckOptions options;
  options.model = model;
  options.keep_order = true;
  options.semantics.values = &history.values();
  if (rng.chance(20)) options.semantics.fail = FailMeaning::in_doubt;
  if (!model.ends_with("register")) return options;
  if (rng.chance(20)) options.semantics.initial = Value::integer(0);
  if (rng.chance(20)) options.semantics.failed_cas = FailedCas::value_differed;
  if (rng.chance(20)) options.semantics.nil_read = NilRead::matches_anything;
  return options;
}

// Tampers with the certificate of one history and checks the verifier's responses.
class Tampering {
 public:
  Tampering(const History& history, const CheckOptions& options, Verdict verdict)
      : history_(history),
        options_(options),
        model_(*find_model(options.model)),
        claim_{"linearizable", options.model, options.semantics, verdict} {}

  bool accepts(const Certificate& certificate) const {
    return verify_linearizability(history_, claim_, certificate).outcome == Outcome::verified;
  }

  // Applies the definition of linearizability with the checkers' models. Each key must have one
  // order that contains every effective operation exactly once, respects real time and is legal in
  // the model.
  bool is_linearization(const Certificate& certificate) const {
    std::vector<int> times(history_.operations().size());
    std::vector<int> orders(history_.key_count());
    for (const auto& order : certificate.orders) {
      for (std::size_t i = 0; i < order.size(); ++i) {
        if (order[i] >= times.size() || times[order[i]]++ > 0) return false;
        const Operation& operation = history_.operation(order[i]);
        if (operation.key != history_.operation(order.front()).key) return false;
        if (part_of(order[i]) == Participation::none || is_uninformative(order[i])) return false;
        for (std::size_t j = 0; j < i; ++j) {
          if (part_of(order[i]) == Participation::required &&
              operation.complete_event < history_.operation(order[j]).invoke_event) {
            return false;
          }
        }
      }
      if (order.empty()) continue;
      if (orders[static_cast<std::size_t>(history_.operation(order[0]).key)]++ > 0) return false;
      if (!model_.replay(history_.operations(), order, options_.semantics, history_.values())) {
        return false;
      }
    }
    for (OperationId id = 0; id < times.size(); ++id) {
      if (times[id] == 0 && part_of(id) == Participation::required) return false;
    }
    return true;
  }

  // Returns true if the search finds the certificate's sub-history invalid on its own.
  bool fails_alone(const Certificate& certificate) const {
    return model_.search(history_.operations(), certificate.part, options_.semantics, {}).verdict ==
           Verdict::invalid;
  }

  void tamper_with_orders(const Certificate& good, Splitmix& rng) const {
    for (std::uint64_t turn = 0; turn < 20; ++turn) {
      Certificate bad = good;
      const std::size_t which = rng.below(bad.orders.size());
      auto& order = bad.orders[which];
      if (order.empty()) continue;
      const std::size_t index = rng.below(order.size());
      const OperationId moved = order[index];
      switch (rng.below(6)) {
        case 0:
          std::swap(order[index], order[rng.below(order.size())]);
          break;
        case 1:
          std::erase(order, moved);
          break;
        case 2:
          order[index] = static_cast<OperationId>(rng.below(history_.operations().size() + 1));
          break;
        case 3:
          bad.orders[rng.below(bad.orders.size())].push_back(moved);
          break;
        case 4:
          std::rotate(order.begin(), order.begin() + 1, order.end());
          break;
        default:
          std::erase(order, moved);
          bad.orders.push_back({moved});
          break;
      }
      CHECK(accepts(bad) == is_linearization(bad));
    }
  }

  // Removes or adds an operation, or changes the end of the sub-history. Any variant that the
  // verifier still accepts must be invalid on its own.
  void tamper_with_part(const Certificate& good, Splitmix& rng) const {
    for (OperationId id = 0; id < history_.operations().size(); ++id) {
      Certificate bad = good;
      bad.until = rng.chance(80) ? good.until : history_.operation(id).complete_event;
      const auto at = std::ranges::lower_bound(bad.part, id);
      const bool is_member = at != bad.part.end() && *at == id;
      is_member ? bad.part.erase(at) : bad.part.insert(at, id);
      if (accepts(bad)) CHECK(fails_alone(bad));
    }
    Certificate bad = good;
    bad.part.push_back(bad.part.back());
    CHECK_FALSE(accepts(bad));
    bad.part.back() = static_cast<OperationId>(history_.operations().size());
    CHECK_FALSE(accepts(bad));
  }

  // Checks that no sub-history of a linearizable history is accepted as proof of a violation.
  void claim_parts(Splitmix& rng) {
    claim_.verdict = Verdict::invalid;
    for (std::uint64_t turn = 0; turn < 40; ++turn) {
      Certificate certificate;
      const std::uint64_t percent = 20 + rng.below(80);
      for (OperationId id = 0; id < history_.operations().size(); ++id) {
        if (rng.chance(percent)) certificate.part.push_back(id);
      }
      const OperationId last = static_cast<OperationId>(rng.below(history_.operations().size()));
      if (rng.chance(50)) certificate.until = history_.operation(last).complete_event;
      if (certificate.part.empty()) continue;
      const KeyId key = history_.operation(certificate.part.front()).key;
      if (rng.chance(90)) {
        std::erase_if(certificate.part,
                      [&](OperationId id) { return history_.operation(id).key != key; });
      }
      if (rng.chance(50)) {
        const auto missing = missing_from_subhistory(history_, claim_, certificate);
        certificate.part.insert(certificate.part.end(), missing.begin(), missing.end());
        std::ranges::sort(certificate.part);
      }
      CHECK_FALSE(accepts(certificate));
    }
  }

 private:
  Participation part_of(OperationId id) const {
    return model_.part(history_.operation(id), options_.semantics);
  }

  // Returns true for an indeterminate read, which the verifier does not allow in an order.
  bool is_uninformative(OperationId id) const {
    return part_of(id) == Participation::optional &&
           history_.operation(id).function == Function::read;
  }

  const History& history_;
  const CheckOptions& options_;
  const ModelSpec& model_;
  VerdictClaim claim_;
};

}  // namespace

TEST_CASE("single objects: every verdict is certified, and no tampered certificate is accepted") {
  for (const ModelSpec& model : linearizability_models()) {
    CAPTURE(model.name);
    std::uint64_t valid = 0;
    std::uint64_t invalid = 0;
    for (std::uint64_t seed = 0; seed < histories_wanted(kHistories); ++seed) {
      CAPTURE(seed);
      Splitmix rng(seed);
      const History history =
          RandomObjects(seed, model.name).history(3 + rng.below(20), rng.below(2) * 15);
      const CheckOptions options = draw_options(model.name, history, rng);
      const Report report = check_linearizable(history, options);
      const Certification made = certify(history, options, report);
      REQUIRE_MESSAGE(made.verification.outcome == Outcome::verified, made.verification.why);
      Tampering tampering(history, options, report.verdict);
      if (report.verdict == Verdict::valid) {
        ++valid;
        tampering.tamper_with_orders(made.certificate, rng);
        tampering.claim_parts(rng);
      } else {
        ++invalid;
        CHECK(tampering.fails_alone(made.certificate));
        tampering.tamper_with_part(made.certificate, rng);
      }
      const Verdict other = report.verdict == Verdict::valid ? Verdict::invalid : Verdict::valid;
      CHECK_FALSE(Tampering(history, options, other).accepts(made.certificate));
    }
    CHECK(valid > histories_wanted(kHistories) / 10);
    CHECK(invalid > histories_wanted(kHistories) / 100);
  }
}

TEST_CASE("a certificate is rejected when the model does not apply") {
  HistoryBuilder builder;
  builder.invoke({.process = Value::integer(0), .function = Function::read});
  builder.complete({.process = Value::integer(0), .output = Value::integer(7)});
  const History history = builder.finish();
  Certificate part;
  part.part = {0};
  const auto outcome = [&](std::string_view model) {
    return verify_linearizability(history, {"linearizable", model, {}, Verdict::invalid}, part)
        .outcome;
  };
  CHECK(outcome("register") == Outcome::verified);
  CHECK(outcome("queue") == Outcome::refused);
  CHECK(outcome("no-such-model") == Outcome::refused);
}

TEST_CASE("a certificate that is too large to check is reported as unverified") {
  HistoryBuilder builder;
  for (std::int64_t i = 0; i < 24; ++i) {
    builder.invoke(
        {.process = Value::integer(i), .function = Function::add, .input = Value::integer(1 << i)});
  }
  builder.invoke({.process = Value::integer(24), .function = Function::read});
  for (std::int64_t i = 0; i < 24; ++i) builder.complete({.process = Value::integer(i)});
  builder.complete({.process = Value::integer(24), .output = Value::integer(-1)});
  const History history = builder.finish();
  Certificate part;
  for (OperationId id = 0; id < 25; ++id) part.part.push_back(id);
  const VerdictClaim claim{"linearizable", "counter", {}, Verdict::invalid};
  CHECK(verify_linearizability(history, claim, part).outcome == Outcome::not_verified);
}

// If only one of the two writes were included, the read that contains both would wrongly appear
// impossible.
TEST_CASE("a subhistory includes both writes of a string that was written twice") {
  const History history = one_by_one(
      "0 write nil \"ab\" \"ab\" ok\n0 append nil \"aab\" nil ok\n0 read nil nil \"aab\" ok\n"
      "0 append nil \"aaaab\" nil ok\n0 append nil \"aaaab\" nil ok\n"
      "0 read nil nil \"abaabaaaabaaaab\" ok\n");
  CheckOptions options;
  options.model = "kv";
  const Report report = check_linearizable(history, options);
  CHECK(report.verdict == Verdict::invalid);
  CHECK(report.witness == std::vector<OperationId>{0, 1, 2});
  CHECK(certify(history, options, report).verification.outcome == Outcome::verified);
}

TEST_CASE("a low counter read after 3,000 additions is verified by summing them") {
  std::string text;
  for (int i = 0; i < 3'000; ++i) {
    const std::string process = std::to_string(i % 5);
    text += process + " :invoke :add 1\n" + process + " :ok :add 1\n";
  }
  for (const char* sum : {"2999", "3001"}) {
    const History history =
        history_read(text + "7 :invoke :add 1\n8 :invoke :read nil\n8 :ok :read " + sum + "\n");
    CheckOptions options;
    options.model = "counter";
    const Report report = check_linearizable(history, options);
    CHECK(report.verdict == (sum[3] == '1' ? Verdict::valid : Verdict::invalid));
    const Certification made = certify(history, options, report);
    CHECK_MESSAGE(made.verification.outcome == Outcome::verified, made.verification.why);
    // The certificate must be rejected once an operation is removed or the history is cut short.
    if (report.verdict == Verdict::valid) continue;
    VerdictClaim claim{"linearizable", "counter", options.semantics, Verdict::invalid};
    Certificate less = made.certificate;
    less.part.erase(less.part.begin());
    CHECK(verify_linearizability(history, claim, less).outcome == Outcome::refused);
    Certificate early = made.certificate;
    early.until = 6'000;
    CHECK(verify_linearizability(history, claim, early).outcome == Outcome::refused);
  }
}

TEST_CASE("with keep_order a verdict on objects comes with its proof") {
  CheckOptions options;
  options.keep_order = true;
  const Report valid = check_linearizable(history_of("1 write 3 0 1\n2 read 3 2 3\n"), options);
  REQUIRE(valid.proof);
  CHECK(valid.proof->orders == std::vector<std::vector<OperationId>>{{0, 1}});
  // The witness includes the failed write for the explanation, but the proof does not.
  const History denied = history_of("1 write 3 0 1 fail\n2 read 3 2 3\n");
  const Report invalid = check_linearizable(denied, options);
  REQUIRE(invalid.proof);
  CHECK(invalid.proof->part == std::vector<OperationId>{1});
  CHECK_FALSE(check_linearizable(denied, {}).proof);
}

}  // namespace ordeal::checkers::testing::certificate_test
