// Compares the sequential consistency checker for modeled objects with brute force on small random
// histories.

#include "checkers/sessions/sequential_objects.hpp"

#include <doctest/doctest.h>

#include <algorithm>
#include <string>
#include <vector>

#include "checkers/linearizability/model_spec.hpp"
#include "checkers/linearizability/witness_closure.hpp"
#include "checkers/registry/certify.hpp"
#include "checkers/registry/registry.hpp"
#include "checkers/verify/verify.hpp"
#include "tests/checkers/history_text.hpp"
#include "tests/checkers/interleave.hpp"
#include "tests/checkers/random_objects.hpp"
#include "tests/checkers/repeated_objects.hpp"

namespace ordeal::checkers::testing::sequential_objects_test {
namespace {

// An oracle that tries every order that respects process order, with and without each indeterminate
// operation.
class AllOrders {
 public:
  AllOrders(const History& history, const ModelSpec& model, const Semantics& semantics = {})
      : history_(history), model_(model), semantics_(semantics), waiting_(history.process_count()) {
    semantics_.values = &history.values();
    for (OperationId id = 0; id < history.operations().size(); ++id) {
      if (model.part(history.operation(id), semantics_) == Participation::none) continue;
      waiting_[static_cast<std::size_t>(history.operation(id).process)].push_back(id);
    }
    next_.assign(waiting_.size(), 0);
  }

  // Returns true if `order` is complete and sequentially consistent.
  bool accepts(const std::vector<OperationId>& order) {
    std::vector<bool> is_there(history_.operations().size());
    for (const OperationId id : order) is_there[id] = true;
    for (const auto& operations : waiting_) {
      auto at = order.begin();
      for (const OperationId id : operations) {
        if (!is_there[id] && is_optional(id)) continue;
        at = std::find(at, order.end(), id);
        if (at == order.end()) return false;
      }
    }
    for (const OperationId id : order) {
      order_.push_back(id);
      if (!fits()) return false;
    }
    return true;
  }

  bool has_legal_order() {
    bool is_done = true;
    for (std::size_t process = 0; process < waiting_.size(); ++process) {
      if (next_[process] == waiting_[process].size()) continue;
      const OperationId id = waiting_[process][next_[process]];
      is_done = is_done && is_optional(id);
      ++next_[process];
      order_.push_back(id);
      if (fits() && has_legal_order()) return true;
      order_.pop_back();
      if (is_optional(id) && has_legal_order()) return true;
      --next_[process];
    }
    return is_done;
  }

 private:
  bool is_optional(OperationId id) const {
    return model_.part(history_.operation(id), semantics_) == Participation::optional;
  }

  bool fits() const {
    std::vector<OperationId> of_object;
    for (const OperationId id : order_) {
      if (history_.operation(id).key == history_.operation(order_.back()).key) {
        of_object.push_back(id);
      }
    }
    return model_.replay(history_.operations(), of_object, semantics_, history_.values())
        .has_value();
  }

