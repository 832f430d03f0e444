#include "tools/analysis/shrink/regression_source.hpp"

#include <algorithm>
#include <span>

#include "sim/core/hash.hpp"
#include "sim/trace/trace.hpp"
#include "tools/analysis/shrink/new_regression.hpp"
#include "tools/core/run/test_command_name.hpp"
#include "tools/core/scenario/load.hpp"
#include "tools/core/scenario/parsers.hpp"
#include "tools/core/scenario/print.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

std::filesystem::path folder_of_file(const Scenario& scenario) {
  return std::filesystem::path(scenario.location.file).parent_path();
}

Value tree_of(const Scenario& scenario) {
  return Document(SourceText("-", resolved_text(scenario)), {}).root();
}

std::string flow_text(const Value& value) {
  if (!value.is_list() && !value.is_map())
    return value.is_quoted || value.text.find_first_of(",[]{}?") != std::string::npos
               ? yaml_quoted(value.text)
               : value.text;
  std::vector<std::string> items;
  for (std::size_t i = 0; i < value.items.size(); ++i)
    items.push_back((value.is_map() ? yaml_quoted(value.keys[i].text) + ": " : "") +
                    flow_text(value.items[i]));
  return value.is_map() ? '{' + joined(items, ",\n ") + '}' : '[' + joined(items, ", ") + ']';
}

using KeyPath = std::vector<std::string>;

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

std::vector<std::string> program_sections() {
  return {"nodes", "clients", "tests", "settings", "project", "source_root", "compose"};
}

// Returns the innermost keys of the sections that describe programs.
std::map<KeyPath, Value> program_keys(const Value& scenario) {
  std::map<KeyPath, Value> leaves;
  for (const Key* key : scenario.keys_among(program_sections()))
    add_leaves(*scenario.find(key->text), {key->text}, leaves);
  return leaves;
}

std::map<std::string, std::string> key_texts(const Value& scenario) {
  std::map<std::string, std::string> texts;
  for (const auto& [path, value] : program_keys(scenario))
    texts[joined(path, ".")] = flow_text(value);
  return texts;
}

// The hashes do not depend on the working directory.
std::map<std::string, std::string> hash_program_keys(Scenario source) {
  if (!source.traits().runs_processes) return {};
  relocate(source, folder_of_file(source) / ".");
  std::map<std::string, std::string> hashes = key_texts(tree_of(source));
  for (auto& [key, text] : hashes) text = sim::digest_text(sim::hash_bytes(text));
  return hashes;
}

// Sets the key at `path` below `parent`, or removes it if `value` is null.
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

using Names = std::vector<std::string>;
using Renaming = std::map<std::string, std::string>;

std::span<const Value> items_of(const Value* parent, std::string_view key) {
  const Value* list = parent != nullptr ? parent->find(key) : nullptr;
  return list != nullptr && list->is_list() ? list->items : std::span<const Value>();
}

Names group_names(const Value& scenario) {
  Names names;
  for (const Value& group : items_of(&scenario, "nodes")) {
    if (const Value* name = group.find("name")) names.push_back(name->text);
  }
  return names;
}

Names test_names(const Value& scenario) {
  Names names;
  for (const char* phase : {"first", "once", "parallel", "finally"}) {
    for (const Value& command : items_of(scenario.find("tests"), phase)) {
      Names line;
      for (const Value& argument : command.items) line.push_back(argument.text);
      names.push_back(test_command_name(line, names.size()));
    }
  }
  return names;
}

// Returns the elements of `names` that are not in `others`, in order.
Names without(Names names, const Names& others) {
  std::erase_if(names, [&](const std::string& name) { return contains(others, name); });
  return names;
}

// Pairs the names that have vanished with those that have appeared, in order.
Renaming find_renaming(const Names& before, const Names& after) {
  const Names removed = without(before, after), added = without(after, before);
  Renaming renaming;
  for (std::size_t i = 0; i < std::min(removed.size(), added.size()); ++i)
    renaming[removed[i]] = added[i];
  return renaming;
}

