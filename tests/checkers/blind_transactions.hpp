#pragma once

#include <algorithm>
#include <cstdint>
#include <set>
#include <vector>

#include "checkers/history/history.hpp"
#include "tests/checkers/splitmix.hpp"

namespace ordeal::checkers::testing {

// Configures a generated history of register transactions with blind writes. A transaction never
// reads a key that it writes, so the reads reveal little about the version order.
struct BlindShape {
  std::uint32_t transactions = 40;
  std::uint32_t processes = 8;
  std::uint32_t keys = 3;
  std::uint32_t length_max = 3;
  std::uint32_t reads_percent = 50;
  // Maximum staleness of reads, counted in transactions. `snapshot_age_max` applies to all keys of
  // a transaction at once; `key_age_max` adds staleness separately for each key.
  std::uint32_t snapshot_age_max = 0;
  std::uint32_t key_age_max = 0;
  // Percentage of transactions that may read stale values; the others read the latest state.
  std::uint32_t old_percent = 30;
  bool old_only_read = false;
  // If false, a transaction completes only when its process starts the next one or the history
  // ends, so real time constrains the order less.
  bool is_timed = true;
};

// Generates a history in which the transactions take effect serially, in the order of their
// invocations. Reads may be stale, as configured by `BlindShape`.
class BlindTransactions {
 public:
  BlindTransactions(const BlindShape& shape, std::uint64_t seed)
      : shape_(shape), rng_(seed), past_(1, State(shape.keys)), open_(shape.processes) {}

  History history() {
    read_ = builder_.values().string("r");
    write_ = builder_.values().string("w");
    for (std::uint32_t i = 0; i < shape_.transactions; ++i) {
      const auto process = rng_.below(shape_.processes);
      complete(process);
      begin(process);
      if (shape_.is_timed && rng_.chance(60)) complete(rng_.below(shape_.processes));
    }
    for (std::uint64_t process = 0; process < shape_.processes; ++process) complete(process);
    return builder_.finish();
  }

 private:
  using State = std::vector<std::int64_t>;  // indexed by key; 0 if not yet written

  void begin(std::uint64_t process) {
    const bool is_old = rng_.chance(shape_.old_percent);
    const std::uint64_t snapshot = is_old ? rng_.below(shape_.snapshot_age_max + 1) : 0;
    State now = past_.back();
    std::vector<Value> requested;
    std::vector<std::int64_t> keys;
    const std::uint64_t length = 1 + rng_.below(shape_.length_max);
    for (std::uint64_t i = 0; i < length; ++i) {
      const auto key = rng_.below(shape_.keys);
      if (std::ranges::find(keys, static_cast<std::int64_t>(key)) != keys.end()) continue;
      keys.push_back(static_cast<std::int64_t>(key));
      const bool reads = (is_old && shape_.old_only_read) || rng_.chance(shape_.reads_percent);
      const std::uint64_t age = snapshot + (is_old ? rng_.below(shape_.key_age_max + 1) : 0);
      const State& seen = past_[past_.size() - 1 - std::min<std::size_t>(age, past_.size() - 1)];
      if (!reads) now[key] = ++last_value_;
      const std::int64_t value = reads ? seen[key] : now[key];
      requested.push_back(micro(reads, key, reads ? Value::nil() : Value::integer(value)));
      open_[process].push_back(
          micro(reads, key, value == 0 ? Value::nil() : Value::integer(value)));
    }
    past_.push_back(now);
    builder_.invoke({.time_ns = ++now_,
                     .process = Value::integer(static_cast<std::int64_t>(process)),
                     .function = Function::txn,
                     .input = builder_.values().list(requested)});
  }

  Value micro(bool reads, std::uint64_t key, Value third) {
    const Value parts[] = {reads ? read_ : write_, Value::integer(static_cast<std::int64_t>(key)),
                           third};
    return builder_.values().list(parts);
  }

  void complete(std::uint64_t process) {
    if (open_[process].empty()) return;
    builder_.complete({.time_ns = ++now_,
                       .process = Value::integer(static_cast<std::int64_t>(process)),
                       .output = builder_.values().list(open_[process])});
    open_[process].clear();
  }

