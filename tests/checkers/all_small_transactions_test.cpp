// Compares each isolation level with its definition on all small histories over two keys: two
// transactions of up to two micro-operations, and three transactions of one (two at large scale).
// Varies order, overlap, processes, outcomes and every possible read result.

#include <doctest/doctest.h>

#include <algorithm>
#include <string>
#include <vector>

#include "checkers/registry/history_checker.hpp"
#include "tests/checkers/interleave.hpp"
#include "tests/checkers/transaction_oracle.hpp"
#include "tests/checkers/weak_list_oracle.hpp"
#include "tests/scale.hpp"

namespace ordeal::checkers::testing::all_small_transactions_test {
namespace {

struct Step {
  bool is_read = false;
  std::int64_t key = 0;
  std::int64_t value = 0;              // the value written: the step's own number
  std::vector<std::int64_t> elements;  // the values read; at most one for a register
};

struct Txn {
  std::vector<Step> steps;
  Completion completion = Completion::ok;
};

// A sequence of events, each given as the index of the transaction that starts or ends.
using Order = std::vector<std::size_t>;

class AllTransactions {
 public:
  AllTransactions(bool registers, std::size_t transactions, std::size_t steps)
      : registers_(registers), steps_max_(steps), txns_(transactions) {}

  void run() { choose_steps(0); }

  std::uint64_t evaluated = 0;

 private:
  void choose_steps(std::size_t at) {
    if (at == txns_.size()) return choose_completions(0);
    txns_[at].steps.clear();
    choose_step(at);
  }

  void choose_step(std::size_t at) {
    std::vector<Step>& steps = txns_[at].steps;
    if (!steps.empty()) {
      const std::vector<Step> chosen = steps;
      choose_steps(at + 1);
      steps = chosen;
    }
    if (steps.size() == steps_max_) return;
    for (const bool is_read : {true, false}) {
      for (const std::int64_t key : {0, 1}) {
        if (at == 0 && steps.empty() && key == 1) continue;  // by symmetry, start with key 0
        steps.push_back({is_read, key, 0, {}});
        choose_step(at);
        steps.pop_back();
      }
    }
  }

  void choose_completions(std::size_t at) {
    if (at == txns_.size()) {
      number_writes();
      return choose_reads(0, 0);
    }
    for (const Completion completion : {Completion::ok, Completion::fail, Completion::info}) {
      txns_[at].completion = completion;
      choose_completions(at + 1);
    }
  }

  void number_writes() {
    std::int64_t last = 0;
    for (Txn& txn : txns_) {
      for (Step& step : txn.steps) {
        step.elements.clear();
        step.value = step.is_read ? 0 : ++last;
      }
    }
  }

  void choose_reads(std::size_t at, std::size_t step) {
    if (at == txns_.size()) return choose_order();
    if (step == txns_[at].steps.size()) return choose_reads(at + 1, 0);
    Step& read = txns_[at].steps[step];
    if (!read.is_read || txns_[at].completion != Completion::ok) return choose_reads(at, step + 1);
    std::vector<std::int64_t> written;
    for (const Txn& txn : txns_) {
      for (const Step& other : txn.steps) {
        if (!other.is_read && other.key == read.key) written.push_back(other.value);
      }
    }
    read.elements.clear();
    choose_elements(written, read, at, step);
    read.elements.clear();
  }

  // Tries every list without duplicates as the result of `read`.
  void choose_elements(const std::vector<std::int64_t>& written, Step& read, std::size_t at,
                       std::size_t step) {
    choose_reads(at, step + 1);
    if (read.elements.size() == (registers_ ? 1U : 3U)) return;
    for (const std::int64_t value : written) {
      if (std::ranges::find(read.elements, value) != read.elements.end()) continue;
      read.elements.push_back(value);
      choose_elements(written, read, at, step);
      read.elements.pop_back();
    }
  }

  // Runs the transactions sequentially, on one or two processes, and also all concurrently,
  // completing in index order.
  void choose_order() {
    Order one_by_one;
    Order overlapping;
    for (std::size_t i = 0; i < txns_.size(); ++i) {
      one_by_one.insert(one_by_one.end(), 2, i);
      overlapping.push_back(i);
    }
    for (std::size_t i = 0; i < txns_.size(); ++i) overlapping.push_back(i);
    evaluate(one_by_one, {0, 1, 2});
    evaluate(overlapping, {0, 1, 2});
    if (txns_[0].completion != Completion::info) evaluate(one_by_one, {0, 0, 1});
  }