// Renames the groups in a reference such as "db", "db2" or "disk/db2/sync".
void rename_reference(const Renaming& groups, std::string& text) {
  constexpr const char* kSeparators = "/.:>@#";
  for (std::size_t begin = 0; begin < text.size();) {
    const auto end = [&] { return std::min(text.find_first_of(kSeparators, begin), text.size()); };
    const std::string word = text.substr(begin, end() - begin);
    auto group = groups.find(word);
    if (group == groups.end())
      group = groups.find(word.substr(0, word.find_last_not_of("0123456789") + 1));
    if (group != groups.end()) text.replace(begin, group->first.size(), group->second);
    begin = end() + 1;
  }
}

void rename_references(const Renaming& groups, Value& value) {
  rename_reference(groups, value.text);
  for (std::size_t i = 0; i < value.items.size(); ++i) {
    if (value.is_map() && contains(Names{"log", "file", "id"}, value.keys[i].text)) continue;
    if (value.is_map()) rename_reference(groups, value.keys[i].text);
    rename_references(groups, value.items[i]);
  }
}

// In the sections that describe programs, the name of a group may also be that of a file. Their
// references are edited keys instead.
void rename_groups(const Renaming& groups, Value& scenario) {
  for (std::size_t i = 0; i < scenario.items.size(); ++i) {
    const std::string& section = scenario.keys[i].text;
    if (section != "scenario" && !contains(program_sections(), section))
      rename_references(groups, scenario.items[i]);
  }
  for (const auto& [old_name, new_name] : groups) {
    Value name;
    name.text = new_name;
    set_key(scenario, KeyPath{"nodes", old_name, "name"}, &name);
  }
}

// Reloading loses the source locations, so the unaffected sections are copied.
std::optional<Scenario> copy_keys(Scenario scenario, const Scenario& source, const Names& keys,
                                  const Renaming& groups) {
  if (keys.empty()) return scenario;
  const std::optional<RegressionGuard> guards = std::exchange(scenario.guards, {});
  Value tree = tree_of(scenario);
  rename_groups(groups, tree);
  const std::map<KeyPath, Value> edited = program_keys(tree_of(source));
  for (const auto& [path, value] : program_keys(tree)) {
    if (contains(keys, joined(path, ".")) && !edited.contains(path)) set_key(tree, path, nullptr);
  }
  for (const auto& [path, value] : edited) {
    if (contains(keys, joined(path, "."))) set_key(tree, path, &value);
  }
  std::optional<Scenario> result = reload_scenario_text(flow_text(tree), scenario.backend->spec());
  if (!result) return std::nullopt;
  result->guards = guards;
  result->location = scenario.location;
  result->known_failures = scenario.known_failures;
  if (groups.empty()) {
    result->checks = scenario.checks;
    result->faults = scenario.faults;
  }
  return result;
}

// Makes the guard and the known failures follow renamed groups and test commands.
void rename_patterns(const Renaming& groups, const Renaming& tests, Scenario& regression) {
  const auto escaped = [](const std::string& test) {
    return FailurePattern::of({.check = test}).check;
  };
  const auto rename = [&](FailurePattern& pattern) {
    if (groups.contains(pattern.subject)) pattern.subject = groups.at(pattern.subject);
    for (const auto& [old_name, new_name] : tests) {
      if (pattern.check == escaped(old_name)) pattern.check = escaped(new_name);
    }
  };
  rename(regression.guards->breaks);
  for (KnownFailure& known : regression.known_failures) {
    rename(known.pattern);
    std::ranges::for_each(known.except, rename);
  }
  for (FailureCondition& condition : regression.guards->reached) {
    rename_reference(groups, condition.node);
    if (tests.contains(condition.name)) condition.name = tests.at(condition.name);
  }
}

