#include "tools/core/scenario/key_set.hpp"

#include <algorithm>

#include "sim/core/failure.hpp"

namespace ordeal::tools {

KeySet KeySet::of_other_format(const std::vector<std::string>& names) {
  KeySet set;
  for (const std::string& name : names) set.add({name});
  return set;
}

KeySet KeySet::merged(const std::vector<KeySet>& sets) {
  KeySet all;
  for (const KeySet& set : sets) {
    for (const KeySpec& key : set.keys_) {
      if (all.find(key.name) != nullptr) continue;
      all.add(key);
      all.keys_.back().is_required = std::ranges::all_of(sets, [&](const KeySet& other) {
        const KeySpec* same = other.find(key.name);
        return same != nullptr && same->is_required;
      });
    }
  }
  return all;
}

KeySet KeySet::only(const std::vector<std::string>& names) const {
  KeySet subset;
  for (const std::string& name : names) {
    sim::require(find(name) != nullptr, "a key must be declared in ScenarioKeys");
    subset.add(*find(name));
  }
  return subset;
}

const KeySpec* KeySet::find(std::string_view name) const {
  const auto key = std::ranges::find(keys_, name, &KeySpec::name);
  return key != keys_.end() ? &*key : nullptr;
}

std::vector<std::string> KeySet::names() const {
  std::vector<std::string> all;
  for (const KeySpec& key : keys_) {
    if (key.alias_of.empty()) all.push_back(key.name);
  }
  return all;
}

void KeySet::add_all(const std::vector<KeySpec>& keys) {
  keys_.insert(keys_.end(), keys.begin(), keys.end());
}

void KeySet::add_alias(std::string_view alias, const std::string& name) {
  add({.name = std::string(alias), .type = find(name)->type, .alias_of = name});
}

}  // namespace ordeal::tools
