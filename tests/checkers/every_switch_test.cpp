// Rough histories before every model, with switches drawn at random: no certificate is refused, no
// verdict depends on whether its proof is asked for, and no two models contradict the lattice.

#include <doctest/doctest.h>

#include <algorithm>
#include <initializer_list>
#include <string>
#include <vector>

#include "checkers/certify.hpp"
#include "checkers/lattice.hpp"
#include "checkers/linearizability/model_row.hpp"
#include "tests/checkers/interleave.hpp"
#include "tests/checkers/random_objects.hpp"
#include "tests/checkers/report_rules.hpp"
#include "tests/checkers/rough_transactions.hpp"
#include "tests/checkers/transaction_text.hpp"

namespace ordeal::checkers::testing {
namespace {

// Each of these switches leaves its default one time in five, and so does the initial value.
CheckOptions draw_switches(std::initializer_list<std::string_view> names, bool has_initial,
                           Splitmix& luck) {
  CheckOptions options;
  options.shrink = luck.chance(70);
  for (const std::string_view name : names) {
    if (luck.chance(20)) REQUIRE(set_switch(name, switch_values(name)[1], options.semantics));
  }
  if (has_initial && luck.chance(20)) options.semantics.initial = Value::integer(0);
  return options;
}

std::string switches_in(const Report& report) {
  std::string text;
  for (const auto& [name, value] : report.switches) text += ' ' + name + '=' + value;
  return text;
}

// Where a valid report and an invalid one contradict each other, or "".
std::string contradiction_between(const Report& valid, const Report& invalid,
                                  const Semantics& semantics) {
  // The exception that lattice.hpp names.
  if (valid.checker == "linearizable" && semantics.fail == FailMeaning::kInDoubt) return "";
  const bool sessions =
      valid.model == "rw-register" && semantics.sessions == Sessions::kBindEveryLevel;
  const bool is_wrong = model_implies(valid.checker, invalid.checker, sessions) ||
                        std::ranges::count(valid.models_satisfied, invalid.checker) > 0 ||
                        std::ranges::count(invalid.models_violated, valid.checker) > 0;
  return is_wrong ? valid.checker + " is valid, " + invalid.checker + " is not" : "";
}

// The first thing that is wrong with what the models say of a history, or "".
std::string problem_with_models(const History& history, CheckOptions options) {
  Judge quick(history, options);
  options.keep_order = true;
  Judge judge(history, options);
  std::vector<Report> valid;
  std::vector<Report> invalid;
  for (const LatticeRow& row : lattice()) {
    const CheckerRow* checker = find_checker(row.name);
    if (checker == nullptr || !checker->fits(history)) continue;
    if (!options.model.empty() && std::ranges::count(checker->models(), options.model) == 0)
      continue;
    const Report report = judge.ask(*checker);
    const Verification said = certify(judge, report).verification;
    std::string problem = contradiction_in(report);
    if (said.outcome == Verification::Outcome::kRefused) problem = said.why;
    if (quick.ask(*checker).verdict != report.verdict) problem = "another verdict without a proof";
    if (!problem.empty()) return report.checker + ": " + problem + ';' + switches_in(report);
    if (report.verdict == Verdict::kValid) valid.push_back(report);
    if (report.verdict == Verdict::kInvalid) invalid.push_back(report);
  }
  for (const Report& good : valid) {
    for (const Report& bad : invalid) {
      const std::string problem = contradiction_between(good, bad, options.semantics);
      if (!problem.empty()) return problem + ';' + switches_in(bad);
    }
  }
  return "";
}

}  // namespace

TEST_CASE("with any switches, the levels agree with the verifier and with each other") {
  for (std::uint64_t seed = 0; seed < histories_wanted(5'000); ++seed) {
    CAPTURE(seed);
    Splitmix luck(seed);
    const RoughTransactions::Shape shape{luck.chance(50), luck.chance(40),
                                         seed % 8 == 0 ? 16U : 6U};
    const std::string text = RoughTransactions(shape, luck).text();
    CAPTURE(text);
    const CheckOptions options =
        draw_switches({"fail", "sessions", "wfr-keys", "sequential-keys", "linearizable-keys"},
                      !shape.has_lists, luck);
    REQUIRE(problem_with_models(transactions_of(text), options) == "");
  }
}

TEST_CASE("with any switches, the models of objects agree with the verifier and with each other") {
  for (std::uint64_t seed = 0; seed < histories_wanted(10'000); ++seed) {
    CAPTURE(seed);
    Splitmix luck(seed);
    const auto all = linearizability_models();
    const ModelRow& model =
        luck.chance(40) ? *find_model("cas-register") : all[luck.below(all.size())];
    if (model.functions[0] == Function::kTxn) continue;  // not what RandomObjects makes
    const bool is_register = model.name.ends_with("register");
    CheckOptions options = draw_switches({"fail", "failed-cas", "nil-read"}, is_register, luck);
    if (!is_register) options.model = model.name;
    const std::uint64_t operations = 2 + luck.below(11);
    const History history = RandomObjects(seed, model.name).history(operations, luck.below(50));
    const std::string problem = problem_with_models(history, options);
    if (!problem.empty()) FAIL((problem + '\n' + text_of(history)));
  }
}

TEST_CASE("what rough histories have found: each certificate is verified") {
  const char* const kFound[] = {
      // An intermediate read behind which the reader appended.
      "0 0 2: append x 1, r x [3 1]\n1 1 3: append x 3, append x 4\n",
      // A list that ends with only some of its reader's appends.
      "0 0 1: append x 1, append x 2, r x [2]\n1 2 3: r x [1 2]\n",
      // What a reader no longer sees is its own append.
      "0 0 1: r x [1 3 1], append x 3, r x [1 3]\n1 2 3: append x 1\n",
      // An append that failed twice.
      "0 0 1 fail: append x 1\n0 2 3 fail: append x 1\n1 4 5: r x [1]\n",
      // Nil and 0 are both the initial value.
      "0 0 1: r x 0, r x nil\n",
      "0 0 2: r x nil, w x 1\n1 1 3: r x 0, w x 2\n",
      // Read uncommitted, where the read may have seen the delete.
      "0 0 1: w x 1\n0 2 3: r x nil\n0 4 5: w x nil\n",
  };
  for (const std::string text : kFound) {
    CAPTURE(text);
    const History history = transactions_of(text);
    CheckOptions options;
    if (text.find("append") == text.npos) options.semantics.initial = Value::integer(0);
    for (const char* level : {"read-uncommitted", "read-committed", "monotonic-atomic-view",
                              "read-atomic", "serializable"}) {
      const Report report = find_checker(level)->check(history, options);
      if (report.verdict == Verdict::kUnknown && report.checker == "read-atomic") continue;
      const Verification said = certify(history, options, report).verification;
      CHECK_MESSAGE(said.outcome == Verification::Outcome::kVerified,
                    report.checker << ": " << said.why);
    }
  }
}

}  // namespace ordeal::checkers::testing
