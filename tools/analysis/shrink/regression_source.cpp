#include "tools/analysis/shrink/regression_source.hpp"

#include <algorithm>
#include <set>

#include "sim/core/hash.hpp"
#include "sim/trace/trace.hpp"
#include "tools/core/scenario/load.hpp"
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
  return value.is_map() ? '{' + joined(items, ", ") + '}' : '[' + joined(items, ", ") + ']';
}

Value* find_item(Value& map, const std::string& key) { return const_cast<Value*>(map.find(key)); }

// Returns the maps of a scenario that describe programs, by the prefix of their keys' paths.
std::map<std::string, Value*> program_sections(Value& scenario) {
  std::map<std::string, Value*> sections;
  for (const std::string name : {"nodes", "clients", "tests"}) {
    Value* section = find_item(scenario, name);
    if (section == nullptr) continue;
    if (section->is_map()) sections[name + '.'] = section;
    for (std::size_t i = 0; section->is_list() && i < section->items.size(); ++i) {
      const Value* group = section->items[i].find("name");
      sections[name + '.' + (group != nullptr ? group->text : std::to_string(i + 1)) + '.'] =
          &section->items[i];
    }
  }
  return sections;
}

// Leaves out the keys that shrinking and fuzzing change. The hashes do not depend on the working
// directory.
std::map<std::string, std::string> hash_program_keys(Scenario source) {
  const std::set<std::string> varied = {"name", "names", "count", "per_node", "timeout"};
  std::map<std::string, std::string> hashes;
  if (!source.traits().runs_processes) return hashes;
  relocate(source, folder_of_file(source) / ".");
  Value tree = tree_of(source);
  for (const auto& [prefix, section] : program_sections(tree)) {
    for (std::size_t i = 0; i < section->keys.size(); ++i) {
      if (const std::string& key = section->keys[i].text; !varied.contains(key))
        hashes[prefix + key] = sim::digest_text(sim::hash_bytes(flow_text(section->items[i])));
    }
  }
  return hashes;
}

// Gives the key at `path` in `scenario` the value that it has in `source`, or removes it.
void copy_key(const std::string& path, Value& source, Value& scenario) {
  const std::string prefix = path.substr(0, path.rfind('.') + 1), key = path.substr(prefix.size());
  Value* from = program_sections(source)[prefix];
  Value* to = program_sections(scenario)[prefix];
  if (from == nullptr || to == nullptr) return;
  if (const Value* old = to->find(key)) {
    const auto index = old - to->items.data();
    to->keys.erase(to->keys.begin() + index);
    to->items.erase(to->items.begin() + index);
  }
  if (const Value* value = from->find(key)) {
    to->keys.push_back({key, {}});
    to->items.push_back(*value);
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

std::optional<Scenario> load_source(const Scenario& regression) {
  if (regression.guards->source.empty()) return std::nullopt;
  return reload_scenario(
      (folder_of_file(regression) / regression.guards->source).lexically_normal(),
      regression.backend->spec());
}

bool adopt_known_failures(Scenario& regression, const Scenario& source) {
  std::vector<KnownFailure>& entries = regression.known_failures;
  const std::size_t count = entries.size();
  for (KnownFailure known : source.known_failures) {
    const auto is_same = [&](const KnownFailure& own) {
      return own.pattern == known.pattern && own.needs == known.needs;
    };
    known.except.push_back(regression.guards->breaks);
    if (std::ranges::none_of(entries, is_same)) entries.push_back(known);
  }
  return entries.size() > count;
}

std::vector<std::string> adopt_edited_keys(Scenario& regression, const Scenario& source) {
  std::map<std::string, std::string> edited;
  std::ranges::set_symmetric_difference(regression.guards->source_keys, hash_program_keys(source),
                                        std::inserter(edited, edited.end()));
  if (edited.empty()) return {};
  Value tree = tree_of(regression), source_tree = tree_of(source);
  std::vector<std::string> paths;
  for (const auto& [path, hash] : edited) {
    paths.push_back(path);
    copy_key(path, source_tree, tree);
    if (Value* original = find_item(*find_item(tree, "guards"), "original"))
      copy_key(path, source_tree, *original);
  }
  std::optional<Scenario> result =
      reload_scenario_text(flow_text(tree), regression.backend->spec());
  if (!result) return {};
  result->location = regression.location;
  result->known_failures = regression.known_failures;  // They keep their locations.
  regression = std::move(*result);
  return paths;
}

}  // namespace ordeal::tools
