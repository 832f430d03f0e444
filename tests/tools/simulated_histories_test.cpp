// Simulates correct protocols and servers in-process and passes their histories to every applicable
// checker, which must report no false positives. Then mutates each history, or injects a minimal
// anomaly, and checks that the responsible checker reports it by name.

#include "tests/tools/simulated_histories.hpp"

#include <doctest/doctest.h>

#include <algorithm>

#include "checkers/registry/registry.hpp"
#include "tests/checkers/canonical_histories.hpp"
#include "tests/checkers/canonical_transactions.hpp"
#include "tests/checkers/history_text.hpp"
#include "tests/checkers/interleave.hpp"
#include "tests/checkers/plant.hpp"
#include "tests/checkers/transaction_text.hpp"
#include "tests/scale.hpp"

namespace ordeal::tools::simulated {
namespace {

using checkers::Report;
using checkers::Verdict;

// Returns the number of runs per source.
std::uint64_t runs_of_each() {
  if (is_quick()) return 3;
  return 40 * test_scale();
}

bool names(const Report& report, const std::vector<std::string>& codes) {
  const auto is_one = [&](const std::string& code) {
    return std::ranges::find(codes, code) != codes.end();
  };
  return is_one(report.code) ||
         std::ranges::any_of(report.anomalies, [&](const checkers::AnomalyReport& anomaly) {
           return anomaly.is_forbidden && is_one(anomaly.code);
         });
}

// A minimal invalid history. `name` is the anomaly name for transaction checkers and the code for
// all others.
struct Small {
  std::string checker;
  std::string model;
  std::string name;
  History history;
};

void find_planted(const Source& source, const Small& small, std::uint64_t seeds) {
  CAPTURE(source.name);
  CAPTURE(source.workload);
  CAPTURE(small.checker);
  CAPTURE(small.name);
  checkers::CheckOptions options = options_of(source);
  if (!small.model.empty()) options.model = small.model;
  const checkers::CheckerSpec& checker = *checkers::find_checker(small.checker);
  // Some anomalies are reported but allowed.
  const bool is_forbidden = checker.check(small.history, options).verdict == Verdict::invalid;
  for (std::uint64_t seed = 1; seed <= seeds; ++seed) {
    CAPTURE(seed);
    const History good = history_of(source, seed);
    REQUIRE(checker.check(good, options).verdict != Verdict::invalid);
    const Report report = checker.check(checkers::testing::plant(good, small.history), options);
    CAPTURE(report.refusal);
    CAPTURE(report.code);
    REQUIRE((report.verdict == Verdict::invalid) == is_forbidden);
    const auto names_anomaly = [&](const Report& checked) {
      return checked.code == small.name ||
             std::ranges::any_of(checked.anomalies, [&](const checkers::AnomalyReport& anomaly) {
               return anomaly.name == small.name || anomaly.code == small.name;
             });
    };
    CHECK(names_anomaly(report));
  }
}

std::string replaced(std::string text, const std::string& old_text, const std::string& by) {
  for (auto at = text.find(old_text); at != std::string::npos;
       at = text.find(old_text, at + by.size())) {
    text.replace(at, old_text.size(), by);
  }
  return text;
}

// Renames the keys in a transactions_of() text to keys that no protocol uses.
std::string on_other_keys(std::string text) {
  for (const std::string key : {"x", "y", "z"}) {
    text = replaced(text, ' ' + key + ' ', " small-" + key + ' ');
  }
  return text;
}

// Parses a history_of() text after renaming its keys to keys that no protocol uses.
History on_other_registers(const std::string& of_canonical) {
  std::string text = of_canonical;
  for (const std::string word : {"read", "write", "cas"}) {
    text = replaced(text, word + ':', word + ":small-");
    text = replaced(text, word + ' ', word + ":small-x ");
  }
  return checkers::testing::history_of(text);
}

// Returns the source into whose histories a small history for `checker` and `model` is injected.
const Source& source_for(const std::string& checker, const std::string& model,
                         const std::string& code) {
  std::string workload = model;
  const bool is_of_reads = model == "no-stale-reads" || model == "eventual";
  if (model.empty() || is_of_reads) workload = checker;
  if (checker == "queue") workload = "drained-queue";
  if (checker == "total-queue") workload = "drained-queue";
  if (checker == "set-full") workload = "set";
  if (checker == "mutex" && code != "MTX001" && code != "MTX005") workload = "fenced-lock";
  const auto source = std::ranges::find(sources(), workload, &Source::workload);
  const auto registers = std::ranges::find(sources(), "raft without cas", &Source::name);
  return source == sources().end() || workload == "register" ? *registers : *source;
}

std::uint64_t seeds_of_each() { return std::min<std::uint64_t>(runs_of_each() / 20 + 1, 100); }

}  // namespace

TEST_CASE("the smallest history of each anomaly is found by name in a simulated one") {
  using checkers::testing::Canonical;
  const auto find_all = [](std::span<const Canonical> all, History (*read)(const std::string&)) {
    for (const Canonical& canonical : all) {
      if (canonical.code == std::string("CNT004")) continue;   // its example needs a final read
      if (canonical.checker == std::string("saga")) continue;  // no workload records such histories
      if (canonical.checker == std::string("lease")) continue;  // no protocol serves that workload
      find_planted(source_for(canonical.checker, canonical.model, canonical.code),
                   {canonical.checker, canonical.model, canonical.code, read(canonical.history)},
                   seeds_of_each());
    }
  };
  find_all(checkers::testing::canonical_objects(), &checkers::testing::one_by_one);
  find_all(checkers::testing::canonical_workloads(), &checkers::testing::one_by_one);
  find_all(checkers::testing::canonical_in_time(), &on_other_registers);
}

TEST_CASE("the smallest transactions of each anomaly are found by name among simulated ones") {
  using checkers::testing::transactions_of;
  for (const Source& source : sources()) {
    if (source.workload == "list-append") {
      for (const auto& canonical : checkers::testing::canonical_lists()) {
        find_planted(source,
                     {canonical.weakest.front(), "", canonical.anomaly,
                      transactions_of(on_other_keys(canonical.history))},
                     seeds_of_each());
      }
    } else if (source.workload == "rw-register") {
      for (const auto& canonical : checkers::testing::canonical_registers()) {
        find_planted(source,
                     {canonical.violated, "", canonical.anomaly,
                      transactions_of(on_other_keys(canonical.history))},
                     seeds_of_each());
      }
    }
  }
}

TEST_CASE("no checker gives a false positive on a valid simulated history") {
  for (const Source& source : sources()) {
    CAPTURE(source.name);
    CAPTURE(source.workload);
    std::uint64_t verdicts = 0;
    for (std::uint64_t seed = 1; seed <= runs_of_each(); ++seed) {
      CAPTURE(seed);
      const History history = history_of(source, seed);
      checkers::CheckOptions options = options_of(source);
      options.shrink = false;
      options.steps_max = 100'000;
      for (const checkers::CheckerSpec& checker : checkers::checkers()) {
        if (!checker.fits(history)) continue;
        if (checker.name == "total-queue" && source.workload != "drained-queue") continue;
        CAPTURE(checker.name);
        const Report report = checker.check(history, options);
        verdicts += report.verdict == Verdict::valid;
        if (report.verdict == Verdict::invalid) REQUIRE(report.code == "no violation");
      }
    }
    // Nearly all verdicts must be valid. A verdict is unknown if no read happened to observe a
    // write.
    CHECK(verdicts * 100 >= runs_of_each() * 99);
  }
}

TEST_CASE("each anomaly injected into a simulated history is found by name") {
  for (const Mutation& mutation : mutations()) {
    CAPTURE(mutation.name);
    CAPTURE(mutation.checker);
    std::uint64_t applied = 0;
    for (const Source& source : sources()) {
      if (source.workload != mutation.workload) continue;
      CAPTURE(source.name);
      for (std::uint64_t seed = 1; seed <= std::min<std::uint64_t>(runs_of_each(), 2'000) / 4 + 4;
           ++seed) {
        CAPTURE(seed);
        Splitmix rng(seed);
        const std::optional<History> history = mutation.apply(history_of(source, seed), rng);
        if (!history) continue;
        ++applied;
        checkers::CheckOptions options = options_of(source);
        options.model = mutation.model;
        const Report report = checkers::find_checker(mutation.checker)->check(*history, options);
        CAPTURE(report.refusal);
        REQUIRE(report.verdict == Verdict::invalid);
        CAPTURE(report.code);
        CHECK(names(report, mutation.codes));
      }
    }
    CHECK(applied > 0);
  }
}

}  // namespace ordeal::tools::simulated
