#pragma once
// Compares and edits scenarios key by key, as YAML trees. A key is a path such as
// "nodes.db.env.PORT", in which a node group appears under its name.

#include <filesystem>
#include <functional>
#include <map>
#include <span>
#include <string>
#include <vector>

#include "tools/core/scenario/document.hpp"
#include "tools/core/scenario/scenario.hpp"

namespace ordeal::tools {

using KeyPath = std::vector<std::string>;
/// The value of each key, as YAML or as a hash.
using KeyTexts = std::map<std::string, std::string>;

/// The only key of the workload that describes the system: the requests that its programs accept.
inline constexpr const char* kCommandsKey = "workload.commands";
inline constexpr const char* kRunTimeKey = "time.run";
inline constexpr const char* kRecoveryTimeKey = "time.recover";

std::filesystem::path folder_of_file(const Scenario& scenario);
/// Returns the tree of the resolved scenario, that is, with all defaults.
Value tree_of(const Scenario& scenario);
/// Loads `tree`, an edited tree_of() `scenario`. The result keeps the location, the known failures
/// and the stated settings of `scenario`. Returns nullopt if it is invalid.
std::optional<Scenario> load_edited_tree(const Value& tree, const Scenario& scenario);
/// Returns a text that is equal for two scenarios if they run alike.
std::string comparable_text(Scenario scenario);

/// Returns the innermost keys of `map`.
std::map<KeyPath, Value> leaves_of(const Value& map);
/// Returns the innermost keys of the sections that describe the system and the conditions of a run.
std::map<KeyPath, Value> tracked_keys(const Value& scenario);
KeyTexts key_texts(const Value& scenario);
/// Returns the value of `guards.source_keys`, which does not depend on the working directory.
KeyTexts hash_keys(Scenario source);
/// Returns true if a key of hash_keys() describes the system, as `nodes` does and `time` does not.
bool is_system_key(const std::string& key);
/// Returns the keys that have different values or that one side lacks, sorted.
std::vector<std::string> differing_keys(const KeyTexts& a, const KeyTexts& b);
std::vector<std::string> differing_keys(const Scenario& a, const Scenario& b);

/// Sets the key at `path` below `parent`, or removes it if `value` is null.
void set_key(Value& parent, std::span<const std::string> path, const Value* value);
/// Gives `keys` their values in `from`, and removes those that it lacks.
void copy_tree_keys(const Value& from, const std::vector<std::string>& keys, Value& to);

/// Removes each of `removable` from `keys` if the remaining keys suffice. One key may be valid only
/// together with another, so this repeats until no key can be removed.
std::vector<std::string> fewest_keys(
    std::vector<std::string> keys, const std::vector<std::string>& removable,
    const std::function<bool(const std::vector<std::string>&)>& suffice);

/// Returns the paths of the keys that the `--set` options `sets` change.
std::vector<std::string> paths_of_sets(const std::vector<std::string>& sets);

}  // namespace ordeal::tools
