#include "checkers/verify/access_table.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

namespace ordeal::checkers {

AccessTable::AccessTable(const History& history, Semantics switches, Kind kind)
    : history_(history), switches_(switches), kind_(kind) {
  build_steps();
}

AccessTable::AccessTable(const History& subhistory, const AccessTable& full,
                         std::map<OperationId, OperationId> sources)
    : history_(subhistory),
      switches_(full.switches_),
      kind_(full.kind_),
      is_subhistory_(true),
      sources_(std::move(sources)) {
  build_steps();
}

void AccessTable::build_steps() {
  first_.reserve(size() + std::size_t{1});
  all_.reserve(std::size_t{2} * size());
  for (OperationId id = 0; id < size(); ++id) {
    add_steps(id);
    first_.push_back(all_.size());
  }
}

const std::vector<AccessTable::Written>& AccessTable::written() const {
  if (written_) return *written_;
  std::vector<Written>& all = written_.emplace();
  for (OperationId id = 0; id < size(); ++id) {
    for (const KeyAccess& step : steps(id)) {
      if (step.writes) all.push_back({step.key, step.value, id});
    }
  }
  std::ranges::sort(all);
  return all;
}

bool AccessTable::has_supported_operations() const {
  return std::ranges::all_of(history_.operations(), [&](const Operation& operation) {
    if (kind_ != Kind::registers) return operation.function == Function::txn;
    return operation.function == Function::read || operation.function == Function::write ||
           operation.function == Function::cas;
  });
}

bool AccessTable::never_happened(OperationId id) const {
  const bool changes_nothing = operation(id).function == Function::read;
  return operation(id).is_fail() &&
         (switches_.fail == FailMeaning::never_happened || changes_nothing);
}

bool AccessTable::is_seen_by_any(OperationId id, std::set<OperationId>& visited) const {
  if (operation(id).is_ok() || is_subhistory_) return true;
  if (never_happened(id) || !visited.insert(id).second) return false;
  const auto all = writes(id);
  for (OperationId reader = 0; reader < size(); ++reader) {
    for (const KeyAccess& read : reads(reader)) {
      const bool is_seen = std::ranges::any_of(all, [&](const KeyAccess& write) {
        return write.key == read.key && sees(read, write.value) &&
               writer(write.key, write.value) == id;
      });
      if (is_seen && is_seen_by_any(reader, visited)) return true;
    }
  }
  return false;
}

std::vector<OccurrenceCount> AccessTable::occurrences(std::size_t count) const {
  std::vector<OccurrenceCount> all;
  for (OperationId id = 0; id < size(); ++id) {
    all.push_back({never_happened(id) ? 0 : count, operation(id).is_ok()});
  }
  return all;
}

void AccessTable::add_steps(OperationId id) {
  const Operation& op = operation(id);
  const bool is_ignored = is_subhistory_ && !sources_.contains(id);
  const auto add = [&](const KeyAccess& step) {
    if (step.writes || !is_ignored) all_.push_back(step);
  };
  if (kind_ != Kind::registers) {
    const std::size_t first = all_.size();
    for (const Value value : elements(op.is_ok() ? op.output : op.input)) {
      const auto parts = elements(value);
      if (parts.size() != 3 || !parts[0].is_string()) continue;
      const bool reads = history_.values().text_of(parts[0]) == "r";
      if (!reads || op.is_ok()) add({!reads, parts[1], parts[2]});
    }
    annotate_own_writes(std::span(all_).subspan(first));
  } else if (!never_happened(id)) {
    const Value key = history_.key_value(op.key);
    const bool is_read = op.function == Function::read;
    const bool is_uninformative =
        !op.is_ok() || (op.output.is_nil() && switches_.nil_read == NilRead::matches_anything);
    if (is_read && !is_uninformative) add({false, key, op.output});
    if (op.function == Function::cas) add({false, key, op.expected});
    if (!is_read) add({true, key, op.input});
  }
}

// Sets `own` and `misses_own` by comparing each read with the transaction's earlier writes to its
// key, latest first.
void AccessTable::annotate_own_writes(std::span<KeyAccess> all) const {
  for (std::size_t at = 0; at < all.size(); ++at) {
    KeyAccess& read = all[at];
    const auto list = elements(read.value);
    bool has_own = false;
    for (std::size_t i = read.writes ? 0 : at; i-- > 0;) {
      if (!all[i].writes || all[i].key != read.key) continue;
      has_own = true;
      const bool is_seen =
          !are_lists() ? all[i].value == read.value
                       : read.own < list.size() && list[list.size() - 1 - read.own] == all[i].value;
      if (is_seen) ++read.own;
      if (!is_seen || !are_lists()) break;
    }
    read.misses_own = has_own && read.own == 0;
    if (!are_lists()) read.own = 0;
  }
}

std::vector<KeyAccess> AccessTable::steps(OperationId id, bool want_writes) const {
  std::vector<KeyAccess> some;
  std::ranges::copy_if(steps(id), std::back_inserter(some),
                       [&](const KeyAccess& step) { return step.writes == want_writes; });
  return some;
}

std::span<const Value> AccessTable::elements(Value list) const {
  return list.is_list() ? history_.values().elements_of(list) : std::span<const Value>();
}

bool AccessTable::sees(const KeyAccess& read, Value value) const {
  if (!are_lists()) return read.value == value;
  const auto list = elements(read.value);
  return std::ranges::find(list, value) != list.end();
}

}  // namespace ordeal::checkers
