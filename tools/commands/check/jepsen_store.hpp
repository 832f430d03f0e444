#pragma once
// Finds the runs in a Jepsen or Maelstrom result directory. Each run is in store/TEST/TIME/, and
// `latest` and `current` are symbolic links to recent runs.

#include <filesystem>
#include <string>
#include <vector>

#include "tools/commands/check/check_inputs.hpp"

namespace ordeal::tools {

/// Searches `folder` recursively, appends each run in it to `runs`, and returns the regular files
/// that belong to no run. Does not follow symbolic links to directories. `format` is the argument
/// of --input-format, or empty.
std::vector<std::filesystem::path> files_outside_jepsen_runs(const std::string& folder,
                                                             const std::string& format,
                                                             std::vector<CheckInput>& runs);

/// Removes each run that is called `latest` or `current` and has the same history as another input.
/// Such duplicates come from `store/*`, and from stores that were copied with their links followed.
void remove_linked_jepsen_runs(std::vector<CheckInput>& inputs);

}  // namespace ordeal::tools
