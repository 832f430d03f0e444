#include "protocols/algorithms/lww_quorum/store.hpp"

#include <algorithm>
#include <utility>

#include "protocols/algorithms/lww_quorum/events.hpp"

namespace ordeal::protocols::lww_quorum {

Store::Store(sim::Node& node, const Precedence& precedence,
             const std::function<void(const Version&)>& observe_version)
    : node_(node), precedence_(precedence), file_(node, "store") {
  file_.recover([&](Record record) {
    for (const Version& version : record.siblings) observe_version(version);
    if (record.siblings.empty()) {
      keys_.erase(record.key);
    } else {
      keys_[record.key] = std::move(record.siblings);
    }
  });
}

// Appends a change to the file. Every mutation goes through this function.
void Store::write(const std::string& key, const Siblings& siblings) {
  ++changes_;
  file_.append({key, siblings});
}

const Siblings& Store::at(const std::string& key) const {
  static const Siblings nothing;
  const auto found = keys_.find(key);
  return found == keys_.end() ? nothing : found->second;
}

void Store::merge(const std::string& key, const Siblings& incoming) {
  if (incoming.empty()) return;
  Siblings& mine = keys_[key];
  const auto is_in = [&](const Siblings& siblings, const Version& version) {
    return std::ranges::any_of(
        siblings, [&](const Version& other) { return precedence_.are_same(version, other); });
  };
  if (std::ranges::all_of(incoming, [&](const Version& each) { return is_in(mine, each); })) return;
  const Siblings before = mine;
  const bool changed =
      precedence_.merge(mine, incoming, [&](const Version& by, const Version& loser) {
        node_.emit(VersionReplaced{key, by.id, loser.id});
      });
  if (!changed) return;
  for (const Version& version : mine) {
    if (!is_in(before, version)) node_.emit(VersionAdded{key, version});
  }
  write(key, mine);
}

void Store::overwrite(const std::string& key, const Siblings& siblings) {
  Siblings& mine = keys_[key];
  if (!siblings.empty()) {
    for (const Version& version : mine) {
      const bool stays = siblings.front().id == version.id;
      if (!stays) node_.emit(VersionReplaced{key, siblings.front().id, version.id});
    }
  }
  mine = siblings;
  write(key, mine);
}

void Store::purge(const std::string& key) {
  if (keys_.erase(key) == 0) return;
  node_.emit(TombstonesPurged{key});
  write(key, {});
}

}  // namespace ordeal::protocols::lww_quorum
