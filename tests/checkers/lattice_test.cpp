// Tests the lattice of consistency models on random histories: verdicts must respect its
// implications, and the strongest satisfied and weakest violated models must be correct.

#include "checkers/transactions/lattice.hpp"

#include <doctest/doctest.h>

#include <algorithm>
#include <map>
#include <string>

#include "checkers/classification/model_bounds.hpp"
#include "checkers/options/observations.hpp"
#include "checkers/registry/registry.hpp"
#include "tests/checkers/generate_history.hpp"
#include "tests/checkers/history_text.hpp"
#include "tests/checkers/interleave.hpp"
#include "tests/checkers/report_rules.hpp"
#include "tests/checkers/small_transactions.hpp"
#include "tests/checkers/transaction_text.hpp"

namespace ordeal::checkers::testing::lattice_test {
namespace {

using Names = std::vector<std::string>;

// Returns the report of every model in the lattice that applies to `history`.
std::map<std::string_view, Report> run_all_checkers(const History& history) {
  std::map<std::string_view, Report> reports;
  CheckOptions options;
  options.shrink = false;
  for (const LatticeSpec& spec : lattice()) {
    const CheckerSpec* checker = find_checker(spec.name);
    if (checker == nullptr || !checker->fits(history)) continue;
    reports.emplace(spec.name, checker->check(history, options));
  }
  return reports;
}

// Checks that no model is violated while a stronger one is satisfied. Returns the number of pairs
// compared.
std::uint64_t obeys_the_lattice(const std::map<std::string_view, Report>& reports) {
  std::uint64_t pairs = 0;
  for (const auto& [stronger, above] : reports) {
    for (const auto& [weaker, below] : reports) {
      if (above.verdict != Verdict::valid) continue;
      if (!model_implies(stronger, weaker, above.model == "rw-register")) continue;
      ++pairs;
      const std::string pair = std::string(stronger) + " and " + std::string(weaker);
      CAPTURE(pair);
      CHECK(below.verdict != Verdict::invalid);
    }
  }
  return pairs;
}

Names sorted(const std::vector<std::string_view>& names) {
  Names result(names.begin(), names.end());
  std::sort(result.begin(), result.end());
  return result;
}

Names sorted(Names names) {
  std::sort(names.begin(), names.end());
  return names;
}

// Checks that the strongest satisfied and weakest violated models, computed from any one model's
// report, match the result of checking every model.
void check_bounds(const History& history, const std::map<std::string_view, Report>& reports) {
  if (observations_of(history, {}).is_empty()) return;  // no model counts as satisfied
  std::vector<std::string_view> valid;
  std::vector<std::string_view> invalid;
  for (const auto& [name, report] : reports) {
    if (report.verdict == Verdict::unknown && !report.exhausted) return;  // cannot be decided
    (report.verdict == Verdict::valid ? valid : invalid).push_back(name);
  }
  const bool sessions = reports.begin()->second.model == "rw-register";
  const Names strongest = sorted(strongest_models(valid, sessions));
  const Names weakest = sorted(weakest_models(invalid, sessions));
  for (const auto& [model, report] : reports) {
    const std::string_view name = model;
    CAPTURE(name);
    Report completed = report;
    HistoryChecker history_checker(history, {});
    find_model_bounds(history_checker, {}, completed);
    CHECK(sorted(completed.models_satisfied) == strongest);
    CHECK(sorted(completed.models_violated) == weakest);
    CHECK(completed.models_undecided.empty());
    CHECK(contradiction_in(completed) == "");
  }
}

// Returns `history` with each operation wrapped in its own transaction.
History as_transactions(const History& history) {
  HistoryBuilder builder;
  std::vector<std::pair<EventNumber, OperationId>> events;
  for (OperationId id = 0; id < history.operations().size(); ++id) {
    events.emplace_back(history.operation(id).invoke_event, id);
    if (!history.operation(id).is_pending()) {
      events.emplace_back(history.operation(id).complete_event, id);
    }
  }
  std::sort(events.begin(), events.end());
  const auto transaction = [&](const Operation& operation, Value result) {
    ValuePool& pool = builder.values();
    const bool reads = operation.function == Function::read;
    const Value parts[] = {pool.string(reads ? "r" : "w"),
                           pool.string(history.key_text(operation.key)),
                           reads ? result : operation.input};
    const Value micro[] = {pool.list(parts)};
    return pool.list(micro);
  };
  for (const auto& [event, id] : events) {
    const Operation& operation = history.operation(id);
    const Value process = history.process_value(operation.process);
    if (event == operation.invoke_event) {
      builder.invoke({.time_ns = operation.invoked_ns,
                      .process = process,
                      .function = Function::txn,
                      .input = transaction(operation, Value::nil())});
      continue;
    }
    const bool ok = operation.is_ok();
    builder.complete({.time_ns = operation.completed_ns,
                      .process = process,
                      .completion = operation.completion,
                      .output = ok ? transaction(operation, operation.output) : Value::nil()});
  }
  return builder.finish();
}

}  // namespace

TEST_CASE("the lattice is a partial order and covers every model checker") {
  for (const LatticeSpec& a : lattice()) {
    CHECK(find_in_lattice(a.name) == &a);
    for (const LatticeSpec& b : lattice()) {
      for (const bool sessions : {false, true}) {
        const bool both =
            model_implies(a.name, b.name, sessions) && model_implies(b.name, a.name, sessions);
        CHECK(both == (a.name == b.name));
        if (!model_implies(a.name, b.name, sessions)) continue;
        CHECK(&a <= &b);  // sorted strongest first
        for (const LatticeSpec& c : lattice()) {
          if (model_implies(b.name, c.name, sessions)) {
            CHECK(model_implies(a.name, c.name, sessions));
          }
        }
      }
    }
  }
  CHECK(model_implies("strict-serializable", "linearizable", false));
  CHECK(model_implies("strong-session-serializable", "causal", false));
  CHECK_FALSE(model_implies("serializable", "causal", false));
  CHECK(model_implies("serializable", "causal", true));
  CHECK_FALSE(model_implies("serializable", "linearizable", true));
  CHECK_FALSE(model_implies("snapshot-isolation", "repeatable-read", false));
  CHECK_FALSE(model_implies("repeatable-read", "snapshot-isolation", false));
  CHECK_FALSE(model_implies("no-such-model", "linearizable", false));
}

TEST_CASE("the direct edges of the lattice generate all implications") {
  for (const LatticeSpec& a : lattice()) {
    for (const LatticeSpec& b : lattice()) {
      if (a.name == b.name) continue;
      const bool through_next = std::ranges::any_of(
          a.implies, [&](std::string_view next) { return model_implies(next, b.name, false); });
      CHECK(through_next == model_implies(a.name, b.name, false));
    }
    for (const std::string_view next : a.implies) {
      CHECK(std::ranges::none_of(a.implies, [&](std::string_view other) {
        return other != next && model_implies(other, next, false);
      }));
    }
  }
}

TEST_CASE("transactions: a history valid under a model is valid under weaker models") {
  for (const bool registers : {false, true}) {
    std::uint64_t pairs = 0;
    for (std::uint64_t seed = 0; seed < histories_wanted(3'000); ++seed) {
      CAPTURE(seed);
      const History history = SmallTransactions(seed, registers).history();
      const auto reports = run_all_checkers(history);
      pairs += obeys_the_lattice(reports);
      if (seed % 4 == 0) check_bounds(history, reports);
    }
    CHECK(pairs > 10'000);
  }
}

TEST_CASE("single objects: a history valid under a model is valid under weaker models") {
  for (std::uint64_t seed = 0; seed < histories_wanted(400); ++seed) {
    CAPTURE(seed);
    Splitmix random(seed);
    const RegisterWorkload workload{.operations = 2 + random.below(30),
                                    .clients = 1 + random.below(4),
                                    .keys = 1 + random.below(3),
                                    .info_percent = random.below(2) * 10,
                                    .stale_reads = random.below(3)};
    const History history = generate_history(workload, random);
    // If no operation succeeded, there are no strongest or weakest models and no transactions to
    // check.
    if (std::ranges::none_of(history.operations(), &Operation::is_ok)) continue;
    const auto reports = run_all_checkers(history);
    obeys_the_lattice(reports);
    check_bounds(history, reports);
    // For single-operation transactions, strict serializability is equivalent to linearizability.
    const Verdict strict =
        find_checker("strict-serializable")->check(as_transactions(history), {}).verdict;
    CHECK((strict == Verdict::valid) == (reports.at("linearizable").verdict == Verdict::valid));
  }
}

TEST_CASE("a long history is rechecked only on request") {
  const History history = transactions_of(
      "1 0 2: r x nil, w y 1\n"
      "2 1 3: r y nil, w x 1\n");
  const Report report = find_checker("causal")->check(history, {});
  CHECK(report.verdict == Verdict::valid);
  Report near = report;
  HistoryChecker history_checker(history, {});
  find_model_bounds(history_checker, {.operations_max = 1}, near);
  CHECK(near.models_satisfied ==
        Names{"transactional-causal", "update-atomic", "cursor-stability"});
  CHECK(near.models_violated == Names{"repeatable-read"});
  CHECK(std::ranges::count(near.models_undecided, "snapshot-isolation") == 1);
  CHECK(std::ranges::count(near.models_undecided, "read-committed") == 0);
  Report far = report;
  find_model_bounds(history_checker, {}, far);
  CHECK(far.models_satisfied == Names{"strong-snapshot-isolation"});
  CHECK(far.models_violated == Names{"repeatable-read"});
  CHECK(far.models_undecided.empty());
}

TEST_CASE("the lattice reports nothing without a known verdict") {
  const History failed = transactions_of("1 0 1 fail: w x 1\n");
  Report report = find_checker("serializable")->check(failed, {});
  HistoryChecker history_checker(failed, {});
  find_model_bounds(history_checker, {}, report);
  CHECK(report.models_undecided.empty());
  const History history = history_of("1 write 3 0 1\n1 read 3 2 3\n");
  Report refused = find_checker("serializable")->check(history, {});
  HistoryChecker another(history, {});
  find_model_bounds(another, {}, refused);
  CHECK(refused.models_satisfied.empty());
}

TEST_CASE("a workload's strongest satisfied models are among those that fit its history") {
  const auto bounds_of = [](const std::string& text, const char* checker) {
    const History history = one_by_one(text);
    HistoryChecker history_checker(history, {});
    Report report = history_checker.check(*find_checker(checker));
    find_model_bounds(history_checker, {}, report);
    return report;
  };
  const Report good = bounds_of("0 add nil 1 nil ok\n1 read nil nil [1] ok\n", "set-full");
  CHECK(good.models_satisfied == Names{"linearizable"});
  const Report lost =
      bounds_of("0 add nil 1 nil ok\n0 add nil 2 nil ok\n1 read nil nil [2] ok\n", "set-full");
  CHECK(lost.models_violated == Names{"sequential-consistency"});
  CHECK(
      bounds_of("0 acquire nil nil nil ok\n1 acquire nil nil nil ok\n", "mutex").models_violated ==
      Names{"sequential-consistency"});
  const Report fork = bounds_of(
      "0 txn nil [[:w_1_1]] [[:w_1_1]] ok\n1 txn nil [[:w_2_1]] [[:w_2_1]] ok\n"
      "2 txn nil [[:r_1_nil]_[:r_2_nil]] [[:r_1_1]_[:r_2_nil]] ok\n"
      "3 txn nil [[:r_2_nil]_[:r_1_nil]] [[:r_2_1]_[:r_1_nil]] ok\n",
      "long-fork");
  CHECK(sorted(fork.models_violated) == Names{"prefix-consistency", "repeatable-read"});
  CHECK_FALSE(fork.models_satisfied.empty());
  const Report bank = bounds_of(
      "0 read nil nil [[0_5]_[1_5]] ok\n0 read nil nil [[0_5]_[1_5]] ok\n"
      "1 transfer nil [0_1_3] [0_1_3] ok\n0 read nil nil [[0_2]_[1_5]] ok\n",
      "bank");
  CHECK(sorted(bank.models_violated) == Names{"consistent-view", "repeatable-read"});
  CHECK(bank.models_undecided.empty());
  const Report skew = bounds_of(
      "0 insert nil [5_[1_nil]] [5_[1_nil]] ok\n1 insert nil [5_[nil_2]] [5_[nil_2]] ok\n",
      "write-skew");
  CHECK(skew.models_violated == Names{"serializable"});
  CHECK(bounds_of("0 generate nil nil 7 ok\n", "unique-ids").models_satisfied.empty());
}

}  // namespace ordeal::checkers::testing::lattice_test