void adopt_known_failures(Scenario& regression, const Scenario& source) {
  std::vector<KnownFailure>& entries = regression.known_failures;
  const FailurePattern& guarded = regression.guards->breaks;
  if (guarded.code.empty()) return;  // A pattern by hand does not identify the bug's entry.
  std::vector<KnownFailure> added = source.known_failures;
  std::set<std::string> kinds;
  for (const KnownFailure& known : added) {
    if (has_fault_like(regression, known.needs)) kinds.insert(known.needs);
  }
  exclude_from_known({guarded.code, guarded.check, guarded.subject, guarded.cause}, kinds, added);
  for (const KnownFailure& known : added) {
    const auto is_same = [&](const KnownFailure& own) {
      return own.pattern == known.pattern && own.needs == known.needs;
    };
    if (std::ranges::none_of(entries, is_same)) entries.push_back(known);
  }
}

}  // namespace

void record_source(Scenario& regression, const std::filesystem::path& file,
                   const std::filesystem::path& folder) {
  const std::optional<Scenario> loaded = reload_scenario(file, regression.backend->spec());
  if (!loaded || (loaded->guards && loaded->guards->source.empty())) return;
  const std::filesystem::path source = loaded->guards
                                           ? folder_of_file(*loaded) / loaded->guards->source
                                           : std::filesystem::path(loaded->location.file);
  const auto relative_to = [&](const std::filesystem::path& base) {
    std::error_code ignored;
    return std::filesystem::relative(std::filesystem::absolute(source),
                                     std::filesystem::absolute(base / "."), ignored)
        .string();
  };
  if (relative_to(".").starts_with("../") && relative_to(folder).starts_with("../../")) return;
  regression.guards->source = relative_to(folder);
  regression.guards->source_keys =
      loaded->guards ? loaded->guards->source_keys : hash_program_keys(*loaded);
}

std::optional<SourceEdits> SourceEdits::load(const Scenario& regression) {
  if (regression.guards->source.empty()) return std::nullopt;
  std::error_code ignored;
  std::optional<Scenario> source = reload_scenario(
      std::filesystem::proximate(folder_of_file(regression) / regression.guards->source, ignored),
      regression.backend->spec());
  if (!source) return std::nullopt;
  return SourceEdits(regression, std::move(*source));
}

SourceEdits::SourceEdits(const Scenario& regression, Scenario source)
    : regression_(regression), source_(std::move(source)) {
  if (!regression.traits().runs_processes) return;
  renamed_groups_ = find_renaming(group_names(tree_of(regression)), group_names(tree_of(source_)));
  std::map<std::string, std::string> recorded, edited;
  for (const auto& [key, hash] : regression.guards->source_keys) {
    std::string renamed = key;
    for (const auto& [old_name, new_name] : renamed_groups_) {
      const std::string prefix = "nodes." + old_name + '.';
      if (key.starts_with(prefix)) renamed.replace(0, prefix.size(), "nodes." + new_name + '.');
    }
    recorded[renamed] = hash;
  }
  std::ranges::set_symmetric_difference(recorded, hash_program_keys(source_),
                                        std::inserter(edited, edited.end()));
  Value copy = tree_of(regression);
  rename_groups(renamed_groups_, copy);
  auto own = key_texts(copy), current = key_texts(tree_of(source_));
  for (const auto& [old_name, new_name] : renamed_groups_) own.erase("nodes." + new_name + ".name");
  for (const auto& [key, hash] : edited) {
    // The user may have repeated the edit in the regression.
    if (own[key] != current[key]) keys_.push_back(key);
  }
}

std::optional<Scenario> SourceEdits::apply(const std::vector<std::string>& keys) const {
  Renaming groups = renamed_groups_;
  std::erase_if(groups, [&](const auto& names) {
    return !contains(keys, "nodes." + names.second + ".name");
  });
  std::optional<Scenario> result = copy_keys(regression_, source_, keys, groups);
  if (!result) return std::nullopt;
  if (std::shared_ptr<const Scenario>& original = result->guards->original) {
    const std::optional<Scenario> edited = copy_keys(*original, source_, keys, groups);
    if (!edited) return std::nullopt;
    original = std::make_shared<Scenario>(*edited);
  }
  rename_patterns(groups,
                  find_renaming(test_names(tree_of(regression_)), test_names(tree_of(*result))),
                  *result);
  adopt_known_failures(*result, source_);
  return result;
}

}  // namespace ordeal::tools
