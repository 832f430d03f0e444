#include "checkers/formats/initial_values.hpp"

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <string_view>
#include <utility>
#include <vector>

#include "checkers/models/counter.hpp"

namespace ordeal::checkers {
namespace {

// A read of one key, or an attempted write to it.
struct Touch {
  std::uint32_t key = 0;
  Value value;
  bool writes = false;
};

// Finds initial values in one pass in invocation order. A read can only observe a write that was
// invoked before the read completed.
class InitialSearch {
 public:
  InitialSearch(History& history, FirstReads reads)
      : history_(history),
        sees_later_(reads == FirstReads::all),
        may_be_rewritten_(reads == FirstReads::before_any_write) {}

  std::size_t run() {
    if (!sees_later_ && !history_.has_real_time()) return 0;
    for (const Operation& operation : history_.operations()) {
      const bool touches_registers = each_touch(operation, [&](const Touch& touch) {
        touch.writes ? record_write(operation, touch) : record_read(operation, touch);
      });
      const bool is_alike = (operation.function == Function::txn) ==
                            (history_.operation(0).function == Function::txn);
      if (!touches_registers || !is_alike) return 0;
    }
    return settle();
  }

 private:
  struct Key {
    EventNumber written_by = kNever;  // completion of the first successful write
    bool was_empty = false;           // a read returned nil
  };
  using TextPosition = std::pair<std::uint32_t, Value>;  // (key, value)

  std::span<const Value> elements(Value value) const {
    return value.is_list() ? history_.values().elements_of(value) : std::span<const Value>();
  }

  // Calls visit(Touch) for each successful read and each attempted write. Returns false if the
  // operation is not a register operation.
  template <class Visit>
  bool each_touch(const Operation& operation, const Visit& visit) {
    const bool is_ok = operation.is_ok();
    const auto key = static_cast<std::uint32_t>(operation.key);
    switch (operation.function) {
      case Function::read:
        if (is_ok) visit(Touch{key, operation.output, false});
        return operation.input.is_nil() && !operation.output.is_list();
      case Function::cas:
        if (is_ok) visit(Touch{key, operation.expected, false});
        [[fallthrough]];
      case Function::write:
        visit(Touch{key, operation.input, true});
        return !operation.input.is_list();
      case Function::txn:
        for (const Value micro_operation : elements(is_ok ? operation.output : operation.input)) {
          const auto part = elements(micro_operation);
          const bool is_specified = part.size() == 3 && part[0].is_string() && !part[2].is_list();
          const std::string_view name = is_specified ? history_.values().text_of(part[0]) : "";
          if (name != "r" && name != "w") return false;
          if (is_ok || name == "w") visit(Touch{keys_.id_of(part[1]), part[2], name == "w"});
        }
        return true;
      default:
        return false;
    }
  }

  Key& key_of(const Touch& touch) {
    if (touch.key >= known_.size()) known_.resize(touch.key + std::size_t{1});
    return known_[touch.key];
  }

  void record_write(const Operation& operation, const Touch& touch) {
    Key& key = key_of(touch);
    const bool is_late = key.written_by < operation.invoke_event;
    if (!is_late || sees_later_) tried_.emplace(touch.key, touch.value);
    if (operation.is_ok() && !sees_later_) {
      key.written_by = std::min(key.written_by, operation.complete_event);
    }
    const auto seen = seen_.empty() ? seen_.end() : seen_.find({touch.key, touch.value});
    const bool may_be_initial_too = may_be_rewritten_ || touch.value == Value::integer(0);
    // Transactions write unique values, so this write must be the source of the read.
    const bool is_its_source = !may_be_initial_too || operation.function == Function::txn ||
                               (seen != seen_.end() && operation.invoke_event < seen->second);
    if (seen != seen_.end() && is_its_source) seen_.erase(seen);
  }