  BlindShape shape_;
  Splitmix rng_;
  HistoryBuilder builder_;
  Value read_;
  Value write_;
  std::vector<State> past_;
  std::vector<std::vector<Value>> open_;  // per process: output of its open transaction
  std::int64_t last_value_ = 0;
  std::int64_t now_ = 0;
};

// Configures a history of write-only transactions followed by read-only transactions. Each read
// returns an arbitrary write of its key. Every transaction has its own process and all are
// concurrent, so only values that were read together constrain the order of the writers.
struct ChoiceShape {
  std::uint32_t writers = 12;
  std::uint32_t readers = 10;
  std::uint32_t keys = 12;
  std::uint32_t written = 2;  // keys per writer
  std::uint32_t read = 2;
};

// Returns a random history of the given shape.
inline History any_reads_of_any_writes(const ChoiceShape& shape, std::uint64_t seed) {
  Splitmix rng(seed);
  HistoryBuilder builder;
  std::vector<std::vector<std::int64_t>> written(shape.keys);  // indexed by key
  std::vector<Value> responses;
  for (std::uint32_t i = 0; i < shape.writers + shape.readers; ++i) {
    const bool writes = i < shape.writers;
    std::vector<Value> requested;
    std::vector<Value> responded;
    std::set<std::uint64_t> keys;
    for (std::uint32_t j = 0; j < (writes ? shape.written : shape.read); ++j) {
      const std::uint64_t key = rng.below(shape.keys);
      if (!keys.insert(key).second || (!writes && written[key].empty())) continue;
      if (writes) written[key].push_back(i + 1);
      const std::int64_t value = writes ? i + 1 : written[key][rng.below(written[key].size())];
      const Value name = builder.values().string(writes ? "w" : "r");
      const Value of_key = Value::integer(static_cast<std::int64_t>(key));
      const Value response[] = {name, of_key, Value::integer(value)};
      const Value request_parts[] = {name, of_key, writes ? Value::integer(value) : Value::nil()};
      requested.push_back(builder.values().list(request_parts));
      responded.push_back(builder.values().list(response));
    }
    builder.invoke({.time_ns = i + 1,
                    .process = Value::integer(i),
                    .function = Function::txn,
                    .input = builder.values().list(requested)});
    responses.push_back(builder.values().list(responded));
  }
  for (std::uint32_t i = 0; i < responses.size(); ++i) {
    builder.complete({.time_ns = std::int64_t{1} << 20 | i,
                      .process = Value::integer(i),
                      .output = responses[i]});
  }
  return builder.finish();
}

// Returns a random `BlindShape`.
inline BlindShape any_blind_shape(Splitmix& rng) {
  BlindShape shape;
  shape.transactions = static_cast<std::uint32_t>(20 + rng.below(181));
  shape.processes = static_cast<std::uint32_t>(2 + rng.below(rng.chance(50) ? 6 : 24));
  shape.keys = static_cast<std::uint32_t>(1 + rng.below(rng.chance(50) ? 3 : 8));
  shape.length_max = static_cast<std::uint32_t>(1 + rng.below(4));
  shape.reads_percent = static_cast<std::uint32_t>(30 + 10 * rng.below(5));
  const auto staleness = rng.below(3);
  if (staleness != 0) shape.snapshot_age_max = static_cast<std::uint32_t>(1 + rng.below(8));
  if (staleness != 1) shape.key_age_max = static_cast<std::uint32_t>(1 + rng.below(6));
  constexpr std::uint32_t kOld[] = {2, 5, 10, 30, 100};
  shape.old_percent = kOld[rng.below(5)];
  shape.is_timed = rng.chance(60);
  return shape;
}

// Returns a random `ChoiceShape`.
inline ChoiceShape any_choice_shape(Splitmix& rng) {
  ChoiceShape shape;
  shape.writers = static_cast<std::uint32_t>(6 + rng.below(20));
  shape.readers = static_cast<std::uint32_t>(2 + shape.writers * (30 + rng.below(120)) / 100);
  shape.keys = static_cast<std::uint32_t>(2 + shape.writers * (50 + rng.below(150)) / 100);
  shape.written = static_cast<std::uint32_t>(2 + rng.below(2));
  shape.read = static_cast<std::uint32_t>(2 + rng.below(2));
  return shape;
}

}  // namespace ordeal::checkers::testing
