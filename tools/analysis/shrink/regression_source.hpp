#pragma once
// Relates a regression to the scenario file in which its failure was found. The regression has its
// own copy of that scenario, because a later edit, such as a larger buffer, could hide the bug. But
// a program with a renamed flag or a reworded log no longer starts under that copy. The regression
// then takes over as few of the edited keys as it needs.

#include <filesystem>
#include <optional>
#include <string>
#include <vector>

#include "tools/core/scenario/scenario.hpp"

namespace ordeal::tools {

/// Sets `guards.source` and `guards.source_keys` of a regression that will be written to `folder`.
/// If `file` is a regression, its source is used. Does nothing for a file outside the project, that
/// is, outside the working directory and the parent of `folder`.
void record_source(Scenario& regression, const std::filesystem::path& file,
                   const std::filesystem::path& folder);

/// Loads `guards.source`. Returns nullopt if there is none, or if it is missing or invalid.
std::optional<Scenario> load_source(const Scenario& regression);

/// Adds the known failures of `source` that `regression` lacks; they do not cover the guarded
/// failure. Returns false if there are none.
bool adopt_known_failures(Scenario& regression, const Scenario& source);

/// Returns the keys that describe programs and have been added to `source`, changed or removed
/// since record_source(), e.g. "nodes.db.env.PORT".
std::vector<std::string> edited_keys(const Scenario& regression, const Scenario& source);

/// Returns `regression` with the values that `keys` have in `source`, or nullopt if that is
/// invalid.
std::optional<Scenario> with_keys_of_source(const Scenario& regression, const Scenario& source,
                                            const std::vector<std::string>& keys);

}  // namespace ordeal::tools
