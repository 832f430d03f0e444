#include "tools/core/scenario/compose_edits.hpp"

#include <algorithm>
#include <utility>

#include "tools/analysis/shrink/renaming.hpp"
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
// Definitions that refer to a `lost` group are no longer valid.
void keep_own_definitions(const Value& own, const std::vector<std::string>& lost, Value& groups) {
  for (Value& group : groups.items) {
    const Value* name = group.find("name");
    const auto kept = std::ranges::find_if(own.items, [&](const Value& other) {
      return name != nullptr && other.find("name") != nullptr &&
             other.find("name")->text == name->text;
    });
    if (kept == own.items.end()) continue;
    const auto is_named = [text = flow_text(*kept)](const std::string& other) {
      return text.find('{' + other) != std::string::npos ||
             text.find(yaml_quoted(other)) != std::string::npos;
    };
    if (std::ranges::none_of(lost, is_named)) group = *kept;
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

}  // namespace

std::optional<Value> follow_compose_edits(const Document& regression,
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
  relocate(*loaded, folder);
  const Value source = Document(SourceText(file, resolved_text(*loaded)), {}).root();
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

}  // namespace ordeal::tools
