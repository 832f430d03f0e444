// The reference implementation of `eventual-consistency`, in quadratic time.

#include <map>
#include <set>
#include <vector>

#include "checkers/verify/reference_workloads.hpp"

namespace ordeal::checkers {
namespace {

struct ReadOrUpdate {
  OperationId id;
  const Operation* operation;
  Function function;  // `read`, `write`, `add` or `append`
  Value value;
};

// Decides the rules for one key.
struct EventualKey {
  const History* history = nullptr;
  const VerdictClaim* claim = nullptr;
  Value initial;
  std::vector<ReadOrUpdate> reads;
  std::vector<ReadOrUpdate> updates;
  bool is_counter = false;

  bool is_possible(const ReadOrUpdate& update) const {
    return claim->model == "weak" || may_have_happened(*update.operation, *claim);
  }
  bool has_update(const auto& test) const {
    return std::ranges::any_of(updates,
                               [&](auto& update) { return is_possible(update) && test(update); });
  }
  bool was_written(Value value) const {
    return has_update([&](const ReadOrUpdate& update) { return update.value == value; });
  }

  std::multiset<Value> seen(const ReadOrUpdate& read) const {
    std::multiset<Value> values = {read.value};
    if (read.value.is_list() && read.value != initial && !was_written(read.value)) {
      const auto elements = elements_in(*history, read.value);
      values = {elements.begin(), elements.end()};
    }
    values.erase(Value::nil());
    if (!was_written(initial)) values.erase(initial);
    for (const Value element : elements_in(*history, initial)) values.erase(element);
    return values;
  }

  bool is_invented(const ReadOrUpdate& read) const {
    const auto has_begun = [&](const ReadOrUpdate& update) {
      return update.operation->invoke_event < read.operation->complete_event;
    };
    if (!is_counter) {
      return std::ranges::any_of(seen(read), [&](Value value) {
        return value != initial && !has_update([&](auto& update) {
                 return update.value == value && has_begun(update);
               });
      });
    }
    if (!read.value.is_integer()) return !read.value.is_nil();
    __extension__ __int128 least = initial.is_integer() ? initial.as_integer() : 0, most = least;
    for (const ReadOrUpdate& add : updates) {
      if (add.function != Function::add || !has_begun(add)) continue;
      const std::int64_t amount = add.value.is_integer() ? add.value.as_integer() : 1;
      (amount < 0 ? least : most) += amount;
    }
    return read.value.as_integer() < least || read.value.as_integer() > most;
  }

  bool is_settled_before(const ReadOrUpdate& read) const {
    return std::ranges::all_of(updates, [&](const ReadOrUpdate& update) {
      const Operation& op = *update.operation;
      return (op.is_pending() ? op.invoke_event : op.complete_event) < read.operation->invoke_event;
    });
  }

  bool is_overwritten(const Operation& earlier) const {
    return claim->model != "any-order" && earlier.is_ok() &&
           has_update([&](const ReadOrUpdate& update) {
             const Operation& later = *update.operation;
             return update.function == Function::write && later.is_ok() &&
                    earlier.complete_event < later.invoke_event &&
                    (claim->model == "real-time" || later.process == earlier.process);
           });
  }

  bool may_be_final(Value value) const {
    if (!was_written(value))
      return !has_update([](auto& update) { return update.operation->is_ok(); });
    return has_update(
        [&](auto& update) { return update.value == value && !is_overwritten(*update.operation); });
  }

  bool is_loser(const ReadOrUpdate& read) const {
    const std::multiset<Value> values = seen(read);
    if (values.empty()) return !may_be_final(Value::nil());
    return !std::ranges::all_of(values, [&](Value value) { return may_be_final(value); });
  }

  bool disagree(const ReadOrUpdate& left, const ReadOrUpdate& right) const {
    const std::multiset<Value> a = seen(left), b = seen(right);
    return a != b && !has_update([&](const ReadOrUpdate& update) {
             return !update.operation->is_ok() &&
                    (update.value.is_nil() || a.count(update.value) != b.count(update.value));
           });
  }
};

std::map<Value, EventualKey> eventual_keys(const History& history, const VerdictClaim& claim) {
  std::map<Value, EventualKey> keys;
  const auto add = [&](Value name, Value initial, const ReadOrUpdate& access) {
    EventualKey& key =
        keys.try_emplace(name, EventualKey{&history, &claim, initial, {}, {}}).first->second;
    if (access.function != Function::read) {
      key.updates.push_back(access);
    } else if (access.operation->is_ok()) {
      key.reads.push_back(access);
    }
  };
  for (OperationId id = 0; id < history.operations().size(); ++id) {
    const Operation& op = history.operation(id);
    if (op.function != Function::txn) {
      add(history.key_value(op.key), claim.switches.initial_of(op.key),
          {id, &op, op.function == Function::cas ? Function::write : op.function,
           op.function == Function::read ? op.output : op.input});
      continue;
    }
    for (const Value part :
         elements_in(history, op.is_ok() && op.output.is_list() ? op.output : op.input)) {
      const auto triple = elements_in(history, part);
      const std::string_view name =
          triple[0].is_string() ? history.values().text_of(triple[0]) : "";
      const Function function = name == "r"   ? Function::read
                                : name == "w" ? Function::write
                                              : Function::append;
      add(triple[1], claim.switches.initial_of(triple[1]), {id, &op, function, triple[2]});
    }
  }
  const bool has_adds =
      std::ranges::count(history.operations(), Function::add, &Operation::function) != 0;
  const bool only_reads_zero = std::ranges::none_of(history.operations(), [](const Operation& op) {
    return op.function != Function::read ||
           (op.is_ok() && !op.output.is_nil() && op.output != Value::integer(0));
  });
  for (auto& [name, key] : keys) {
    key.is_counter =
        (has_adds || (claim.model == "weak" && only_reads_zero)) &&
        std::ranges::count(key.updates, Function::write, &ReadOrUpdate::function) == 0 &&
        std::ranges::any_of(key.reads, [](auto& read) { return read.value.is_integer(); });
  }
  return keys;
}

}  // namespace

bool has_eventual_consistency_violation(const History& history, const VerdictClaim& claim,
                                        const Members& members) {
  const bool has_final = std::ranges::any_of(history.operations(), &Operation::is_final);
  for (const auto& [name, key] : eventual_keys(history, claim)) {
    const ReadOrUpdate* first = nullptr;
    for (const ReadOrUpdate& read : key.reads) {
      if (!members[read.id]) continue;
      if (key.is_invented(read)) return true;
      const bool is_final = has_final ? read.operation->is_final : &read == &key.reads.back();
      if (claim.model == "weak" || !is_final || !key.is_settled_before(read)) continue;
      if (first == nullptr) first = &read;
      if (key.is_loser(read) || key.disagree(*first, read)) return true;
    }
  }
  return false;
}

}  // namespace ordeal::checkers
