// Tests register transactions with repeated values, checked as a single object. Compares verdicts
// with brute force on small histories and verifies the certificates.

#include <doctest/doctest.h>

#include <algorithm>
#include <map>
#include <vector>

#include "checkers/registry/certify.hpp"
#include "checkers/registry/registry.hpp"
#include "tests/checkers/random_objects.hpp"
#include "tests/scale.hpp"

namespace ordeal::checkers::testing::multi_register_test {
namespace {

const std::uint64_t kHistories = is_quick() ? 500 : 3000;

// An oracle that tries all orders of all transactions that may have taken effect.
class AllOrders {
 public:
  AllOrders(const History& history, const Semantics& semantics)
      : history_(history), semantics_(semantics), is_done_(history.operations().size()) {}

  bool explain() { return has_next({}); }

 private:
  using Registers = std::map<Value, Value>;

  bool has_next(const Registers& registers) {
    const std::span<const Operation> all = history_.operations();
    bool is_complete = true;
    EventNumber first_end = kNever;
    for (std::size_t i = 0; i < all.size(); ++i) {
      if (is_done_[i] || !all[i].is_ok()) continue;
      is_complete = false;
      first_end = std::min(first_end, all[i].complete_event);
    }
    if (is_complete) return true;
    for (std::size_t i = 0; i < all.size(); ++i) {
      if (is_done_[i] || all[i].is_fail() || all[i].invoke_event > first_end) continue;
      Registers after = registers;
      if (!perform(all[i], after)) continue;
      is_done_[i] = true;
      const bool explained = has_next(after);
      is_done_[i] = false;
      if (explained) return true;
    }
    return false;
  }

  bool perform(const Operation& operation, Registers& registers) const {
    const ValuePool& pool = history_.values();
    const auto requested = pool.elements_of(operation.input);
    for (std::size_t i = 0; i < requested.size(); ++i) {
      const auto items = pool.elements_of(requested[i]);
      if (pool.text_of(items[0]) == "w") {
        registers[items[1]] = items[2];
        continue;
      }
      if (!operation.is_ok()) continue;
      const Value read = pool.elements_of(pool.elements_of(operation.output)[i])[2];
      const auto held = registers.find(items[1]);
      if (read.is_nil() && held == registers.end()) continue;
      if (read != (held == registers.end() ? semantics_.initial : held->second)) return false;
    }
    return true;
  }

  const History& history_;
  Semantics semantics_;
  std::vector<bool> is_done_;
};

}  // namespace

TEST_CASE("transactions with repeated values are strict serializable if a valid order exists") {
  std::uint64_t valid = 0;
  std::uint64_t invalid = 0;
  for (std::uint64_t seed = 0; seed < kHistories; ++seed) {
    CAPTURE(seed);
    Splitmix rng(seed);
    const History history =
        RandomObjects(seed, "multi-register").history(2 + rng.below(7), rng.below(2) * 10);
    CheckOptions options;
    if (rng.chance(30)) options.semantics.initial = Value::integer(1);
    const Report report = find_checker("strict-serializable")->check(history, options);
    const bool is_explained = AllOrders(history, options.semantics).explain();
    // No transaction succeeded, so there is nothing to check.
    if (is_explained && report.verdict == Verdict::unknown && !report.exhausted) continue;
    REQUIRE(report.verdict == (is_explained ? Verdict::valid : Verdict::invalid));
    ++(is_explained ? valid : invalid);
    const Certification made = certify(history, options, report);
    REQUIRE_MESSAGE(made.verification.outcome == Verification::Outcome::verified,
                    made.verification.why);
  }
  CHECK(valid > kHistories / 5);
  CHECK(invalid > kHistories / 20);
}

}  // namespace ordeal::checkers::testing::multi_register_test
