#include "checkers/verify/plain_steps.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

namespace ordeal::checkers {

PlainSteps::PlainSteps(const History& history, Semantics switches, Kind kind)
    : history_(history), switches_(switches), kind_(kind) {
  note_steps();
}

PlainSteps::PlainSteps(const History& alone, const PlainSteps& whole,
                       const std::vector<OperationId>& part)
    : history_(alone), switches_(whole.switches_), kind_(whole.kind_), is_part_(true) {
  for (const OperationId id : part) {
    for (const PlainStep& read : whole.reads(id)) {
      const auto writer = whole.writer(read.key, read.value);
      const bool is_specified =
          writer && (*writer == kNoOne || std::ranges::find(part, *writer) != part.end());
      if (!is_specified) untold_.emplace(read.key, read.value);
    }
  }
  note_steps();
}

PlainSteps::PlainSteps(const History& alone, const PlainSteps& whole,
                       std::map<OperationId, OperationId> sources)
    : history_(alone),
      switches_(whole.switches_),
      kind_(whole.kind_),
      is_part_(true),
      sources_(std::move(sources)),
      has_all_sources_(true) {
  note_steps();
}

void PlainSteps::note_steps() {
  first_.reserve(size() + std::size_t{1});
  all_.reserve(std::size_t{2} * size());
  for (OperationId id = 0; id < size(); ++id) {
    add_steps(id);
    first_.push_back(all_.size());
  }
}

const std::vector<PlainSteps::Written>& PlainSteps::written() const {
  if (written_) return *written_;
  std::vector<Written>& all = written_.emplace();
  for (OperationId id = 0; id < size(); ++id) {
    for (const PlainStep& step : steps(id)) {
      if (step.writes) all.push_back({step.key, step.value, id});
    }
  }
  std::ranges::sort(all);
  return all;
}

bool PlainSteps::are_known() const {
  return std::ranges::all_of(history_.operations(), [&](const Operation& operation) {
    if (kind_ != Kind::kRegisters) return operation.function == Function::kTxn;
    return operation.function == Function::kRead || operation.function == Function::kWrite ||
           operation.function == Function::kCas;
  });
}

bool PlainSteps::never_happened(OperationId id) const {
  const bool changes_nothing = operation(id).function == Function::kRead;
  return operation(id).is_fail() &&
         (switches_.fail == FailMeaning::kNeverHappened || changes_nothing);
}

bool PlainSteps::is_seen_by_any(OperationId id, std::set<OperationId>& asked) const {
  if (operation(id).is_ok() || is_part_) return true;
  if (never_happened(id) || !asked.insert(id).second) return false;
  const auto all = writes(id);
  for (OperationId reader = 0; reader < size(); ++reader) {
    for (const PlainStep& read : reads(reader)) {
      const bool is_seen = std::ranges::any_of(all, [&](const PlainStep& write) {
        return write.key == read.key && sees(read, write.value) &&
               writer(write.key, write.value) == id;
      });
      if (is_seen && is_seen_by_any(reader, asked)) return true;
    }
  }
  return false;
}

std::vector<OccurrenceCount> PlainSteps::turns(std::size_t count) const {
  std::vector<OccurrenceCount> all;
  for (OperationId id = 0; id < size(); ++id) {
    all.push_back({never_happened(id) ? 0 : count, operation(id).is_ok()});
  }
  return all;
}

void PlainSteps::add_steps(OperationId id) {
  const Operation& one = operation(id);
  const bool is_untold = has_all_sources_ && !sources_.contains(id);
  const auto add = [&](const PlainStep& step) {
    const bool counts =
        step.writes || (!is_untold && !untold_.contains(std::pair(step.key, step.value)));
    if (counts) all_.push_back(step);
  };
  if (kind_ != Kind::kRegisters) {
    const std::size_t first = all_.size();
    for (const Value value : elements(one.is_ok() ? one.output : one.input)) {
      const auto parts = elements(value);
      if (parts.size() != 3 || !parts[0].is_string()) continue;
      const bool reads = history_.values().text_of(parts[0]) == "r";
      if (!reads || one.is_ok()) add({!reads, parts[1], parts[2]});
    }
    mark_own(std::span(all_).subspan(first));
  } else if (!never_happened(id)) {
    const Value key = history_.key_value(one.key);
    const bool is_read = one.function == Function::kRead;
    const bool says_nothing =
        !one.is_ok() || (one.output.is_nil() && switches_.nil_read == NilRead::kMatchesAnything);
    if (is_read && !says_nothing) add({false, key, one.output});
    if (one.function == Function::kCas) add({false, key, one.expected});
    if (!is_read) add({true, key, one.input});
  }
}

// Sets `own` and `misses_own` by comparing each read with the transaction's earlier writes to its
// key, latest first.
void PlainSteps::mark_own(std::span<PlainStep> all) const {
  for (std::size_t at = 0; at < all.size(); ++at) {
    PlainStep& read = all[at];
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

std::vector<PlainStep> PlainSteps::steps(OperationId id, bool that_write) const {
  std::vector<PlainStep> some;
  std::ranges::copy_if(steps(id), std::back_inserter(some),
                       [&](const PlainStep& step) { return step.writes == that_write; });
  return some;
}

std::span<const Value> PlainSteps::elements(Value list) const {
  return list.is_list() ? history_.values().elements_of(list) : std::span<const Value>();
}

bool PlainSteps::sees(const PlainStep& read, Value value) const {
  if (!are_lists()) return read.value == value;
  const auto list = elements(read.value);
  return std::ranges::find(list, value) != list.end();
}

}  // namespace ordeal::checkers
