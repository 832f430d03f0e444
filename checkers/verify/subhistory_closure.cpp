#include "checkers/verify/subhistory_closure.hpp"

#include <algorithm>
#include <map>

namespace ordeal::checkers {
namespace {

// Returns the value that `operation` added, removed or queried, or nil if it is unknown.
Value value_of(const Operation& operation) {
  const Function function = operation.function;
  return function == Function::dequeue || function == Function::pop ? operation.output
                                                                    : operation.input;
}

}  // namespace

SubhistoryClosure::SubhistoryClosure(const History& history, const ReferenceModel& rules,
                                     const Certificate& certificate, bool is_sequential)
    : history_(history),
      rules_(rules),
      part_(certificate.part),
      until_(is_sequential ? 0 : certificate.until),
      last_end_(is_sequential ? kNever : 0) {
  for (const OperationId id : part_) {
    const Operation& member = history_.operation(id);
    members_.push_back(&member);
    keys_.insert(member.key);
    const auto elements = rules_.elements(member.output);
    values_.insert(elements.begin(), elements.end());
    values_.insert(value_of(member));
    if (end_of(member) != kNever) last_end_ = std::max(last_end_, end_of(member));
  }
  if (rules_.shape() == ReferenceModel::Shape::lock) find_lock_groups();
}

std::vector<OperationId> SubhistoryClosure::missing() const {
  std::vector<OperationId> all;
  for (OperationId id = 0; id < history_.operations().size(); ++id) {
    const Operation& other = history_.operation(id);
    const bool matters = keys_.contains(other.key) && other.invoke_event < last_end_ &&
                         rules_.changes(other) &&
                         rules_.effect_status(other) != EffectStatus::ignored;
    if (matters && !std::ranges::binary_search(part_, id) && is_needed(id)) all.push_back(id);
  }
  return all;
}

// Splits each process's operations on a lock into groups, each ending with a release that certainly
// took effect.
void SubhistoryClosure::find_lock_groups() {
  std::map<std::pair<ProcessId, KeyId>, std::size_t> count;
  for (const Operation& operation : history_.operations()) {
    std::size_t& now = count[{operation.process, operation.key}];
    lock_group_of_.emplace_back(operation.process, now);
    const bool is_over = operation.function == Function::release;
    now += is_over && rules_.effect_status(operation) == EffectStatus::happened ? 1 : 0;
  }
  for (const OperationId id : part_) held_.insert(lock_group_of_[id]);
}

EventNumber SubhistoryClosure::end_of(const Operation& operation) const {
  const bool happened = rules_.effect_status(operation) == EffectStatus::happened;
  return happened && operation.complete_event <= until_ ? operation.complete_event : kNever;
}

// Returns true if the sub-history must include operation `id`. The rule depends on the object:
// - Collections of independent values: a member has the same value.
// - Locks: a member is in the same group.
// - Registers and strings: a member may have observed the operation.
// - Counters: always.
bool SubhistoryClosure::is_needed(OperationId id) const {
  const Operation& other = history_.operation(id);
  if (rules_.has_separate_values()) {
    return value_of(other).is_nil() || values_.contains(value_of(other));
  }
  if (rules_.shape() == ReferenceModel::Shape::lock) return held_.contains(lock_group_of_[id]);
  const auto may_see = [&](const Operation* observer) {
    if (rules_.shape() == ReferenceModel::Shape::registers) return saw_some(*observer, other);
    return could_see(*observer, other) && !is_overwritten(other, *observer);
  };
  return !rules_.updates_overwrite() || std::ranges::any_of(members_, may_see);
}

// Returns true if the transaction `observer` may have read a register value written by `writer`.
bool SubhistoryClosure::saw_some(const Operation& observer, const Operation& writer) const {
  if (!observer.is_ok() || writer.invoke_event >= end_of(observer)) return false;
  std::set<Value> own;  // keys that the observer has already written
  return std::ranges::any_of(rules_.elements(observer.output), [&](Value part) {
    const auto read = rules_.elements(part);
    if (read.size() == 3 && !rules_.is_read(part)) own.insert(read[1]);
    if (read.size() != 3 || own.contains(read[1])) return false;
    if (read[2].is_nil() && rules_.may_be_unread()) return false;
    return writes(writer, read[1], read[2]) &&
           std::ranges::none_of(members_, [&](const Operation* between) {
             return writes(*between, read[1], {}) && end_of(writer) < between->invoke_event &&
                    end_of(*between) < observer.invoke_event;
           });
  });
}

// Returns true if the final write of `operation` to `key` is `value` or, if `value` is nullopt, if
// it writes `key` at all.
bool SubhistoryClosure::writes(const Operation& operation, Value key,
                               std::optional<Value> value) const {
  std::optional<Value> last;
  for (const Value part : rules_.elements(operation.input)) {
    const auto items = rules_.elements(part);
    if (items.size() == 3 && !rules_.is_read(part) && items[1] == key) last = items[2];
  }
  return last && (!value || *last == *value);
}

bool SubhistoryClosure::could_see(const Operation& observer, const Operation& writer) const {
  if (writer.invoke_event >= end_of(observer)) return false;
  if (rules_.shows_difference(observer)) return writer.input != observer.expected;
  if (observer.function == Function::cas) return writer.input == observer.expected;
  return observer.function == Function::read && rules_.shows(observer.output, writer.input);
}

bool SubhistoryClosure::is_overwritten(const Operation& writer, const Operation& observer) const {
  return std::ranges::any_of(members_, [&](const Operation* between) {
    return rules_.replaces(*between) && end_of(writer) < between->invoke_event &&
           end_of(*between) < observer.invoke_event;
  });
}

}  // namespace ordeal::checkers
