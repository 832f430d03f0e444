#pragma once

#include <algorithm>
#include <vector>

#include "checkers/history/history.hpp"
#include "tests/checkers/splitmix.hpp"

namespace ordeal::checkers::testing {

// Generates a random history of at most five transactions, three processes and three keys. Read
// results come from executing the transactions in a random order, after which up to two reads are
// changed. This makes valid histories and near misses as frequent as grossly invalid ones.
class SmallTransactions {
 public:
  SmallTransactions(std::uint64_t seed, bool registers) : rng_(seed), registers_(registers) {}
  // Generates register transactions that write only `values` distinct values, so that values
  // repeat.
  SmallTransactions(std::uint64_t seed, std::uint64_t values)
      : rng_(seed), registers_(true), values_(values) {}

  History history() {
    const std::uint64_t count = 1 + rng_.below(5);
    const std::uint64_t key_count = 1 + rng_.below(3);
    for (std::uint64_t i = 0; i < count; ++i) add_transaction(key_count);
    play_in_random_order();
    const std::uint64_t changes = rng_.below(3);
    for (std::uint64_t i = 0; i < changes; ++i) change_a_read();
    return record();
  }

  // Returns a history of a database without isolation: it interleaves the micro-operations of the
  // transactions, so that reads observe intermediate and aborted values.
  History history_with_dirty_reads() {
    const std::uint64_t count = 2 + rng_.below(3);
    const std::uint64_t key_count = 1 + rng_.below(2);
    for (std::uint64_t i = 0; i < count; ++i) add_transaction(key_count, 5);
    std::vector<std::size_t> turns;
    for (std::size_t i = 0; i < txns_.size(); ++i) {
      for (std::size_t left = txns_[i].steps.size(); left > 0; --left) {
        turns.insert(turns.begin() + static_cast<std::ptrdiff_t>(rng_.below(turns.size() + 1)), i);
      }
    }
    Keys keys(3);
    std::vector<std::size_t> done(txns_.size());
    for (const std::size_t i : turns) execute(txns_[i].steps[done[i]++], keys);
    return record();
  }

 private:
  using Keys = std::vector<std::vector<std::int64_t>>;

  struct Step {
    bool is_read = false;
    std::int64_t key = 0;
    std::int64_t value = 0;              // the value written
    std::vector<std::int64_t> elements;  // the values read; at most one for a register
  };
  struct Txn {
    std::int64_t process = 0;
    std::vector<Step> steps;
  };

  void add_transaction(std::uint64_t key_count, std::uint64_t length_max = 3) {
    Txn txn{static_cast<std::int64_t>(rng_.below(3)), {}};
    const std::uint64_t length = 1 + rng_.below(length_max);
    for (std::uint64_t i = 0; i < length; ++i) {
      Step step{rng_.chance(55), static_cast<std::int64_t>(rng_.below(key_count)), 0, {}};
      if (!step.is_read) {
        ++last_value_;
        step.value =
            values_ == 0 ? last_value_ : 1 + static_cast<std::int64_t>(rng_.below(values_));
      }
      txn.steps.push_back(step);
    }
    txns_.push_back(txn);
  }

  void play_in_random_order() {
    std::vector<std::size_t> order;
    for (std::size_t i = 0; i < txns_.size(); ++i) {
      order.insert(order.begin() + static_cast<std::ptrdiff_t>(rng_.below(i + 1)), i);
    }
    Keys keys(3);
    for (const std::size_t i : order) {
      for (Step& step : txns_[i].steps) execute(step, keys);
    }
  }

  void execute(Step& step, Keys& keys) const {
    auto& elements = keys[static_cast<std::size_t>(step.key)];
    if (step.is_read) {
      step.elements = elements;
    } else {
      if (registers_) elements.clear();
      elements.push_back(step.value);
    }
  }

  void change_a_read() {
    Txn& txn = txns_[rng_.below(txns_.size())];
    Step& step = txn.steps[rng_.below(txn.steps.size())];
    if (!step.is_read) return;
    const auto value =
        static_cast<std::int64_t>(rng_.below(static_cast<std::uint64_t>(last_value_) + 2));
    if (registers_) {
      step.elements.assign(value == 0 ? 0 : 1, value);
    } else if (rng_.chance(70) && !step.elements.empty()) {
      step.elements.pop_back();
    } else {
      step.elements.push_back(value);
    }
  }

  History record() {
    HistoryBuilder builder;
    std::size_t next = 0;
    std::int64_t now = 0;
    std::vector<std::size_t> open(3, kIdle);
    std::vector<std::int64_t> names = {0, 1, 2};
    while (next < txns_.size() ||
           std::any_of(open.begin(), open.end(), [](std::size_t txn) { return txn != kIdle; })) {
      if (next < txns_.size() && rng_.chance(60)) {
        const auto process = static_cast<std::size_t>(txns_[next].process);
        if (open[process] != kIdle) continue;
        open[process] = next;
        builder.invoke({.time_ns = ++now,
                        .process = Value::integer(names[process]),
                        .function = Function::txn,
                        .input = list_of(builder.values(), txns_[next], false)});
        ++next;
        continue;
      }
      const std::size_t process = rng_.below(3);
      if (open[process] == kIdle) continue;
      CompletionEvent conclusion{.time_ns = ++now, .process = Value::integer(names[process])};
      const std::uint64_t random_bits = rng_.below(100);
      if (random_bits < 8) {
        conclusion.completion = Completion::info;
        names[process] += 3;
      } else if (random_bits < 14) {
        conclusion.completion = Completion::fail;
      } else {
        conclusion.output = list_of(builder.values(), txns_[open[process]], true);
      }
      builder.complete(conclusion);
      open[process] = kIdle;
    }
    return builder.finish();
  }

  Value list_of(ValuePool& pool, const Txn& txn, bool results) const {
    std::vector<Value> all;
    for (const Step& step : txn.steps) {
      const Value third = step.is_read ? results ? result_of(pool, step) : Value::nil()
                                       : Value::integer(step.value);
      const Value parts[] = {pool.string(step.is_read ? "r"
                                         : registers_ ? "w"
                                                      : "append"),
                             Value::integer(step.key), third};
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

  static constexpr std::size_t kIdle = ~std::size_t{0};
  Splitmix rng_;
  bool registers_;
  std::uint64_t values_ = 0;
  std::int64_t last_value_ = 0;
  std::vector<Txn> txns_;
};

}  // namespace ordeal::checkers::testing
