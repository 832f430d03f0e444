#pragma once
// Recognizes the files, node groups and test commands that an edit of a scenario has renamed, and
// updates the references to them. The functions take the YAML trees of resolved scenarios.

#include <filesystem>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "tools/core/scenario/document.hpp"
#include "tools/core/scenario/scenario.hpp"

namespace ordeal::tools {

/// The new name for each old one.
using Renaming = std::map<std::string, std::string>;

/// Returns `value` as YAML in flow style.
std::string flow_text(const Value& value);

/// Returns the names of the groups of `before` that are not in `after`.
std::vector<std::string> lost_groups(const Value& before, const Value& after);
/// Pairs each group that has vanished with the most similar one that has appeared.
Renaming find_renamed_groups(const Value& before, const Value& after);
/// Does the same for the properties of test commands.
Renaming find_renamed_tests(const Value& before, const Value& after);
/// Does the same for the patterns of a `commands` workload, if they have as many placeholders.
Renaming find_renamed_commands(const Workload& before, const Workload& after);

/// Renames the groups, and the references in faults, steps, overrides, checks and the environment.
/// Commands and variables stay, because the name of a group may also be that of a file.
void rename_groups(const Renaming& groups, Value& scenario);
/// Makes the guard and the known failures of `regression` follow the new names.
void rename_patterns(const Renaming& groups, const Renaming& tests, Scenario& regression);
/// Makes the steps of `regression` and its guarded twin command follow find_renamed_commands(). The
/// rate becomes unknown if the saved run may need a command that has no successor.
void rename_commands(const Workload& before, const Workload& after, Scenario& regression);

/// Returns the scenario files within two levels of `folder` that share `nodes.exec`, `nodes.run`,
/// `compose`, or the name or program of a group with `scenario`, sorted. Skips hidden folders,
/// saved runs, regressions, and scenarios with `expect`. It does not load them, which could pull
/// their images.
std::vector<std::filesystem::path> scenarios_with_like_nodes(const Value& scenario,
                                                             const std::filesystem::path& folder);

/// Returns the command `before` with the files of `after`, up to the first word that differs in
/// another way. Returns nullopt if those files are the same. They are relative to the working
/// directory or to `folder`.
std::optional<Value> with_moved_program(Value before, const Value& after,
                                        const std::filesystem::path& folder);

}  // namespace ordeal::tools
