// Tests certificates for user-defined models, using each built-in model as a stand-in.

#include <doctest/doctest.h>

#include <algorithm>
#include <string>
#include <vector>

#include "checkers/linearizability/linearizable.hpp"
#include "checkers/linearizability/proof.hpp"
#include "checkers/sessions/sequential_objects.hpp"
#include "checkers/verify/verify.hpp"
#include "tests/checkers/history_text.hpp"
#include "tests/checkers/interleave.hpp"
#include "tests/checkers/random_objects.hpp"

namespace ordeal::checkers::testing::custom_model_test {
namespace {

// One history with its checker report and the model applied to it.
struct Evaluated {
  Evaluated(const History& of, const ModelSpec& by, bool sequential, FailMeaning fail)
      : history(of), model(by) {
    options.semantics.fail = fail;
    options.keep_order = true;
    options.semantics.values = &of.values();
    report = sequential ? check_sequential_objects(of, options, &by)
                        : check_linearizable(of, options, by);
    claim = {report.checker, report.model, options.semantics, report.verdict, {}};
    own.can_do = [this](std::span<const OperationId> order) {
      return model.replay(history.operations(), order, options.semantics, history.values())
          .has_value();
    };
    own.must_happen = [this](OperationId id) { return part(id) == Participation::required; };
    own.may_happen = [this](OperationId id) { return part(id) != Participation::none; };
    own.changes = [this](OperationId id) {
      return !model.read_only(history.operation(id), options.semantics);
    };
  }

  Participation part(OperationId id) const {
    return model.part(history.operation(id), options.semantics);
  }

  bool accepts(const Certificate& certificate, Verdict verdict) const {
    VerdictClaim wanted = claim;
    wanted.verdict = verdict;
    return verify_custom_model(history, wanted, certificate, own).outcome ==
           Verification::Outcome::verified;
  }

  const History& history;
  const ModelSpec& model;
  CheckOptions options;
  Report report;
  VerdictClaim claim;
  CustomModel own;
};

// Returns true if `orders` satisfies the definition, preserving real-time order per key or, for
// sequential consistency, process order.
bool is_right(const Evaluated& evaluated, const std::vector<std::vector<OperationId>>& orders) {
  std::vector<OperationId> all;
  for (const auto& order : orders) all.insert(all.end(), order.begin(), order.end());
  const bool is_sequential = evaluated.report.checker == "sequential-consistency";
  for (std::size_t late = 0; late < all.size(); ++late) {
    if (!evaluated.own.may_happen(all[late])) return false;
    for (std::size_t early = 0; early < late; ++early) {
      const Operation& a = evaluated.history.operation(all[early]);
      const Operation& b = evaluated.history.operation(all[late]);
      if (all[early] == all[late]) return false;
      const bool breaks_time = evaluated.own.must_happen(all[late]) && a.key == b.key &&
                               b.complete_event < a.invoke_event;
      const bool breaks_process = a.process == b.process && all[late] < all[early];
      if (is_sequential ? breaks_process : breaks_time) return false;
    }
  }
  for (OperationId id = 0; id < evaluated.history.operations().size(); ++id) {
    if (evaluated.own.must_happen(id) && std::ranges::find(all, id) == all.end()) return false;
  }
  for (const auto& ids : evaluated.history.by_key()) {
    std::vector<OperationId> of_key;
    std::ranges::copy_if(all, std::back_inserter(of_key),
                         [&](OperationId id) { return std::ranges::count(ids, id) > 0; });
    if (!evaluated.own.can_do(of_key)) return false;
  }
  return true;
}

void tamper_with_orders(const Evaluated& evaluated, const Certificate& good, Splitmix& rng) {
  for (std::size_t at = 0; at < good.orders.size(); ++at) {
    for (std::size_t i = 0; i + 1 < good.orders[at].size(); ++i) {
      Certificate bad = good;
      std::swap(bad.orders[at][i], bad.orders[at][i + 1]);
      REQUIRE(evaluated.accepts(bad, Verdict::valid) == is_right(evaluated, bad.orders));
      bad.orders[at].erase(bad.orders[at].begin() + static_cast<std::ptrdiff_t>(i));
      REQUIRE(evaluated.accepts(bad, Verdict::valid) == is_right(evaluated, bad.orders));
      bad.orders[at].push_back(good.orders[at][i + 1]);
      REQUIRE(evaluated.accepts(bad, Verdict::valid) == is_right(evaluated, bad.orders));
      bad = good;
      const std::uint64_t other = rng.below(evaluated.history.operations().size());
      bad.orders[at].insert(bad.orders[at].begin() + static_cast<std::ptrdiff_t>(i),
                            static_cast<OperationId>(other));
      REQUIRE(evaluated.accepts(bad, Verdict::valid) == is_right(evaluated, bad.orders));
    }
  }
}

// Checks that no sub-history of a valid history is accepted as proof of a violation.
void offer_parts(const Evaluated& evaluated, Splitmix& rng) {
  for (int i = 0; i < 8; ++i) {
    Certificate part;
    if (i % 2 == 0) {
      part.until = static_cast<EventNumber>(rng.below(evaluated.history.event_end() + 1));
    }
    const std::uint64_t percent = 20 * rng.below(6);
    for (OperationId id = 0; id < evaluated.history.operations().size(); ++id) {
      if (rng.chance(percent) || (i > 3 && evaluated.own.changes(id))) part.part.push_back(id);
    }
    const bool is_accepted = evaluated.accepts(part, Verdict::invalid);
    if (is_accepted) REQUIRE(evaluated.report.verdict == Verdict::invalid);
  }
}

}  // namespace

TEST_CASE("a user-defined model verifies its own certificates and rejects others") {
  std::uint64_t valid = 0;
  std::uint64_t invalid = 0;
  for (const ModelSpec& model : linearizability_models()) {
    CAPTURE(model.name);
    if (model.functions[0] == Function::txn) continue;  // not generated by RandomObjects
    ModelSpec own = model;
    own.name = "own";  // a name unknown to the verifier
    for (std::uint64_t seed = 0; seed < histories_wanted(400); ++seed) {
      CAPTURE(seed);
      Splitmix rng(seed);
      const History history = RandomObjects(seed, model.name).history(8, seed % 3 == 0 ? 0 : 40);
      const std::string text = text_of(history);
      CAPTURE(text);
      const FailMeaning fail = seed % 5 == 0 ? FailMeaning::in_doubt : FailMeaning::never_happened;
      const Evaluated evaluated(history, own, seed % 4 < 2, fail);
      if (!evaluated.report.refusal.empty()) continue;
      REQUIRE(evaluated.report.proof);
      const Verification response =
          verify_by_model(history, evaluated.claim, *evaluated.report.proof, own);
      CAPTURE(response.why);
      REQUIRE(response.outcome == Verification::Outcome::verified);
      ++(evaluated.report.verdict == Verdict::valid ? valid : invalid);
      tamper_with_orders(evaluated, *evaluated.report.proof, rng);
      offer_parts(evaluated, rng);
    }
  }
  CAPTURE(valid);
  CAPTURE(invalid);
  CHECK(valid > invalid / 4);
  CHECK(invalid > valid / 4);
}

}  // namespace ordeal::checkers::testing::custom_model_test