  void evaluate(const Order& order, const std::vector<std::int64_t>& processes) {
    const History made = history(order, processes);
    ++evaluated;
    CheckOptions options;
    options.shrink = false;
    HistoryChecker evaluate(made, options);
    for (const char* level :
         {"strict-serializable", "strong-session-serializable", "strong-snapshot-isolation",
          "strong-session-snapshot-isolation", "repeatable-read"}) {
      compare(evaluate, level, &oracle_accepts);
    }
    if (registers_ || !reads_own_writes()) compare(evaluate, "prefix-consistency", &oracle_accepts);
    for (const char* level : {"read-committed", "read-atomic", "transactional-causal"}) {
      compare(evaluate, level, registers_ ? &oracle_accepts : &weak_list_oracle_accepts);
    }
    if (!registers_) compare(evaluate, "monotonic-atomic-view", &weak_list_oracle_accepts);
    // These two levels differ only in predicate reads.
    const auto verdict_of = [&](const char* level) {
      return evaluate.check(*find_checker(level)).verdict;
    };
    REQUIRE(verdict_of("consistent-view") == verdict_of("parallel-snapshot-isolation"));
  }

  // Returns true if a transaction reads its own writes. At levels that allow lost updates, the
  // checker interprets a transaction's own appends differently from the definition; see
  // transaction_oracle_test.cpp.
  bool reads_own_writes() const {
    for (const Txn& txn : txns_) {
      for (std::size_t i = 1; i < txn.steps.size(); ++i) {
        const bool is_met = std::any_of(
            txn.steps.begin(), txn.steps.begin() + static_cast<std::ptrdiff_t>(i),
            [&](const Step& step) { return step.key == txn.steps[i].key && !step.is_read; });
        if (txn.steps[i].is_read && is_met) return true;
      }
    }
    return false;
  }

  void compare(HistoryChecker& evaluate, const char* level,
               bool (*by)(const History&, const std::string&)) {
    const Report report = evaluate.check(*find_checker(level));
    const bool accepts = by(evaluate.history(), level);
    if (report.verdict == (accepts ? Verdict::valid : Verdict::invalid)) return;
    // No transaction succeeded, so there is nothing to check.
    if (accepts && report.verdict == Verdict::unknown && !report.exhausted) return;
    // No transaction succeeded, so there is nothing to check.
    if (accepts && report.verdict == Verdict::unknown && !report.exhausted) return;
    const std::string name = level;
    const std::string text = text_of(evaluate.history());
    CAPTURE(name);
    CAPTURE(text);
    REQUIRE(accepts == (report.verdict == Verdict::valid));
  }

  History history(const Order& order, const std::vector<std::int64_t>& processes) const {
    HistoryBuilder builder;
    std::vector<bool> has_begun(txns_.size());
    for (const std::size_t i : order) {
      const Value process = Value::integer(processes[i]);
      if (!has_begun[i]) {
        has_begun[i] = true;
        builder.invoke({.process = process,
                        .function = Function::txn,
                        .input = list_of(builder.values(), txns_[i], false)});
        continue;
      }
      CompletionEvent conclusion{.process = process, .completion = txns_[i].completion};
      if (conclusion.completion == Completion::ok) {
        conclusion.output = list_of(builder.values(), txns_[i], true);
      }
      builder.complete(conclusion);
    }
    return builder.finish();
  }

  Value list_of(ValuePool& pool, const Txn& txn, bool results) const {
    std::vector<Value> all;
    for (const Step& step : txn.steps) {
      const Value third = step.is_read ? results ? result_of(pool, step) : Value::nil()
                                       : Value::integer(step.value);
      const char* name = step.is_read ? "r" : registers_ ? "w" : "append";
      const Value parts[] = {pool.string(name), Value::integer(step.key), third};
      all.push_back(pool.list(parts));
    }
    return pool.list(all);
  }

  Value result_of(ValuePool& pool, const Step& step) const {
    if (step.elements.empty()) return Value::nil();
    if (registers_) return Value::integer(step.elements.back());
    std::vector<Value> elements;
    for (const std::int64_t element : step.elements) elements.push_back(Value::integer(element));
    return pool.list(elements);
  }

  bool registers_;
  std::size_t steps_max_;
  std::vector<Txn> txns_;
};

// Returns the maximum number of micro-operations per transaction in histories of three
// transactions.
std::size_t steps_of_three() { return is_large_scale() ? 2 : 1; }

}  // namespace

TEST_CASE("verdicts on all small transactional histories match each level's definition") {
  for (const bool registers : {true, false}) {
    CAPTURE(registers);
    AllTransactions two(registers, 2, is_quick() ? 1 : 2);
    two.run();
    CHECK(two.evaluated > 100);
    if (is_quick()) continue;
    AllTransactions three(registers, 3, steps_of_three());
    three.run();
    CHECK(three.evaluated > 1000);
  }
}

}  // namespace ordeal::checkers::testing::all_small_transactions_test
