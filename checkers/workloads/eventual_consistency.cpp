// Checks the guarantees that remain if reads may be stale: only written values are returned, and
// the final reads agree on a write that may win.

#include <array>
#include <iterator>
#include <map>
#include <optional>

#include "checkers/models/counter.hpp"
#include "checkers/workloads/workload_check.hpp"

namespace ordeal::checkers {
namespace {

bool reads_or_stores(const History& history, const Operation& operation) {
  using enum Function;
  if (operation.function != txn) {
    return std::ranges::count(std::array{read, write, cas, add, append}, operation.function);
  }
  return std::ranges::all_of(list_items(history, operation.input), [&](Value part) {
    const auto triple = list_items(history, part);
    return triple.size() == 3 &&
           std::ranges::any_of(std::array{"r", "w", "append"}, [&](auto name) {
             return is_string_equal(history, triple[0], name);
           });
  });
}

// Returns true if the history consists of reads of 0 or nil, as that of an idle counter does.
bool only_reads_zero(const History& history) {
  return std::ranges::all_of(history.operations(), [](const Operation& operation) {
    return operation.function == Function::read &&
           (!operation.is_ok() || operation.output.is_nil() ||
            operation.output == Value::integer(0));
  });
}

class EventualConsistencyCheck : WorkloadCheck {
 public:
  EventualConsistencyCheck(const History& history, const CheckOptions& options)
      : WorkloadCheck(history, options,
                      {"eventual-consistency",
                       "written values",
                       &reads_or_stores,
                       "this model has reads, writes, adds and appends",
                       {kValueNeverWritten, kAllUpdatesLost, kOverwrittenValueWins, kDiverged},
                       "the final reads cannot be identified"}) {}

  Report run() {
    choose_model("any-order", {"any-order", "process-order", "real-time", "weak"});
    for (const OperationId id : ids()) add_accesses(id);
    for (const auto& [name, key] : keys_) {
      if (is_counter(key) && !is_weak())
        refuse("to check the final value of a counter, use the checker counter");
      if (key.has_adds && key.has_overwrites && key.has_integer_reads)
        refuse("a key has both adds and writes, so it is neither a counter nor a register");
      for (const Access& read : key.reads) check_origin(key, read);
      if (!is_weak()) check_final_reads(key);
    }
    report_.evidence = {{"values read", values_read_}, {"final reads", final_reads_}};
    if (is_weak()) return finish(values_read_ == 0 ? "no read returned a written value" : "");
    return finish(final_reads_ == 0 ? "no final read of an updated key succeeded" : "");
  }

 private:
  // A read or an update of one key. A write of nil is a delete.
  struct Access {
    OperationId id = 0;
    Value value;
    bool overwrites = false;  // unlike an add or an append
  };
  struct Key {
    Value initial;
    std::vector<Access> reads;             // only successful ones
    std::multimap<Value, Access> updates;  // those that may have happened, by value
    EventNumber settled = 0;               // the end of the last update, whatever its outcome
    bool has_integer_reads = false;
    bool has_adds = false;
    bool has_overwrites = false;
  };

  bool is_weak() const { return report_.model == "weak"; }
  bool is_counter(const Key& key) const {
    return (has_adds_ || (is_weak() && only_reads_zero_)) && key.has_integer_reads &&
           !key.has_overwrites;
  }

  void add_accesses(OperationId id) {
    const Operation& op = operation(id);
    if (op.function != Function::txn) {
      Key& key = keys_[history_.key_value(op.key)];
      key.initial = options_.semantics.initial_of(op.key);
      if (op.function == Function::read) return add_read(key, {id, op.output});
      const bool overwrites = op.function == Function::write || op.function == Function::cas;
      return add_update(key, {id, op.input, overwrites});
    }
    for (const Value part : items(op.is_ok() && op.output.is_list() ? op.output : op.input)) {
      const auto triple = items(part);
      if (triple.size() != 3) return refuse("a transaction's result has a malformed part");
      Key& key = keys_[triple[1]];
      key.initial = options_.semantics.initial_of(triple[1]);
      if (is_string_equal(history_, triple[0], "r")) {
        add_read(key, {id, triple[2]});
      } else {
        add_update(key, {id, triple[2], is_string_equal(history_, triple[0], "w")});
      }
    }
  }

  void add_read(Key& key, const Access& read) const {
    if (!operation(read.id).is_ok()) return;
    key.reads.push_back(read);
    key.has_integer_reads |= read.value.is_integer();
  }

  void add_update(Key& key, const Access& update) const {
    const Operation& op = operation(update.id);
    key.has_adds |= op.function == Function::add;
    key.has_overwrites |= update.overwrites;
    key.settled = std::max(key.settled, op.is_pending() ? op.invoke_event : op.complete_event);
    if (is_weak() || may_have_happened(op)) key.updates.emplace(update.value, update);
  }

  // Returns the sorted values of a result, apart from the initial one. A list is a set, or the
  // siblings of a register, unless it was written as a whole.
  std::vector<Value> values_in(const Key& key, Value result) const {
    std::vector<Value> values = {result};
    if (result.is_list() && result != key.initial && !key.updates.contains(result))
      values.assign(items(result).begin(), items(result).end());
    std::erase_if(values, [&](Value value) {
      return value.is_nil() || (value == key.initial && !key.updates.contains(value)) ||
             std::ranges::count(items(key.initial), value) != 0;
    });
    std::sort(values.begin(), values.end());
    return values;
  }

