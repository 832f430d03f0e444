#include "tools/analysis/shrink/regression_source.hpp"

#include <algorithm>
#include <span>

#include "sim/core/hash.hpp"
#include "sim/trace/trace.hpp"
#include "tools/analysis/shrink/new_regression.hpp"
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

// Returns the innermost keys of the sections that describe programs.
std::map<KeyPath, Value> program_keys(const Value& scenario) {
  std::map<KeyPath, Value> leaves;
  for (const Key* key : scenario.keys_among(
           {"nodes", "clients", "tests", "settings", "project", "source_root", "compose"}))
    add_leaves(*scenario.find(key->text), {key->text}, leaves);
  return leaves;
}

// The hashes do not depend on the working directory.
std::map<std::string, std::string> hash_program_keys(Scenario source) {
  std::map<std::string, std::string> hashes;
  if (!source.traits().runs_processes) return hashes;
  relocate(source, folder_of_file(source) / ".");
  for (const auto& [path, value] : program_keys(tree_of(source)))
    hashes[joined(path, ".")] = sim::digest_text(sim::hash_bytes(flow_text(value)));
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

// Reloading loses the source locations, so the unaffected sections are copied.
std::optional<Scenario> copy_keys(Scenario scenario, const Scenario& source,
                                  const std::vector<std::string>& keys) {
  const std::optional<RegressionGuard> guards = std::exchange(scenario.guards, {});
  Value tree = tree_of(scenario);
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
  result->checks = scenario.checks;
  result->faults = scenario.faults;
  result->known_failures = scenario.known_failures;
  return result;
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

std::optional<Scenario> load_source(const Scenario& regression) {
  if (regression.guards->source.empty()) return std::nullopt;
  std::error_code ignored;
  return reload_scenario(
      std::filesystem::proximate(folder_of_file(regression) / regression.guards->source, ignored),
      regression.backend->spec());
}

bool adopt_known_failures(Scenario& regression, const Scenario& source) {
  std::vector<KnownFailure>& entries = regression.known_failures;
  const std::size_t count = entries.size();
  const FailurePattern& guarded = regression.guards->breaks;
  if (guarded.code.empty()) return false;  // A pattern by hand does not identify the bug's entry.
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
  return entries.size() > count;
}

std::vector<std::string> edited_keys(const Scenario& regression, const Scenario& source) {
  std::map<std::string, std::string> edited;
  std::ranges::set_symmetric_difference(regression.guards->source_keys, hash_program_keys(source),
                                        std::inserter(edited, edited.end()));
  std::vector<std::string> keys;
  for (const auto& [key, hash] : edited) keys.push_back(key);
  return keys;
}

std::optional<Scenario> with_keys_of_source(const Scenario& regression, const Scenario& source,
                                            const std::vector<std::string>& keys) {
  if (keys.empty()) return regression;
  std::optional<Scenario> result = copy_keys(regression, source, keys);
  if (!result) return std::nullopt;
  RegressionGuard& guards = *result->guards;
  if (guards.original) {
    const std::optional<Scenario> original = copy_keys(*guards.original, source, keys);
    if (!original) return std::nullopt;
    guards.original = std::make_shared<Scenario>(*original);
  }
  return result;
}

}  // namespace ordeal::tools
