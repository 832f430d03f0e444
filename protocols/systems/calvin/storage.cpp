#include "protocols/systems/calvin/storage.hpp"

#include <algorithm>
#include <utility>

namespace ordeal::protocols::calvin {

Storage::Storage(sim::Node& node, const Rules& rules)
    : node_(node), rules_(rules), file_(node, "checkpoints") {
  file_.recover([this](Checkpoint checkpoint) {
    checkpointed_ = checkpoint.through;
    for (auto& [index, change] : checkpoint.changes) apply(index, std::move(change));
  });
}

void Storage::apply(Index index, Change change) {
  Change& stored = changes_[index];
  stored.result = std::move(change.result);
  for (auto& [key, value] : change.writes) {
    versions_[key].push_back(index);
    stored.writes[key] = std::move(value);
  }
}

Value Storage::value_at(const std::string& key, Index position) const {
  const auto found = versions_.find(key);
  if (found == versions_.end()) return {};
  const auto last = std::find_if(found->second.rbegin(), found->second.rend(),
                                 [&](Index version) { return version <= position; });
  return last == found->second.rend() ? Value{} : changes_.at(*last).writes.at(key);
}

const Executed* Storage::result_of(Index index) const {
  const auto found = changes_.find(index);
  return found == changes_.end() ? nullptr : &found->second.result;
}

Values Storage::current() const {
  Values values;
  for (const auto& [key, versions] : versions_) {
    Value value = value_at(key, versions.back());
    if (!value.empty()) values[key] = std::move(value);
  }
  return values;
}

// Transactions finish out of order, so some beyond `through` may have been applied. The checkpoint
// must leave them out, because the replay after a crash executes them again.
void Storage::checkpoint(Index through) {
  const auto end = rules_.checkpoint_is_prefix ? changes_.upper_bound(through) : changes_.end();
  file_.append({through, {changes_.upper_bound(checkpointed_), end}});
  checkpointed_ = through;
  node_.spawn("checkpoint", [this] {
    file_.sync();
    node_.reached("checkpoint_synced");
  });
}

}  // namespace ordeal::protocols::calvin
