#include "checkers/linearizability/witness_closure.hpp"

#include <algorithm>
#include <iterator>
#include <set>
#include <utility>

namespace ordeal::checkers {
namespace {

bool has(const std::vector<ValueDependencies::Name>& names, const ValueDependencies::Name& name) {
  return std::ranges::find(names, name) != names.end();
}

}  // namespace

WitnessClosure::WitnessClosure(const History& history, const ModelSpec& model,
                               const Semantics& semantics, std::span<const OperationId> ids,
                               ObjectOrder order)
    : history_(history),
      model_(model),
      semantics_(semantics),
      keeps_time_(order == ObjectOrder::real_time) {
  std::map<std::pair<KeyId, Value>, std::int64_t> releases;  // by lock and holder
  for (const OperationId id : ids) {
    ValueDependencies uses = model.uses(op(id), semantics);
    if (uses.releases_lock) {
      std::int64_t& count = releases[{op(id).key, uses.changes.front().second}];
      uses.changes.front().first = held_[id] = Value::integer(count);
      count += *uses.releases_lock && end_of(id) != kNever;
    }
    for (const ValueDependencies::Name& name : uses.changes) {
      changes_.push_back({op(id).key, name, id});
      if (model.updates_overwrite) by_register_.push_back({op(id).key, {name.first, {}}, id});
    }
  }
  std::ranges::sort(changes_);
  std::ranges::sort(by_register_);
}

const ValueDependencies& WitnessClosure::uses(OperationId id) const {
  const auto [known, is_new] = uses_.try_emplace(id);
  ValueDependencies& uses = known->second;
  if (!is_new) return uses;
  uses = model_.uses(op(id), semantics_);
  if (uses.releases_lock) uses.needs.front().first = uses.changes.front().first = held_.at(id);
  if (!takes_part(id)) {
    uses.needs.clear();
  } else if (uses.match == ValueDependencies::Match::part_of_text) {
    uses.needs = parts_of(uses.needs.front().second);
  }
  return uses;
}

// Returns the names of all written values that are substrings of `text`.
std::vector<ValueDependencies::Name> WitnessClosure::parts_of(Value text) const {
  const auto text_of = [&](Value value) {
    return value.is_nil() ? std::string() : history_.values().plain(value);
  };
  if (written_texts_.empty()) {
    std::set<std::pair<std::string, Value>> texts;
    for (const Change& change : changes_) {
      texts.emplace(text_of(change.name.second), change.name.second);
    }
    written_texts_.assign(texts.begin(), texts.end());
  }
  const std::string full = text_of(text);
  std::set<ValueDependencies::Name> names;
  for (std::size_t begin = 0; begin <= full.size(); ++begin) {
    std::span fitting = written_texts_;  // candidates that match the `size` characters at `begin`
    for (std::size_t size = 0; !fitting.empty(); ++size) {
      for (; !fitting.empty() && fitting[0].first.size() == size; fitting = fitting.subspan(1)) {
        names.emplace(Value::nil(), fitting[0].second);
      }
      if (fitting.empty() || begin + size == full.size()) break;
      const auto next = static_cast<unsigned char>(full[begin + size]);
      const auto next_of = [&](const auto& written) {
        return static_cast<unsigned char>(written.first[size]);
      };
      if (next < next_of(fitting.front()) || next > next_of(fitting.back())) break;
      if (next_of(fitting.front()) == next_of(fitting.back())) continue;
      fitting = {std::ranges::lower_bound(fitting, next, {}, next_of),
                 std::ranges::upper_bound(fitting, next, {}, next_of)};
    }
  }
  return {names.begin(), names.end()};
}

EventNumber WitnessClosure::end_of(OperationId id) const {
  return model_.part(op(id), semantics_) == Participation::required ? op(id).complete_event
                                                                    : kNever;
}

// Returns true if the operation depends on all other updates of the element that it updates, as an
// enqueue depends on its dequeue.
bool WitnessClosure::is_grouped(OperationId id) const {
  if (model_.updates_overwrite || model_.read_only(op(id), semantics_)) return false;
  const ValueDependencies& own = uses(id);
  return !own.changes.empty() && has(own.needs, own.changes.front());
}

// Returns the updates that match `need`. For an observer with Match::another_value, returns all
// updates of the register.
std::span<const WitnessClosure::Change> WitnessClosure::changes_of(
    OperationId observer, const ValueDependencies::Name& need) const {
  const bool is_any = uses(observer).match == ValueDependencies::Match::another_value;
  const std::vector<Change>& all = is_any ? by_register_ : changes_;
  const ValueDependencies::Name name(need.first, is_any ? Value::nil() : need.second);
  return {std::ranges::lower_bound(all, Change{op(observer).key, name, 0}),
          std::ranges::lower_bound(all, Change{op(observer).key, name, kNoOperationId})};
}

WitnessClosure::Ids WitnessClosure::sources(OperationId observer,
                                            const ValueDependencies::Name& need) const {
  const EventNumber end = keeps_time_ && model_.updates_overwrite ? end_of(observer) : kNever;
  const bool is_another = uses(observer).match == ValueDependencies::Match::another_value;
  Ids all;
  for (const Change& change : changes_of(observer, need)) {
    if (op(change.id).invoke_event >= end) break;
    if (change.id == observer || !takes_part(change.id)) continue;
    if (!is_another || !has(uses(change.id).changes, need)) all.push_back(change.id);
  }
  return all;
}

OperationId WitnessClosure::overwriter(OperationId observer, Value register_name) const {
  const Change before{op(observer).key, {register_name, {}}, observer};
  auto at = std::ranges::lower_bound(by_register_, before);
  while (keeps_time_ && at != by_register_.begin()) {
    --at;
    if (at->object != before.object || at->name != before.name) break;
    if (end_of(at->id) < op(observer).invoke_event) return at->id;
  }
  return kNoOperationId;
}

bool WitnessClosure::is_overwritten(OperationId writer, OperationId by) const {
  return by != kNoOperationId && end_of(writer) < op(by).invoke_event;
}

WitnessClosure::Ids WitnessClosure::needed_for(OperationId observer,
                                               const ValueDependencies::Name& need,
                                               bool overwritten) const {
  const OperationId by = overwritten ? kNoOperationId : overwriter(observer, need.first);
  Ids needed = sources(observer, need);
  const OperationId latest = needed.empty() ? kNoOperationId : needed.back();
  std::erase_if(needed, [&](OperationId source) { return is_overwritten(source, by); });
  const ValueDependencies::Match match = uses(observer).match;
  // The value has no source, so include the closest candidate write for the explanation.
  if (needed.empty() && keeps_time_ && match != ValueDependencies::Match::another_value) {
    const std::span<const Change> failed_or_late = changes_of(observer, need);
    const Value initial = need.first.is_nil() ? semantics_.initial_of(op(observer).key)
                                              : semantics_.initial_of(need.first);
    if (match == ValueDependencies::Match::part_of_text) {
      for (const Change& change : failed_or_late) needed.push_back(change.id);
    } else if (latest != kNoOperationId) {
      needed.push_back(latest);
    } else if (model_.updates_overwrite && !failed_or_late.empty() && need.second != initial) {
      needed.push_back(failed_or_late.front().id);
    }
  }
  if (by != kNoOperationId) needed.push_back(by);
  return needed;
}

WitnessClosure::Ids WitnessClosure::closed(std::span<const OperationId> members,
                                           bool overwritten) const {
  Ids all;
  std::vector<bool> is_member(history_.operations().size());
  const auto add = [&](std::span<const OperationId> ids) {
    for (const OperationId id : ids) {
      if (!is_member[id]) all.push_back(id);
      is_member[id] = true;
    }
  };
  add(members);
  // Unless values are overwritten, a name has the same sources for every observer, so a long list
  // of sources is scanned only once.
  std::set<std::pair<KeyId, ValueDependencies::Name>> added;
  for (std::size_t next = 0; next < all.size(); ++next) {
    const OperationId id = all[next];
    for (const ValueDependencies::Name& need : uses(id).needs) {
      const bool is_known = !model_.updates_overwrite && changes_of(id, need).size() > 2 &&
                            !added.emplace(op(id).key, need).second;
      if (!is_known) add(needed_for(id, need, overwritten));
    }
  }
  std::ranges::sort(all);
  return all;
}

bool WitnessClosure::is_proof(std::span<const OperationId> members) const {
  const WitnessClosure alone(history_, model_, semantics_, members,
                             keeps_time_ ? ObjectOrder::real_time : ObjectOrder::process);
  EventNumber last_end = keeps_time_ ? 0 : kNever;  // operations invoked later explain nothing
  for (const OperationId id : members) {
    if (end_of(id) != kNever) last_end = std::max(last_end, end_of(id));
  }
  for (const OperationId id : members) {
    for (const ValueDependencies::Name& need : uses(id).needs) {
      const OperationId by = alone.overwriter(id, need.first);
      for (const OperationId source : sources(id, need)) {
        const bool is_late = !model_.updates_overwrite && op(source).invoke_event >= last_end;
        if (is_late || is_overwritten(source, by)) continue;
        if (!std::ranges::binary_search(members, source)) return false;
      }
    }
  }
  return true;
}

WitnessClosure::Ids WitnessClosure::units_of(std::span<const OperationId> members) const {
  Ids units;
  std::set<std::pair<KeyId, ValueDependencies::Name>> groups;
  for (const OperationId id : members) {
    if (!takes_part(id)) continue;
    if (!is_grouped(id) || groups.emplace(op(id).key, uses(id).changes.front()).second) {
      units.push_back(id);
    }
  }
  return units;
}

WitnessClosure::Ids WitnessClosure::without(std::span<const OperationId> members,
                                            OperationId id) const {
  const auto group =
      is_grouped(id) ? changes_of(id, uses(id).changes.front()) : std::span<const Change>();
  Ids rest;
  std::ranges::copy_if(members, std::back_inserter(rest), [&](OperationId other) {
    return other != id && !std::ranges::binary_search(group, other, {}, &Change::id);
  });
  return rest;
}

bool WitnessClosure::is_needed(std::span<const OperationId> members, OperationId id) const {
  const std::vector<ValueDependencies::Name>& changes = uses(id).changes;
  // Search backwards, since observers usually follow the updates that they observe.
  return !changes.empty() && std::any_of(members.rbegin(), members.rend(), [&](OperationId other) {
    if (other == id || op(other).key != op(id).key) return false;
    const ValueDependencies& theirs = uses(other);
    return std::ranges::any_of(changes, [&](const ValueDependencies::Name& name) {
      if (theirs.match != ValueDependencies::Match::another_value) return has(theirs.needs, name);
      const bool is_late = keeps_time_ && op(id).invoke_event >= end_of(other);
      const ValueDependencies::Name& avoided = theirs.needs.front();
      return !is_late && takes_part(id) && avoided.first == name.first && avoided != name;
    });
  });
}

}  // namespace ordeal::checkers
