#include "protocols/gossip/value.hpp"

#include <algorithm>
#include <set>

namespace ordeal::protocols::gossip {
namespace {

bool merge_tally(Tally& mine, const Tally& theirs, const Rules& rules) {
  const Tally before = mine;
  mine = rules.greater_tally_wins
             ? Tally{std::max(mine.up, theirs.up), std::max(mine.down, theirs.down)}
             : Tally{mine.up + theirs.up, mine.down + theirs.down};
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
  for (const auto& [node, tally] : tallies) sum += tally.up - tally.down;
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
  for (const auto& [node, tally] : theirs.tallies) {
    has_grown = merge_tally(mine.tallies[node], tally, rules) || has_grown;
  }
  for (const auto& [dot, element] : theirs.elements) {
    if (element.is_removed && !rules.removed_is_remembered) {
      has_grown = mine.elements.erase(dot) > 0 || has_grown;
      continue;
    }
    const auto [place, is_new] = mine.elements.try_emplace(dot, element);
    has_grown = has_grown || is_new || (element.is_removed && !place->second.is_removed);
    place->second.is_removed = place->second.is_removed || element.is_removed;
  }
  mine.anchors.insert(theirs.anchors.begin(), theirs.anchors.end());
  if (mine.written < theirs.written) {
    mine.written = theirs.written;
    has_grown = true;
  }
  if (!rules.removal_names_changes) remove_by_value(mine.elements);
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
