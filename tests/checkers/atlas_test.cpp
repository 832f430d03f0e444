// Tests that the histories in the atlas, which distinguish pairs of consistency models, are correct
// and minimal. Checks all histories of up to 4 reads and writes against every model. Nightly runs
// take several minutes and go up to the size that the atlas states.

#include "checkers/atlas/atlas.hpp"

#include <doctest/doctest.h>

#include <algorithm>
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "checkers/registry/history_checker.hpp"
#include "checkers/transactions/lattice.hpp"
#include "tests/checkers/small_lanes.hpp"
#include "tests/scale.hpp"

namespace ordeal::checkers::testing::atlas_test {
namespace {

using Names = std::vector<std::string_view>;

bool is_level(std::string_view model) {
  return find_in_lattice(model)->subject == Subject::transactions;
}

// Returns true if `model` depends on real time. The enumerated histories have only process order.
bool is_about_time(std::string_view model) {
  return model == "linearizable" || model == "strict-serializable" ||
         model == "strong-snapshot-isolation";
}

enum class Of : std::uint8_t { operations, transactions, both };

// Computes every set of models that some history satisfies, with the size of the smallest such
// history.
class Enumeration {
 public:
  Enumeration(Of of, std::size_t size_max) : size_max_(size_max) {
    for (const LatticeSpec& spec : lattice()) {
      const bool is_wanted = of == Of::both || is_level(spec.name) == (of == Of::transactions);
      if (!is_wanted || is_about_time(spec.name)) continue;
      models_.push_back(spec.name);
      checkers_.push_back(find_checker(spec.name));
    }
    for (std::size_t size = 1; size <= size_max; ++size) {
      SmallLanes(size, of == Of::transactions).for_each([&](const std::string& lanes) {
        sizes_.try_emplace(allowing(lanes), size);
      });
    }
  }

  const Names& models() const { return models_; }

  // Returns the size of the smallest history that satisfies all models in `together` and violates
  // `missed`, or 0 if there is none.
  std::size_t size_between(const Names& together, std::string_view missed) const {
    std::uint64_t wanted = 0;
    for (const std::string_view model : together) wanted |= bit_of(model);
    std::size_t smallest = 0;
    for (const auto& [allowed, size] : sizes_) {
      const bool is_example = (allowed & wanted) == wanted && (allowed & bit_of(missed)) == 0;
      if (is_example && (smallest == 0 || size < smallest)) smallest = size;
    }
    return smallest;
  }

  // Returns true if the atlas entry agrees with `size`, up to the size limit of the enumeration.
  bool agrees(const AtlasHistory* history, std::size_t size) const {
    const bool is_near = history != nullptr && size_of(history->lanes) <= size_max_;
    return size == (is_near ? size_of(history->lanes) : 0);
  }

 private:
  std::uint64_t bit_of(std::string_view model) const {
    return std::uint64_t{1} << (std::ranges::find(models_, model) - models_.begin());
  }

  std::uint64_t allowing(const std::string& lanes) const {
    std::uint64_t allowed = 0;
    for (const char* like : {"causal", "transactional-causal"}) {
      if (std::ranges::find(models_, like) == models_.end()) continue;
      const HistoryFile file = history_of(lanes_for_model(like, lanes));
      CheckOptions options;
      options.semantics = file.semantics;
      options.shrink = false;
      HistoryChecker history_checker(*file.history, options);
      for (std::size_t i = 0; i < models_.size(); ++i) {
        if (is_level(models_[i]) != is_level(like)) continue;
        // A history without reads is allowed, although it is too little evidence for a verdict.
        const Verdict verdict = lanes.find('r') == lanes.npos
                                    ? Verdict::valid
                                    : history_checker.check(*checkers_[i]).verdict;
        if (verdict == Verdict::unknown) FAIL(std::string(models_[i]), " of ", lanes);
        if (verdict == Verdict::valid) allowed |= std::uint64_t{1} << i;
      }
    }
    return allowed;
  }

