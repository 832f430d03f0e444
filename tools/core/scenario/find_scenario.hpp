#pragma once
// Resolves a scenario name to a file. A name is either a path or the name of a bundled scenario,
// such as raft/quiet_cluster.

#include <filesystem>
#include <string>
#include <vector>

namespace ordeal::tools {

/// Returns the file for `name`, in which ".yaml" is optional, or an empty path if there is none.
/// Searches the working directory, then each of `folders` (its scenarios/ subdirectory first). The
/// first match wins.
std::filesystem::path find_scenario(const std::string& name,
                                    const std::vector<std::string>& folders);

/// Suggests a correction for a name that find_scenario() could not resolve: the same file name in
/// another directory, or a similar spelling. The result is a name that find_scenario() accepts, or
/// empty if there is no suggestion.
std::string suggest_scenario(const std::string& name, const std::vector<std::string>& folders);

/// Returns true if the directory scenarios/`name` exists in the working directory or in one of
/// `folders`.
bool is_scenario_folder(const std::string& name, const std::vector<std::string>& folders);

/// Returns true if `file` ends with .yaml or .yml, and has the key `sim`.
bool is_scenario_file(const std::filesystem::path& file);

/// Returns the scenarios under `folder`, sorted: each .yaml file, and each is_scenario_file().
/// Behind a link, only the latter count. Visits no directory twice, and none with saved runs. Empty
/// if the directory does not exist.
std::vector<std::filesystem::path> list_scenario_files(const std::filesystem::path& folder);

/// Returns the name under which find_scenario() finds `file`, which lies under the directory
/// `scenarios`. Example: "raft/quiet_cluster".
std::string scenario_name_of(const std::filesystem::path& file,
                             const std::filesystem::path& scenarios);

}  // namespace ordeal::tools
