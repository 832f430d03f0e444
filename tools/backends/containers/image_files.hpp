#pragma once
// Runs the programs that unpack images, and resolves paths inside an unpacked image.

#include <filesystem>
#include <string>
#include <vector>

#include "tools/core/support/result.hpp"

namespace ordeal::tools {

/// Runs `argv` in `directory`, or in ours if that is empty, and returns its stdout. The output is
/// kept in files of `scratch`. If the program fails, the error is ExitCode::invalid_file with the
/// last line of its stderr. If it is not installed, the error is ExitCode::unavailable.
Result<std::string> run_image_tool(const std::vector<std::string>& argv,
                                   const std::filesystem::path& scratch,
                                   const std::filesystem::path& directory = {});

/// Resolves the symbolic links and ".." in `path` as if `root` were the root directory. Returns an
/// absolute path in the image, which need not exist, or an empty path if the links form a cycle.
std::filesystem::path resolve_in_image(const std::filesystem::path& root,
                                       const std::filesystem::path& path);

/// Removes the tree at `path`, even if it has read-only folders. Follows no symbolic link.
void remove_image_tree(const std::filesystem::path& path);

}  // namespace ordeal::tools
