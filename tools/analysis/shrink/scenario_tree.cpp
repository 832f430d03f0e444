#include "tools/analysis/shrink/scenario_tree.hpp"

#include <algorithm>
#include <utility>

#include "sim/core/hash.hpp"
#include "sim/trace/trace.hpp"
#include "tools/analysis/shrink/renaming.hpp"
#include "tools/core/crash/watchdog.hpp"
#include "tools/core/scenario/load.hpp"
#include "tools/core/scenario/parsers.hpp"
#include "tools/core/scenario/print.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

// Returns the key of an item of a map, or the name of a node group. Empty for other items.
std::string item_name(const Value& parent, std::size_t index) {
  if (parent.is_map()) return parent.keys[index].text;
  const Value* name = parent.items[index].find("name");
  return name != nullptr ? name->text : "";
}

void add_leaves(const Value& value, const KeyPath& path, std::map<KeyPath, Value>& leaves) {
  if (value.items.empty() || item_name(value, 0).empty()) return void(leaves[path] = value);
  for (std::size_t i = 0; i < value.items.size(); ++i) {
    KeyPath inner = path;
    inner.push_back(item_name(value, i));
    add_leaves(value.items[i], inner, leaves);
  }
}

// The sections that describe the conditions of a run. A saved run keeps its own.
std::vector<std::string> condition_sections() {
  return {"network", "disk", "clocks", "workload", "time"};
}

// The entry of `guards.source_keys` for the whole scenario, with its faults and its workload.
constexpr const char* kWholeScenario = "scenario";

}  // namespace

std::filesystem::path folder_of_file(const Scenario& scenario) {
  return std::filesystem::path(scenario.location.file).parent_path();
}

Value tree_of(const Scenario& scenario) {
  return Document(SourceText("-", resolved_text(scenario)), {}).root();
}

std::optional<Scenario> load_edited_tree(const Value& tree, const Scenario& scenario) {
  std::optional<Scenario> result = reload_scenario_text(flow_text(tree), scenario.backend->spec());
  if (!result) return std::nullopt;
  result->location = scenario.location;
  result->known_failures = scenario.known_failures;
  result->stated_settings = scenario.stated_settings;
  return result;
}

std::map<KeyPath, Value> tracked_keys(const Value& scenario) {
  std::map<KeyPath, Value> leaves;
  for (const Key* key : scenario.keys_among(
           {"nodes", "clients", "tests", "settings", "project", "source_root", "compose"}))
    add_leaves(*scenario.find(key->text), {key->text}, leaves);
  for (const Key* key : scenario.keys_among(condition_sections()))
    add_leaves(*scenario.find(key->text), {key->text}, leaves);
  return leaves;
}

KeyTexts key_texts(const Value& scenario) {
  KeyTexts texts;
  for (const auto& [path, value] : tracked_keys(scenario))
    texts[joined(path, ".")] = flow_text(value);
  return texts;
}

std::vector<std::string> differing_keys(const KeyTexts& a, const KeyTexts& b) {
  KeyTexts differing;
  std::ranges::set_symmetric_difference(a, b, std::inserter(differing, differing.end()));
  std::vector<std::string> keys;
  for (const auto& [key, text] : differing) keys.push_back(key);
  return keys;
}

std::vector<std::string> differing_keys(const Scenario& a, const Scenario& b) {
  return differing_keys(key_texts(tree_of(a)), key_texts(tree_of(b)));
}

std::string comparable_text(Scenario scenario) {
  scenario.name.clear();
  scenario.about.clear();
  scenario.seeds = {};
  scenario.expect = {};
  scenario.known_failures.clear();
  return resolved_text(scenario);
}

KeyTexts hash_keys(Scenario source) {
  relocate(source, folder_of_file(source) / ".");
  KeyTexts hashes = key_texts(tree_of(source));
  hashes[kWholeScenario] = comparable_text(source);
  for (auto& [key, text] : hashes) text = sim::digest_text(sim::hash_bytes(text));
  return hashes;
}

void set_key(Value& parent, std::span<const std::string> path, const Value* value) {
  std::size_t index = 0;
  while (index < parent.items.size() && item_name(parent, index) != path.front()) ++index;
  if (index == parent.items.size()) {
    if (value == nullptr) return;
    Value& added = parent.items.emplace_back();
    if (parent.is_list()) {
      Value name;
      name.text = path.front();
      set_key(added, KeyPath{"name"}, &name);
    } else {
      parent.kind = Value::Kind::map;
      parent.keys.push_back({path.front(), {}});
    }
  }
  Value& item = parent.items[index];
  if (path.size() > 1) {
    set_key(item, path.subspan(1), value);
  } else {
    item = value != nullptr ? *value : Value();
  }
  // A group without a name is gone, as is a map without keys.
  if (value != nullptr || (!item.items.empty() && !item_name(parent, index).empty())) return;
  parent.items.erase(parent.items.begin() + static_cast<std::ptrdiff_t>(index));
  if (parent.is_map()) parent.keys.erase(parent.keys.begin() + static_cast<std::ptrdiff_t>(index));
}

bool is_system_key(const std::string& key) {
  return key == kCommandsKey ||
         (key != kWholeScenario && !contains(condition_sections(), key.substr(0, key.find('.'))));
}

void copy_tree_keys(const Value& from, const std::vector<std::string>& keys, Value& to) {
  const std::map<KeyPath, Value> edited = tracked_keys(from);
  for (const auto& [path, value] : tracked_keys(to)) {
    if (contains(keys, joined(path, ".")) && !edited.contains(path)) set_key(to, path, nullptr);
  }
  for (const auto& [path, value] : edited) {
    if (contains(keys, joined(path, "."))) set_key(to, path, &value);
  }
}

std::vector<std::string> fewest_keys(
    std::vector<std::string> keys, const std::vector<std::string>& removable,
    const std::function<bool(const std::vector<std::string>&)>& suffice) {
  for (std::size_t count = 0; std::exchange(count, keys.size()) != keys.size();) {
    for (const std::string& key : removable) {
      std::vector<std::string> fewer = keys;
      if (std::erase(fewer, key) != 0 && Watchdog::interrupted() == 0 && suffice(fewer))
        keys = fewer;
    }
  }
  return keys;
}

std::map<KeyPath, Value> leaves_of(const Value& map) {
  std::map<KeyPath, Value> leaves;
  add_leaves(map, {}, leaves);
  return leaves;
}

std::vector<std::string> paths_of_sets(const std::vector<std::string>& sets) {
  std::vector<std::string> paths;
  for (const std::string& set : sets) {
    if (SetOption option; read_set_option(set, option)) paths.push_back(option.path);
  }
  return paths;
}

}  // namespace ordeal::tools