  const History& history_;
  const ModelSpec& model_;
  Semantics semantics_;
  std::vector<std::vector<OperationId>> waiting_;
  std::vector<std::size_t> next_;
  std::vector<OperationId> order_;
};

bool is_accepted(const History& history, const VerdictClaim& claim,
                 const Certificate& certificate) {
  return verify_sequential_consistency(history, claim, certificate).outcome ==
         Verification::Outcome::verified;
}

// Tampers with a certificate by swapping two operations of an order or dropping one from a
// sub-history.
void tamper(const History& history, const ModelSpec& model, const VerdictClaim& claim,
            const Certificate& good) {
  for (std::size_t i = 0; !good.orders.empty() && i + 1 < good.orders.front().size(); ++i) {
    Certificate turned = good;
    std::swap(turned.orders.front()[i], turned.orders.front()[i + 1]);
    const bool is_right = AllOrders(history, model, claim.switches).accepts(turned.orders.front());
    if (is_accepted(history, claim, turned) != is_right) REQUIRE(is_right);
    turned.orders.front().erase(turned.orders.front().begin() + static_cast<std::ptrdiff_t>(i));
    const bool is_complete =
        AllOrders(history, model, claim.switches).accepts(turned.orders.front());
    if (is_accepted(history, claim, turned) != is_complete) REQUIRE(is_complete);
  }
  for (std::size_t i = 0; i < good.part.size(); ++i) {
    Certificate less = good;
    less.part.erase(less.part.begin() + static_cast<std::ptrdiff_t>(i));
    if (less.part.empty() || !is_accepted(history, claim, less)) continue;
    const History alone = history.select(less.part);
    if (AllOrders(alone, model, claim.switches).has_legal_order()) REQUIRE(less.part.empty());
  }
}

Report evaluated(const History& history, std::string_view model) {
  CheckOptions options;
  options.model = model;
  return find_checker("sequential-consistency")->check(history, options);
}

}  // namespace

TEST_CASE("sequential consistency: verdicts match brute force and have valid witnesses") {
  for (const ModelSpec& model : linearizability_models()) {
    CAPTURE(model.name);
    if (model.functions[0] == Function::txn) continue;  // not generated by RandomObjects
    std::uint64_t valid = 0;
    std::uint64_t invalid = 0;
    for (std::uint64_t seed = 0; seed < histories_wanted(600); ++seed) {
      CAPTURE(seed);
      const History history = RandomObjects(seed, model.name).history(8, 40);
      CheckOptions options;
      options.model = model.name;
      options.shrink = seed % 2 == 0;
      if (seed % 3 == 0) options.semantics.failed_cas = FailedCas::value_differed;
      const Report report = check_sequential_objects(history, options);
      if (!report.refusal.empty()) continue;
      const bool accepts = AllOrders(history, model, options.semantics).has_legal_order();
      if (accepts != (report.verdict == Verdict::valid)) {
        const std::string text = text_of(history);
        CAPTURE(text);
        REQUIRE(accepts == (report.verdict == Verdict::valid));
      }
      ++(accepts ? valid : invalid);
      const Certification made = certify(history, options, report);
      CAPTURE(made.verification.why);
      if (made.verification.outcome != Verification::Outcome::verified) {
        const std::string text = text_of(history);
        CAPTURE(text);
        REQUIRE(made.verification.outcome == Verification::Outcome::verified);
      }
      VerdictClaim claim{report.checker, report.model, options.semantics, report.verdict};
      claim.switches.values = &history.values();
      tamper(history, model, claim, made.certificate);
      // For a valid history, no sub-history may be accepted as invalid, including one that omits
      // relevant operations.
      claim.verdict = Verdict::invalid;
      Certificate all_operations;
      for (OperationId id = 0; id < history.operations().size(); ++id) {
        if (model.part(history.operation(id), claim.switches) == Participation::required) {
          all_operations.part.push_back(id);
        }
      }
      const bool is_taken =
          !all_operations.part.empty() && is_accepted(history, claim, all_operations);
      if (is_taken && accepts) REQUIRE_FALSE(is_taken);
      if (accepts) continue;
      const Report alone = check_sequential_objects(history.select(report.witness), options);
      if (alone.verdict != Verdict::invalid) REQUIRE(alone.verdict == Verdict::invalid);
    }
    CHECK(valid > histories_wanted(50));
    if (model.name != "mutex") CHECK(invalid > histories_wanted(10));
  }
}

TEST_CASE("sequential consistency ignores real-time order but respects process order") {
  // The dequeue can be ordered first, when the queue is still empty.
  const History early = one_by_one("0 enqueue nil 1 1 ok\n1 dequeue nil nil nil ok\n");
  CHECK(evaluated(early, "").verdict == Verdict::valid);
  CHECK(find_checker("linearizable")->check(early, {}).verdict == Verdict::invalid);
  const Report turned = evaluated(
      one_by_one("0 enqueue nil 1 1 ok\n0 enqueue nil 2 2 ok\n1 dequeue nil nil 2 ok\n"), "");
  CHECK(turned.verdict == Verdict::invalid);
  CHECK(turned.model == "queue");
  CHECK(turned.code == "SEQ001");
  CHECK(turned.reasons.size() >= 3);
}

TEST_CASE("sequential consistency is not compositional across two objects") {
  const Report report =
      evaluated(one_by_one("0 enqueue x 1 1 ok\n1 enqueue y 1 1 ok\n0 dequeue y nil nil ok\n"
                           "1 dequeue x nil nil ok\n"),
                "");
  CHECK(report.verdict == Verdict::invalid);
  CHECK(report.witness.size() == 4);
  CHECK(evaluated(one_by_one("0 enqueue x 1 1 ok\n1 enqueue y 1 1 ok\n0 dequeue y nil nil ok\n"
                             "1 dequeue x nil 1 ok\n"),
                  "")
            .verdict == Verdict::valid);
}

TEST_CASE("sequential consistency: an order in real time is looked for as long as it takes") {
  for (const char* model : {"queue", "priority-queue", "kv"}) {
    CAPTURE(model);
    Splitmix rng(1);
    const History history = repeated_objects({.model = model, .operations = 2'000}, rng);
    CheckOptions options;
    options.model = model;
    options.steps_max = 1'000'000;
    CHECK(check_sequential_objects(history, options).verdict == Verdict::valid);
  }
}

TEST_CASE("sequential consistency of registers with repeated values") {
  CHECK(evaluated(history_of("1 write 1 0 1\n1 write 2 2 3\n1 write 1 4 5\n2 read 1 6 7\n"), "")
            .verdict == Verdict::valid);
  const Report back = evaluated(
      history_of("1 write 1 0 1\n1 write 2 2 3\n1 write 1 4 5\n1 write 3 6 7\n1 read 2 8 9\n"), "");
  CHECK(back.verdict == Verdict::invalid);
  // The writes of 1 are irrelevant to the violation.
  CHECK(back.witness == std::vector<OperationId>{1, 3, 4});
  CHECK(back.witness_is_minimal);
}

TEST_CASE("an unobserved write may be omitted, an observed write may not") {
  const History history =
      one_by_one("0 write nil 2 2 ok\n1 read nil nil 1 ok\n1 read nil nil 2 ok\n");
  const std::vector<OperationId> all = {0, 1, 2};
  const Semantics semantics;
  const WitnessClosure closure(history, *find_model("cas-register"), semantics, all,
                               ObjectOrder::process);
  CHECK(closure.is_proof(std::vector<OperationId>{1}));
  CHECK_FALSE(closure.is_proof(std::vector<OperationId>{2}));
  CHECK(closure.closed(std::vector<OperationId>{2}) == std::vector<OperationId>{0, 2});
}

// With 2,000 operations, too many orders respect process order to try them all.
TEST_CASE("sequential consistency: a small violation is found in a large history") {
  struct Long {
    const char* model;
    const char* first;
    const char* second;
    const char* last;  // an operation with an impossible result
    std::size_t shown_by;
  };
  // N is replaced by a number for each round.
  const Long kLong[] = {
      {"queue", "enqueue nil N N ok", "dequeue nil nil N ok", "dequeue nil nil 5555 ok", 1},
      {"stack", "push nil N N ok", "pop nil nil N ok", "pop nil nil 7 ok", 3},
      {"priority-queue", "enqueue nil N N ok", "dequeue nil nil N ok", "dequeue nil nil 9 ok", 3},
      {"set", "add nil N nil ok", "remove nil N nil ok", "read nil nil [5555] ok", 1},
      {"register", "write nil N N ok", "read nil nil N ok", "read nil nil 5555 ok", 1},
      {"mutex", "acquire nil nil N ok", "release nil nil nil ok", "acquire nil nil 7 ok", 3}};
  for (const Long& example : kLong) {
    CAPTURE(std::string(example.model));
    std::string text;
    for (int round = 1; round <= 1'000; ++round) {
      for (std::string line : {example.first, example.second}) {
        const std::string number = std::to_string(round);
        for (auto at = line.find('N'); at != line.npos; at = line.find('N')) {
          line.replace(at, 1, number);
        }
        text += std::to_string(round % 5) + ' ' + line + '\n';
      }
    }
    text += std::string("7 ") + example.last + '\n';
    const History history = one_by_one(text);
    CheckOptions options;
    options.model = example.model;
    const Report report = find_checker("sequential-consistency")->check(history, options);
    CHECK(report.verdict == Verdict::invalid);
    CHECK(report.witness.size() == example.shown_by);
    CHECK(report.witness_is_minimal);
    const Certification made = certify(history, options, report);
    CHECK_MESSAGE(made.verification.outcome == Verification::Outcome::verified,
                  made.verification.why);
  }
}

// Modeled on Porcupine's c10-bad and c50-bad.
TEST_CASE("sequential consistency: a process that misses its own change is found among many") {
  std::string text;
  for (int process = 0; process < 30; ++process) {
    text += std::to_string(process) + " add nil " + std::to_string(process) + " nil ok\n";
  }
  // The first read violates only real-time order.
  const History history = one_by_one(text + "30 read nil nil [] ok\n3 read nil nil [] ok\n");
  CheckOptions options;
  options.model = "set";
  options.steps_max = 10'000;
  const Report report = check_sequential_objects(history, options);
  CHECK(report.verdict == Verdict::invalid);
  CHECK(report.witness == std::vector<OperationId>{3, 31});
}

TEST_CASE("sequential consistency: a failed operation may take effect or be skipped") {
  CheckOptions options;
  options.semantics.fail = FailMeaning::in_doubt;
  for (const std::string sum : {"2", "3"}) {
    CAPTURE(sum);
    // The read precedes the adds, so real-time order is no guide.
    const History history =
        one_by_one("1 read nil nil " + sum + " ok\n0 add nil 1 nil fail\n0 add nil 2 nil ok\n");
    const Report report = find_checker("sequential-consistency")->check(history, options);
    CHECK(report.verdict == Verdict::valid);
  }
}

TEST_CASE("sequential consistency: a failed cas counts if it shows that the value differed") {
  const History history = history_of("1 write 4 0 1\n1 cas 4 5 2 3 fail\n");
  const CheckerSpec& sequential = *find_checker("sequential-consistency");
  CheckOptions options;
  options.keep_order = true;
  const Report without = sequential.check(history, options);
  CHECK(without.verdict == Verdict::valid);

  options.semantics.failed_cas = FailedCas::value_differed;
  const Report report = sequential.check(history, options);
  CHECK(report.verdict == Verdict::invalid);
  CHECK(report.warnings.empty());  // the history contains a relevant CAS
  CHECK(certify(history, options, report).verification.outcome == Verification::Outcome::verified);
  CHECK(certify(history, options, without).verification.outcome == Verification::Outcome::refused);

  // The weaker models ignore the option, and their reports reflect that.
  const Report causal = find_checker("causal")->check(history, options);
  CHECK(causal.verdict == Verdict::valid);
  CHECK(causal.switches == without.switches);
}

TEST_CASE("sequential consistency: an exhausted step budget gives unknown") {
  CheckOptions options;
  options.steps_max = 3;
  const Report report = find_checker("sequential-consistency")
                            ->check(one_by_one("0 enqueue nil 1 1 ok\n0 enqueue nil 2 2 ok\n"
                                               "1 dequeue nil nil 2 ok\n1 dequeue nil nil 1 ok\n"),
                                    options);
  CHECK(report.verdict == Verdict::unknown);
  REQUIRE(report.exhausted.has_value());
}

TEST_CASE("sequential consistency: a subhistory is verifiable for each of its objects") {
  // Two keys have the same elements, and the verifier does not distinguish them.
  const History history = RandomObjects(20, "set").history(10, 25);
  CheckOptions options;
  options.model = "set";
  const Report report = check_sequential_objects(history, options);
  CHECK(report.verdict == Verdict::invalid);
  CHECK(certify(history, options, report).verification.outcome == Verification::Outcome::verified);
}

}  // namespace ordeal::checkers::testing::sequential_objects_test