  void record_read(const Operation& operation, const Touch& touch) {
    Key& key = key_of(touch);
    if (touch.value.is_nil()) key.was_empty = true;
    const bool is_late = key.written_by < operation.invoke_event;
    if (is_late || touch.value.is_nil() || tried_.contains({touch.key, touch.value})) return;
    const EventNumber end = sees_later_ ? kNever : operation.complete_event;
    const auto [seen, is_new] = seen_.emplace(TextPosition(touch.key, touch.value), end);
    if (!is_new) seen->second = std::min(seen->second, end);
  }

  // Sets the initial value of each key that has exactly one candidate. Returns the number of keys
  // set.
  std::size_t settle() {
    std::size_t count = 0;
    for (auto seen = seen_.begin(); seen != seen_.end();) {
      const std::uint32_t key = seen->first.first;
      const Value value = seen->first.second;
      const auto next = std::find_if(seen, seen_.end(),
                                     [&](const auto& other) { return other.first.first != key; });
      if (std::next(seen) == next && !known_[key].was_empty) {
        const bool is_named = key < keys_.size();  // key of a transaction
        history_.set_initial_value(is_named ? keys_.value_of(key) : history_.key_value(KeyId{key}),
                                   value);
        ++count;
      }
      seen = next;
    }
    return count;
  }

  History& history_;
  bool sees_later_;
  bool may_be_rewritten_;  // a later write may store the initial value again
  ValueIndex keys_;        // keys used in transactions
  std::vector<Key> known_;
  // values read before any attempt to write them, with the earliest completion of such a read
  std::map<TextPosition, EventNumber> seen_;
  std::set<TextPosition>
      tried_;  // attempted writes while the key may still have had its initial value
};

// Returns the number before the operation, if its result shows it; nil if that exceeds 64 bits.
std::optional<Value> number_before(const Operation& operation) {
  if (operation.function == Function::read) return operation.output;
  if (operation.function == Function::add) return std::nullopt;  // a set's result is not a count
  const auto after = Counter::number_after(operation);
  if (!after) return std::nullopt;
  const WideInteger before = *after - Counter::delta_of(operation);
  const auto narrow = static_cast<std::int64_t>(before);
  return narrow == before ? Value::integer(narrow) : Value::nil();
}

std::size_t find_beginnings_of_counters(History& history) {
  struct Key {
    EventNumber added_from = kNever;  // invocation of the first add
    EventNumber next_from = kNever;   // invocation of the second add
    std::optional<Value> number;
    bool is_unclear = false;
  };
  std::map<KeyId, Key> keys;
  for (const Operation& operation : history.operations()) {
    Key& key = keys[operation.key];
    if (Counter::adds(operation) && key.added_from == kNever) {
      key.added_from = operation.invoke_event;
    } else if (Counter::adds(operation)) {
      key.next_from = std::min(key.next_from, operation.invoke_event);
    } else if (operation.function != Function::read || !operation.input.is_nil()) {
      return 0;
    }
  }
  for (const Operation& operation : history.operations()) {
    Key& key = keys[operation.key];
    const bool is_first = operation.invoke_event == key.added_from;
    const EventNumber from = is_first ? key.next_from : key.added_from;
    if (!operation.is_ok() || operation.complete_event > from) continue;
    const std::optional<Value> number = number_before(operation);
    if (!number) continue;
    const bool is_other = key.number && *key.number != *number;
    key.is_unclear = key.is_unclear || is_other || !number->is_integer();
    key.number = number;
  }
  std::size_t count = 0;
  for (const auto& [id, key] : keys) {
    if (!key.number || key.is_unclear || *key.number == Value::integer(0)) continue;
    history.set_initial_value(history.key_value(id), *key.number);
    ++count;
  }
  return count;
}

}  // namespace

std::size_t find_initial_values(History& history, FirstReads reads) {
  const bool are_counters =
      history.has_real_time() && std::ranges::any_of(history.operations(), &Counter::adds);
  return are_counters ? find_beginnings_of_counters(history) : InitialSearch(history, reads).run();
}

}  // namespace ordeal::checkers
