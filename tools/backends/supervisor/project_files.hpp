#pragma once
// Lists and hashes the files of a user's project.

#include <cstdint>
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

/// Folds the file's contents into `hash`. If the file exceeds 256 MiB, as a disk image may, only
/// its size and evenly spaced samples are hashed.
std::uint64_t fold_file(std::uint64_t hash, const std::string& path);

/// Hashes the packages installed in `root`, and those of its `entries` that are source code,
/// executables, configuration, or data files that these refer to. The other files may be results
/// and logs, which appear while a campaign runs.
std::uint64_t hash_sources(const std::filesystem::path& root, const PathList& entries);

/// Returns `folder`, which has the scenario, or its parent, if that holds one of a program's
/// `files`. Otherwise returns the folder of the first file. REQUIRES: `files` is not empty.
std::string find_source_root(const std::vector<std::string>& files,
                             const std::filesystem::path& folder);

/// Like hash_sources(), for the folder of a program. That may be any folder, so only three levels
/// of it are searched.
std::uint64_t hash_source_root(const std::filesystem::path& root);

/// Returns a hash of the shared libraries among the files that hash_source_root() considers.
std::uint64_t hash_libraries(const std::filesystem::path& root);

}  // namespace ordeal::tools
