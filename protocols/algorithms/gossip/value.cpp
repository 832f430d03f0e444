#include "protocols/algorithms/gossip/value.hpp"

#include <algorithm>
#include <set>

namespace ordeal::protocols::gossip {
namespace {

bool merge_counter_entry(CounterEntry& mine, const CounterEntry& theirs, const Rules& rules) {
  const CounterEntry before = mine;
  mine = rules.merge_counters_by_max
             ? CounterEntry{std::max(mine.up, theirs.up), std::max(mine.down, theirs.down)}
             : CounterEntry{mine.up + theirs.up, mine.down + theirs.down};
  return mine != before;
}

// Used only by the broken variant `remove_by_value`. Removes every element that has a removed
// value, including elements that were added again concurrently or later.
void remove_by_value(std::map<Dot, Element>& elements) {
  std::set<std::int64_t> removed;
  for (const auto& [dot, element] : elements) {
    if (element.is_removed) removed.insert(element.value);
  }
  for (auto& [dot, element] : elements) element.is_removed = removed.contains(element.value);
}

}  // namespace

std::int64_t Value::sum() const {
  std::uint64_t sum = 0;
  for (const auto& [node, entry] : counters) sum += entry.up - entry.down;
  return static_cast<std::int64_t>(sum);
}

std::vector<std::int64_t> Value::members() const {
  std::set<std::int64_t> members;
  for (const auto& [dot, element] : elements) {
    if (!element.is_removed) members.insert(element.value);
  }
  return {members.begin(), members.end()};
}

bool merge(Value& mine, const Value& theirs, const Rules& rules) {
  bool has_grown = false;
  for (const auto& [node, entry] : theirs.counters) {
    has_grown = merge_counter_entry(mine.counters[node], entry, rules) || has_grown;
  }
  for (const auto& [dot, element] : theirs.elements) {
    if (element.is_removed && !rules.keep_tombstones) {
      has_grown = mine.elements.erase(dot) > 0 || has_grown;
      continue;
    }
    const auto [existing, is_new] = mine.elements.try_emplace(dot, element);
    has_grown = has_grown || is_new || (element.is_removed && !existing->second.is_removed);
    existing->second.is_removed = existing->second.is_removed || element.is_removed;
  }
  mine.anchors.insert(theirs.anchors.begin(), theirs.anchors.end());
  if (mine.register_state < theirs.register_state) {
    mine.register_state = theirs.register_state;
    has_grown = true;
  }
  if (!rules.remove_observed_tags_only) remove_by_value(mine.elements);
  return has_grown;
}

bool merge(Store& mine, const Store& theirs, const Rules& rules) {
  bool has_grown = false;
  for (const auto& [key, value] : theirs) {
    has_grown = merge(mine[key], value, rules) || has_grown;
  }
  return has_grown;
}

}  // namespace ordeal::protocols::gossip
