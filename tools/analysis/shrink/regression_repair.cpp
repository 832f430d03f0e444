#include "tools/core/scenario/regression_repair.hpp"

#include <algorithm>
#include <utility>

#include "tools/analysis/shrink/renaming.hpp"
#include "tools/analysis/shrink/scenario_tree.hpp"
#include "tools/core/scenario/print.hpp"
#include "tools/core/support/atomic_file.hpp"

namespace ordeal::tools {
namespace {

Value* member_of(Value* map, std::string_view key) {
  return map != nullptr ? const_cast<Value*>(map->find(key)) : nullptr;
}

void move_to_location(const YamlLocation& location, Value& value) {
  value.location = location;
  for (Key& key : value.keys) key.location = location;
  for (Value& item : value.items) move_to_location(location, item);
}

// Gives each of `groups` its definition in `own`, because an edit of it could hide the bug.
// Only the keys that refer to a `lost` group are no longer valid.
void keep_own_definitions(const Value& own, const std::vector<std::string>& lost, Value& groups) {
  for (Value& group : groups.items) {
    const Value* name = group.find("name");
    const auto kept = std::ranges::find_if(own.items, [&](const Value& other) {
      return name != nullptr && other.find("name") != nullptr &&
             other.find("name")->text == name->text;
    });
    if (kept == own.items.end()) continue;
    Value merged = *kept;
    for (const auto& [path, value] : leaves_of(*kept)) {
      const auto is_named = [text = flow_text(value)](const std::string& other) {
        return text.contains('{' + other) || text.contains(yaml_quoted(other));
      };
      if (std::ranges::none_of(lost, is_named)) continue;
      Value* current = &group;
      for (const std::string& key : path) current = member_of(current, key);
      set_key(merged, path, current);
    }
    group = std::move(merged);
  }
}

// Replaces or removes the sections of `scenario` that define its services.
void copy_services(const Value& source, const std::vector<std::string>& lost, Value& scenario) {
  for (const char* section : {"compose", "project", "nodes"}) {
    const auto key = std::ranges::find(scenario.keys, section, &Key::text);
    if (key == scenario.keys.end()) continue;
    const auto item = scenario.items.begin() + (key - scenario.keys.begin());
    if (const Value* current = source.find(section)) {
      const Value own = std::exchange(*item, *current);
      move_to_location(key->location, *item);
      if (source.find("compose") != nullptr) keep_own_definitions(own, lost, *item);
    } else {
      scenario.items.erase(item);
      scenario.keys.erase(key);
    }
  }
}

std::optional<Value> with_edited_services(Value tree, const Value& source) {
  const Value* compose = source.find("compose");
  const std::vector<std::string> lost = lost_groups(tree, source);
  if (compose != nullptr && compose->text == tree.find("compose")->text && lost.empty())
    return std::nullopt;

  const Renaming groups = find_renamed_groups(tree, source);
  Value* guards = member_of(&tree, "guards");
  Value* subject = member_of(member_of(guards, "breaks"), "subject");
  if (subject != nullptr && groups.contains(subject->text))
    subject->text = groups.at(subject->text);
  for (Value* scenario : {member_of(guards, "original"), &tree}) {
    if (scenario == nullptr || !scenario->is_map()) continue;
    rename_groups(groups, *scenario);
    copy_services(source, lost, *scenario);
  }
  return tree;
}

// Takes the fewest edited keys of `nodes` with which the protocol accepts the regression.
std::optional<Value> with_edited_protocol(Value tree, const Scenario& source) {
  const Value* hashes = tree.find("guards")->find("source_keys");
  if (hashes == nullptr || source.traits().runs_processes) return std::nullopt;
  KeyTexts recorded;
  for (std::size_t i = 0; i < hashes->keys.size(); ++i)
    recorded[hashes->keys[i].text] = hashes->items[i].text;
  std::vector<std::string> keys = differing_keys(recorded, hash_keys(source));
  // The removal of a variant would turn a typing error into a pass.
  std::erase_if(keys, [&](const std::string& key) {
    return !key.starts_with("nodes.") || (key.ends_with(".variant") && source.variant.empty());
  });
  Value edits = tree_of(source);
  move_to_location(hashes->location, edits);
  const auto with = [&](const std::vector<std::string>& taken) {
    Value edited = tree;
    copy_tree_keys(edits, taken, edited);
    Value* original = member_of(member_of(&edited, "guards"), "original");
    if (member_of(original, "nodes") != nullptr) copy_tree_keys(edits, taken, *original);
    return edited;
  };
  const auto is_valid = [&](const std::vector<std::string>& taken) {
    return reload_scenario_text(flow_text(with(taken)), source.backend->spec()).has_value();
  };
  // With all keys, a smaller cluster may lack the targets of the saved faults.
  if (!is_valid(keys))
    std::erase_if(keys, [](const std::string& key) { return key.ends_with(".ids"); });
  if (!is_valid(keys)) return std::nullopt;
  // The trials know only this protocol, so they would accept its old name.
  std::vector<std::string> removable = keys;
  std::erase(removable, "nodes.run");
  keys = fewest_keys(keys, removable, is_valid);
  return keys.empty() ? std::nullopt : std::optional(with(keys));
}

}  // namespace

std::optional<Value> repair_regression(const Document& regression,
                                       const protocols::ProtocolCatalog& specs,
                                       LoadOptions options) {
  Value tree = regression.root();
  const Value* name = tree.find("guards")->find("source");
  if (name == nullptr) return std::nullopt;
  const auto folder = std::filesystem::path(regression.source().name()).parent_path() / ".";
  const std::string file = (folder / name->text).lexically_normal();
  std::error_code ignored;
  if (!std::filesystem::is_regular_file(file, ignored)) return std::nullopt;
  const std::string text = read_file_or_empty(file);
  // A regression that names itself would be loaded without end.
  if (Document(SourceText(file, text), {}).root().find("guards") != nullptr) return std::nullopt;
  std::optional<Scenario> loaded = load_scenario_text(file, text, specs, {}, options).scenario;
  if (!loaded) return std::nullopt;
  if (tree.find("compose") == nullptr) return with_edited_protocol(std::move(tree), *loaded);
  relocate(*loaded, folder);
  return with_edited_services(std::move(tree), tree_of(*loaded));
}

}  // namespace ordeal::tools
