#include "tools/backends/record/anomaly_counts.hpp"

#include <algorithm>
#include <limits>
#include <map>
#include <optional>
#include <span>

namespace ordeal::tools {
namespace {

using checkers::EventNumber;
using checkers::Function;
using checkers::OperationId;

struct Write {
  OperationId by = 0;
  checkers::Value value;
};

struct Read {
  OperationId by = 0;
  checkers::Value saw;
};

struct KeyOperations {
  std::vector<Write> added, written;
  std::vector<Read> reads;
  std::vector<checkers::Value> taken;  // dequeued values
  std::size_t dequeues_in_doubt = 0;
  bool is_queue = false;
  bool is_drained = true;
};

class LostWriteCounter {
 public:
  explicit LostWriteCounter(const checkers::History& history) : history_(history) {}

  LostWrites run() {
    for (OperationId id = 0; id < history_.operations().size(); ++id) take(id);
    for (auto& [name, key] : keys_) {
      count_lost(key);
      if (!key.written.empty()) count_stale(key);
    }
    std::ranges::sort(lost_writes_.acknowledged);
    std::ranges::sort(lost_writes_.lost);
    std::ranges::sort(lost_writes_.stale);
    return std::move(lost_writes_);
  }

 private:
  void take(OperationId id) {
    const checkers::Operation& operation = history_.operation(id);
    if (operation.function == Function::txn) return take_transaction(id);
    KeyOperations& key = keys_[history_.key_value(operation.key)];
    switch (operation.function) {
      case Function::enqueue:
        key.is_queue = true;
        [[fallthrough]];
      case Function::add:
      case Function::append:
        key.added.push_back({id, operation.input});
        break;
      case Function::write:
      case Function::cas:
        if (!operation.is_fail()) key.written.push_back({id, operation.input});
        break;
      case Function::dequeue:
        if (operation.is_ok()) key.taken.push_back(operation.output);
        key.dequeues_in_doubt += operation.is_info();
        break;
      case Function::read:
        if (operation.is_ok()) key.reads.push_back({id, operation.output});
        break;
      default:
        if (history_.function_name(operation.function) == "drain") key.is_drained = false;
    }
  }

  void take_transaction(OperationId id) {
    const checkers::ValuePool& values = history_.values();
    const checkers::Operation& operation = history_.operation(id);
    if (operation.is_fail()) return;
    const checkers::Value parts = operation.is_ok() ? operation.output : operation.input;
    if (!parts.is_list()) return;
    for (const checkers::Value part : values.elements_of(parts)) {
      const auto words = values.elements_of(part);
      if (words.size() != 3) continue;
      const std::string_view word = values.text_of(words[0]);
      KeyOperations& key = keys_[words[1]];
      if (word == "append") key.added.push_back({id, words[2]});
      if (word == "w") key.written.push_back({id, words[2]});
      if (word == "r" && operation.is_ok()) key.reads.push_back({id, words[2]});
    }
  }

  // A queue is drained at the end, so an element that was never dequeued is lost.
  void count_lost(const KeyOperations& key) {
    const auto last = std::ranges::max_element(
        key.reads, {}, [&](const Read& read) { return history_.operation(read.by).invoke_event; });
    std::vector<checkers::Value> there = key.taken;
    EventNumber looked_at = checkers::kNever;
    if (!key.is_queue) {
      if (last == key.reads.end() || last->saw.is_integer()) return;  // or it is a counter
      looked_at = history_.operation(last->by).invoke_event;
      if (last->saw.is_list()) {
        const auto elements = history_.values().elements_of(last->saw);
        there.assign(elements.begin(), elements.end());
      }
    }
    std::ranges::sort(there);
    const std::size_t lost_before = lost_writes_.lost.size();
    for (const Write& add : key.added) {
      const checkers::Operation& operation = history_.operation(add.by);
      if (!operation.is_ok() || operation.complete_event > looked_at) continue;
      lost_writes_.acknowledged.push_back(add.by);
      if (!std::ranges::binary_search(there, add.value)) lost_writes_.lost.push_back(add.by);
    }
    if (!key.is_drained || lost_writes_.lost.size() - lost_before <= key.dequeues_in_doubt) {
      lost_writes_.lost.resize(lost_before);
    }
  }

  // A value counts as overwritten once another write, invoked after the value's own write
  // completed, has also completed.
  void count_stale(const KeyOperations& key) {
    std::vector<OperationId> earliest(
        key.written.size());  // first to complete among writes i and later
    std::map<checkers::Value, OperationId> writers;
    for (std::size_t i = key.written.size(); i-- > 0;) {
      const OperationId by = key.written[i].by;
      const bool has_later = i + 1 < key.written.size();
      earliest[i] = has_later && over(earliest[i + 1]) < over(by) ? earliest[i + 1] : by;
      writers[key.written[i].value] = by;
    }
    for (const Read& read : key.reads) {
      const auto writer = writers.find(read.saw);
      if (writer == writers.end() && !read.saw.is_nil()) continue;
      const auto next =
          read.saw.is_nil()
              ? key.written.begin()
              : std::ranges::upper_bound(key.written, over(writer->second), {},
                                         [&](const Write& write) { return began(write.by); });
      if (next == key.written.end()) continue;
      const OperationId by = earliest[static_cast<std::size_t>(next - key.written.begin())];
      if (over(by) >= began(read.by)) continue;
      lost_writes_.stale.push_back(read.by);
      lost_writes_.stale_for_ns =
          std::max(lost_writes_.stale_for_ns,
                   history_.operation(read.by).invoked_ns - history_.operation(by).completed_ns);
    }
  }

  EventNumber began(OperationId id) const { return history_.operation(id).invoke_event; }
  EventNumber over(OperationId id) const { return history_.operation(id).effect_before(); }

  const checkers::History& history_;
  std::map<checkers::Value, KeyOperations> keys_;
  LostWrites lost_writes_;
};

}  // namespace

LostWrites count_lost_writes(const checkers::History& history) {
  return LostWriteCounter(history).run();
}

}  // namespace ordeal::tools