  // Returns the updates from which `read` may have got `value`.
  Ids sources_of(const Key& key, const Access& read, Value value) const {
    Ids sources;
    for (auto [entry, end] = key.updates.equal_range(value); entry != end; ++entry) {
      if (operation(entry->second.id).invoke_event < operation(read.id).complete_event)
        sources.push_back(entry->second.id);
    }
    return sources;
  }

  void check_origin(const Key& key, const Access& read) {
    if (is_counter(key)) return check_sum(key, read);
    for (const Value value : values_in(key, read.value)) {
      if (value == key.initial) continue;
      ++values_read_;
      if (!sources_of(key, read, value).empty()) continue;
      found(kValueNeverWritten, {read.id},
            {returned(read), "No update that may have taken effect by then wrote " +
                                 history_.value_text(value) + '.'});
    }
  }

  void check_sum(const Key& key, const Access& read) {
    if (read.value.is_nil()) return;
    const WideInteger initial = Counter::number_of(key.initial);
    WideInteger lower = initial;
    WideInteger upper = initial;
    for (const auto& [value, add] : key.updates) {
      if (operation(add.id).invoke_event > operation(read.id).complete_event) continue;
      const WideInteger delta = Counter::delta_of(operation(add.id));
      (delta < 0 ? lower : upper) += delta;
    }
    const WideInteger sum = Counter::number_of(read.value);
    values_read_ += sum != initial;
    if (read.value.is_integer() && lower <= sum && sum <= upper) return;
    found(kValueNeverWritten, {read.id},
          {returned(read), "The adds that had begun by then allow at least " + decimal_text(lower) +
                               " and at most " + decimal_text(upper) + '.'});
  }

  void check_final_reads(const Key& key) {
    const Access* first = nullptr;
    for (const Access& read : key.reads) {
      const Operation& op = operation(read.id);
      const bool is_final = marks_final_reads_ ? op.is_final : &read == &key.reads.back();
      if (!is_final || op.invoke_event <= key.settled) continue;
      final_reads_ += !key.updates.empty();
      check_winner(key, read);
      if (first == nullptr) first = &read;
      if (have_diverged(key, *first, read)) {
        found(kDiverged, {read.id, first->id},
              {"The last update of the key was over before both reads began.", returned(*first),
               returned(read)});
      }
    }
  }

  // Returns a successful write that the model orders after the update `id`, if there is one.
  std::optional<OperationId> successor_of(const Key& key, OperationId id) const {
    const Operation& earlier = operation(id);
    if (report_.model == "any-order" || !earlier.is_ok()) return std::nullopt;
    for (const auto& [value, update] : key.updates) {
      const Operation& later = operation(update.id);
      const bool is_ordered = report_.model == "real-time" || later.process == earlier.process;
      if (update.overwrites && later.is_ok() && is_ordered &&
          earlier.complete_event < later.invoke_event)
        return update.id;
    }
    return std::nullopt;
  }

  void check_winner(const Key& key, const Access& read) {
    std::vector<Value> values = values_in(key, read.value);
    if (values.empty()) values.push_back(Value::nil());
    for (const Value value : values) {
      const Ids sources = sources_of(key, read, value);
      const auto may_win = [&](OperationId id) { return !successor_of(key, id); };
      if (std::ranges::any_of(sources, may_win)) continue;
      if (!sources.empty()) {
        const OperationId later = *successor_of(key, sources.front());
        found(kOverwrittenValueWins, {read.id, sources.front(), later},
              {opening(sources.front()) + " returned before " + text(later) +
                   " began, which succeeded.",
               returned(read)});
      } else if (value.is_nil() || value == key.initial) {
        report_loss(key, read);
      }
    }
  }

  void report_loss(const Key& key, const Access& read) {
    for (const auto& [value, update] : key.updates) {
      if (!operation(update.id).is_ok()) continue;
      return found(
          kAllUpdatesLost, {read.id, update.id},
          {opening(update.id) + " succeeded, and nothing deleted the key.", returned(read)});
    }
  }

  // An indeterminate update may take effect between the reads, if it explains their difference.
  bool have_diverged(const Key& key, const Access& left, const Access& right) const {
    std::vector<Value> odd;
    std::ranges::set_symmetric_difference(values_in(key, left.value), values_in(key, right.value),
                                          std::back_inserter(odd));
    return !odd.empty() && std::ranges::none_of(key.updates, [&](const auto& entry) {
      return !operation(entry.second.id).is_ok() &&
             (entry.first.is_nil() || std::ranges::count(odd, entry.first) != 0);
    });
  }

  Sentence returned(const Access& read) const {
    return opening(read.id) + " returned " + short_text(history_, read.value) + '.';
  }

  const bool marks_final_reads_ = std::ranges::any_of(history_.operations(), &Operation::is_final);
  const bool has_adds_ = has_any(history_, Function::add);
  const bool only_reads_zero_ = only_reads_zero(history_);
  std::map<Value, Key> keys_;
  std::uint64_t values_read_ = 0;
  std::uint64_t final_reads_ = 0;
};

}  // namespace

Report check_eventual_consistency(const History& history, const CheckOptions& options) {
  return EventualConsistencyCheck(history, options).run();
}

}  // namespace ordeal::checkers
