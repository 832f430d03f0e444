#pragma once
// Lists the files of a user's project.

#include <filesystem>
#include <string>
#include <vector>

namespace ordeal::tools {

using PathList = std::vector<std::filesystem::path>;

/// How to treat folders whose names begin with a dot. Those of development tools are always
/// skipped.
enum class DotFolders : bool { skip, list };

/// Returns the files and folders up to `depth` folders below `root`, sorted and in preorder. Omits
/// the `hidden` folders, which are relative to `root`, as well as caches and installed
/// dependencies. Lock files stand for the latter.
PathList folder_entries(const std::filesystem::path& root, const std::vector<std::string>& hidden,
                        int depth, DotFolders dot_folders);

/// Returns the folder_entries() that the nodes see of a project.
PathList project_entries(const std::filesystem::path& project, DotFolders dot_folders);

/// Selects source code, executables, configuration, and the data files that these refer to. The
/// other files may be results and logs, which appear while a campaign runs.
PathList input_files(const PathList& entries);

}  // namespace ordeal::tools
