#pragma once

#include <algorithm>
#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "tests/checkers/splitmix.hpp"

namespace ordeal::checkers::testing {

// Generates random transactions of a badly broken database, as text for transactions_of(). The
// transactions are longer than those of `SmallTransactions`, read stale states and may take effect
// despite failing. Reads are then corrupted by duplicating, dropping or moving elements. No oracle
// handles such histories, but the verifier and the model lattice can still cross-check the
// verdicts.
class RoughTransactions {
 public:
  struct Shape {
    bool has_lists = false;
    bool repeats_values = false;  // write only 0, 1 and 2; registers may be deleted
    std::uint64_t count_max = 6;
  };

  RoughTransactions(const Shape& shape, Splitmix& rng) : shape_(shape), rng_(rng) {}

  std::string text() {
    const std::uint64_t keys = 1 + rng_.below(kKeys);
    const std::uint64_t length_max = 1 + rng_.below(5);
    for (std::uint64_t left = 1 + rng_.below(shape_.count_max); left > 0; --left) {
      add_transaction(keys, 1 + rng_.below(length_max));
    }
    play();
    for (std::uint64_t left = rng_.chance(50) ? rng_.below(7) : 0; left > 0; --left) {
      Step& step = any_of(any_of(txns_).steps);
      if (step.is_read) change(step.values);
    }
    return lines();
  }

 private:
  static constexpr std::size_t kKeys = 3;
  static constexpr std::size_t kProcesses = 3;
  using Values = std::vector<std::uint64_t>;

  struct Step {
    bool is_read = false;
    std::size_t key = 0;
    Values values;  // the list read; otherwise one value, or empty for nil
  };
  struct Txn {
    std::vector<Step> steps;
    std::string outcome;  // empty for `ok`
  };

  template <class Item>
  Item& any_of(std::vector<Item>& items) {
    return items[rng_.below(items.size())];
  }
  template <class Item>
  auto random_position(std::vector<Item>& items) {
    return items.begin() + static_cast<std::ptrdiff_t>(rng_.below(items.size() + 1));
  }

  void add_transaction(std::uint64_t keys, std::uint64_t length) {
    Txn& txn = txns_.emplace_back();
    if (rng_.chance(25)) txn.outcome = rng_.chance(50) ? " fail" : " info";
    while (txn.steps.size() < length) {
      Step& step = txn.steps.emplace_back(Step{rng_.chance(50), rng_.below(keys), {}});
      const bool deletes = shape_.repeats_values && !shape_.has_lists && rng_.chance(15);
      if (step.is_read || deletes) continue;
      step.values = {shape_.repeats_values ? rng_.below(3) : last_value_ + 1};
      last_value_ = std::max(last_value_, step.values[0]);
    }
  }

  // Executes the transactions to compute the results of their reads.
  void play() {
    const bool is_shuffled = rng_.chance(50);
    const std::uint64_t stale_percent = rng_.chance(50) ? 40 : 0;
    std::vector<Txn*> order;
    for (Txn& txn : txns_) order.insert(is_shuffled ? random_position(order) : order.end(), &txn);
    std::vector<std::vector<Values>> states(1, std::vector<Values>(kKeys));
    for (Txn* txn : order) {
      std::vector<Values> next = states.back();
      std::vector<Values> seen = rng_.chance(stale_percent) ? any_of(states) : next;
      for (Step& step : txn->steps) {
        if (step.is_read) step.values = seen[step.key];
        if (step.is_read) continue;
        for (Values* held : {&next[step.key], &seen[step.key]}) {
          if (!shape_.has_lists) held->clear();
          held->insert(held->end(), step.values.begin(), step.values.end());
        }
      }
      if (txn->outcome.empty() || rng_.chance(50)) states.push_back(std::move(next));
    }
  }

  void change(Values& read) {
    const std::uint64_t value = rng_.below(last_value_ + 1);
    const std::uint64_t way = read.empty() ? 0 : rng_.below(4);
    if (!shape_.has_lists) return read.assign(rng_.chance(20) ? 0 : 1, value);
    if (way == 0) read.insert(random_position(read), value);
    if (way == 1) std::erase(read, std::uint64_t{any_of(read)});
    if (way == 2) std::swap(read.front(), any_of(read));
    if (way == 3) read.resize(rng_.below(read.size()));
  }

  std::string text_of(const Step& step) const {
    std::string values;
    for (const std::uint64_t value : step.values) {
      values += (values.empty() ? "" : " ") + std::to_string(value);
    }
    if (step.is_read && shape_.has_lists) values = '[' + values + ']';
    const std::string kind = step.is_read ? "r " : shape_.has_lists ? "append " : "w ";
    return kind + "xyz"[step.key] + ' ' + (values.empty() ? "nil" : values);
  }

  // Renders the transactions as text. Each tick is subdivided so that all invocations and
  // completions get distinct times.
  std::string lines() {
    const std::size_t slot_capacity = txns_.size();
    std::vector<std::uint64_t> busy_until(kProcesses);
    std::vector<std::size_t> doubts(kProcesses);  // `info` count; each starts a new process
    std::uint64_t now = 0;
    std::string text;
    for (std::size_t id = 0; id < txns_.size(); ++id) {
      const std::size_t client = rng_.below(kProcesses);
      now = 1 + std::max(now, busy_until[client]);
      busy_until[client] = now + 1 + rng_.below(3);
      text += std::to_string(client + kProcesses * doubts[client]) + ' ' +
              std::to_string(2 * slot_capacity * now + id) + ' ' +
              std::to_string(2 * slot_capacity * busy_until[client] + slot_capacity + id) +
              txns_[id].outcome;
      doubts[client] += txns_[id].outcome == " info";
      const char* separator = ": ";
      for (const Step& step : txns_[id].steps)
        text += std::exchange(separator, ", ") + text_of(step);
      text += '\n';
    }
    return text;
  }

  Shape shape_;
  Splitmix& rng_;
  std::vector<Txn> txns_;
  std::uint64_t last_value_ = 0;
};

}  // namespace ordeal::checkers::testing
