#include "protocols/algorithms/lww_quorum/version.hpp"

#include <algorithm>
#include <tuple>

namespace ordeal::protocols::lww_quorum {

bool covers(const VersionVector& vector, const Dot& dot) {
  return std::ranges::any_of(vector, [&](const auto& entry) {
    return entry.first == dot.actor && entry.second >= dot.count;
  });
}

void include(VersionVector& vector, const Dot& dot) {
  if (dot.count == 0) return;  // last-writer-wins versions have no dot
  auto entry = std::ranges::lower_bound(vector, dot.actor, {}, &VersionVector::value_type::first);
  if (entry == vector.end() || entry->first != dot.actor)
    entry = vector.insert(entry, {dot.actor, 0});
  entry->second = std::max(entry->second, dot.count);
}

void include(VersionVector& vector, const VersionVector& other) {
  for (const auto& [actor, count] : other) include(vector, Dot{actor, count});
}

VersionVector context_of(const Siblings& siblings) {
  VersionVector context;
  for (const Version& version : siblings) {
    include(context, version.context);
    include(context, version.dot);
  }
  return context;
}

bool Precedence::are_same(const Version& a, const Version& b) const {
  return is_by_timestamp() ? a.timestamp == b.timestamp && a.id == b.id : a.dot == b.dot;
}

bool Precedence::replaces(const Version& newer, const Version& older) const {
  if (is_by_timestamp())
    return std::tie(newer.timestamp, newer.id) > std::tie(older.timestamp, older.id);
  if (dot_is_separate) return covers(newer.context, older.dot);
  return covers(context_of({newer}), older.dot);
}

bool Precedence::merge(Siblings& mine, const Siblings& incoming,
                       const ReplacedCallback& replaced) const {
  bool changed = false;
  for (const Version& version : incoming) {
    const auto is_same = [&](const Version& other) { return are_same(version, other); };
    if (std::any_of(mine.begin(), mine.end(), is_same)) continue;
    const auto better = std::find_if(
        mine.begin(), mine.end(), [&](const Version& other) { return replaces(other, version); });
    if (better != mine.end()) {
      if (replaced) replaced(*better, version);
      continue;
    }
    std::erase_if(mine, [&](const Version& other) {
      if (!replaces(version, other)) return false;
      if (replaced) replaced(version, other);
      return true;
    });
    const auto position =
        std::lower_bound(mine.begin(), mine.end(), version,
                         [](const Version& a, const Version& b) { return a.id < b.id; });
    mine.insert(position, version);
    changed = true;
  }
  return changed;
}

}  // namespace ordeal::protocols::lww_quorum
