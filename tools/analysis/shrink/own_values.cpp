#include "tools/analysis/shrink/own_values.hpp"

#include <algorithm>

#include "tools/analysis/shrink/scenario_tree.hpp"
#include "tools/core/scenario/former_names.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {

Strings keys_with_own_values(const Scenario& regression, const Scenario& source) {
  if (regression.guards->source_keys.empty()) return {};
  Scenario original = original_or_saved(regression);
  original.location = source.location;  // The hashes cover paths relative to it.
  Strings keys = differing_keys(hash_keys(original), regression.guards->source_keys);
  std::erase_if(keys, std::not_fn(is_system_key));
  return keys;
}

Strings move_own_values(const Scenario& regression, Scenario& source) {
  const KeyTexts& before = regression.guards->source_keys;
  const KeyTexts after = hash_keys(source);
  const Strings own = keys_with_own_values(regression, source);
  const Strings withdrawn = withdrawn_counts(
      regression, source, find_renamed_groups(tree_of(regression), tree_of(source)));
  Strings unclear;
  for (const auto& [path, value] : tracked_keys(tree_of(original_or_saved(regression)))) {
    const std::string lost = joined(path, ".");
    if (!contains(own, lost) || !before.contains(lost) || after.contains(lost)) continue;
    Value tree = tree_of(source);
    const KeyTexts now = hash_keys(source);  // An earlier key may have moved.
    bool has_new_key = false;
    std::vector<KeyPath> alike;
    for (const auto& [other, ignored] : tracked_keys(tree)) {
      const std::string key = joined(other, ".");
      if (before.contains(key) || !now.contains(key) || !is_system_key(key)) continue;
      has_new_key = true;
      const bool is_related =
          path.back() == other.back() ||
          std::equal(path.begin(), path.end() - 1, other.begin(), other.end() - 1);
      if (is_related && now.at(key) == before.at(lost)) alike.push_back(other);
    }
    std::optional<Scenario> moved;
    if (alike.size() == 1) {
      if (contains(withdrawn, joined(alike.front(), "."))) continue;
      set_key(tree, alike.front(), &value);
      moved = load_edited_tree(tree, source);
    }
    if (moved) {
      source = std::move(*moved);
    } else if (has_new_key) {
      unclear.push_back(lost);
    }
  }
  return unclear;
}

Strings withdrawn_counts(const Scenario& regression, const Scenario& source,
                         const Renaming& groups) {
  const Scenario& original = original_or_saved(regression);
  const auto sets_count = [](const std::string& path) {
    return path.ends_with(".count") || path.starts_with("fuzz");
  };
  if (!original.drawn || std::ranges::any_of(original.drawn->fixed, sets_count)) return {};
  const Strings own = keys_with_own_values(regression, source);
  Strings keys;
  for (const auto& [path, value] : tracked_keys(tree_of(original))) {
    if (path.size() != 3 || path[2] != "count" || !contains(own, joined(path, "."))) continue;
    const std::string& group = groups.contains(path[1]) ? groups.at(path[1]) : path[1];
    const auto offered = source.fuzz.counts.find(group);
    if (offered == source.fuzz.counts.end() ||
        !std::ranges::contains(offered->second, value.text,
                               [](std::size_t size) { return std::to_string(size); }))
      keys.push_back("nodes." + group + ".count");
  }
  return keys;
}

}  // namespace ordeal::tools