  std::size_t size_max_;
  Names models_;
  std::vector<const CheckerSpec*> checkers_;  // parallel to `models_`
  std::map<std::uint64_t, std::size_t> sizes_;
};

std::size_t size_wanted(std::size_t usual, std::size_t nightly) {
  if (is_quick()) return usual - 1;
  return test_scale() == 1 ? usual : nightly;
}

// Compares the atlas with the enumeration for each pair of models. For `both`, checks only pairs
// of one isolation level and one single-operation model, because more histories can distinguish two
// levels.
void check_pairs(const Enumeration& all, Of of) {
  for (const std::string_view row : all.models()) {
    for (const std::string_view column : all.models()) {
      if (row == column || (of == Of::both && is_level(row) == is_level(column))) continue;
      const std::string pair = std::string(row) + ", not " + std::string(column);
      CAPTURE(pair);
      CHECK(all.agrees(smallest_between(row, column), all.size_between({row}, column)));
    }
  }
}

void check_surprises(const Enumeration& all) {
  for (const AtlasNonImplication& surprise : atlas_non_implications()) {
    if (std::ranges::find(all.models(), surprise.missed) == all.models().end()) continue;
    CAPTURE(surprise.missed);
    CHECK(all.agrees(&surprise.history, all.size_between(surprise.together, surprise.missed)));
  }
}

}  // namespace

TEST_CASE("single operations: each atlas history is the smallest that separates its models") {
  const Enumeration all(Of::operations, size_wanted(4, kEnumeratedOperations));
  check_pairs(all, Of::operations);
  check_surprises(all);
}

TEST_CASE("transactions: each atlas history is the smallest that separates its models") {
  const Enumeration all(Of::transactions, size_wanted(4, kEnumeratedTransactions));
  check_pairs(all, Of::transactions);
  check_surprises(all);
}

TEST_CASE("a level and a single-operation model: the atlas history is the smallest") {
  check_pairs(Enumeration(Of::both, size_wanted(3, kEnumeratedOfBoth)), Of::both);
}

TEST_CASE("the lattice has all unrefuted implications except those about predicates or cursors") {
  // These implications differ only in predicates and cursors, or in what Adya's weaker levels leave
  // unspecified about them.
  const std::map<std::string_view, std::set<std::string_view>> not_claimed = {
      {"repeatable-read",
       {"serializable", "snapshot-isolation", "parallel-snapshot-isolation", "prefix-consistency",
        "consistent-view", "update-atomic", "read-atomic"}},
      {"consistent-view", {"parallel-snapshot-isolation", "update-atomic", "read-atomic"}},
      {"update-atomic", {"cursor-stability"}},
  };
  for (const LatticeSpec& row : lattice()) {
    for (const LatticeSpec& column : lattice()) {
      if (row.subject != column.subject) continue;
      const auto names = not_claimed.find(row.name);
      const bool is_open = names != not_claimed.end() && names->second.contains(column.name);
      const std::string pair = std::string(row.name) + ", not " + std::string(column.name);
      CAPTURE(pair);
      CHECK(model_implies(row.name, column.name, false) ==
            (smallest_between(row.name, column.name) == nullptr && !is_open));
    }
  }
}

TEST_CASE("each listed non-implication between models has a valid counterexample") {
  for (const AtlasNonImplication& surprise : atlas_non_implications()) {
    CAPTURE(surprise.history.lanes);
    for (const std::string_view model : surprise.together) {
      CAPTURE(model);
      CHECK(checked_by(model, surprise.history.lanes).verdict == Verdict::valid);
    }
    CHECK(checked_by(surprise.missed, surprise.history.lanes).verdict == Verdict::invalid);
  }
}

TEST_CASE("causal selects transactional-causal for a history of transactions") {
  const AtlasHistory* history = smallest_between("causal", "transactional-causal");
  REQUIRE(history != nullptr);
  const HistoryFile file = history_of(lanes_for_model("transactional-causal", history->lanes));
  CheckOptions options;
  options.semantics = file.semantics;
  const Report report = HistoryChecker(*file.history, options).check(*find_checker("causal"));
  CHECK(report.checker == "transactional-causal");
  CHECK(report.verdict == Verdict::invalid);
}

}  // namespace ordeal::checkers::testing::atlas_test
