#pragma once
// Writes files atomically and reads entire files.

#include <filesystem>
#include <functional>
#include <ostream>
#include <string>

#include "tools/core/support/result.hpp"

namespace ordeal::tools {

/// Writes `contents` to a temporary file next to `path` and renames it when complete; an existing
/// file stays intact until then. Symbolic links are followed, and devices and pipes are written
/// directly.
Status write_file_atomically(const std::filesystem::path& path, const std::string& contents);

/// Like the overload above, for contents too large to hold in memory. If `write` fails, no new file
/// is created and its error is returned.
Status write_file_atomically(const std::filesystem::path& path,
                             const std::function<Status(std::ostream&)>& write);

/// Returns the contents of the file, or an empty string if it cannot be read.
std::string read_file_or_empty(const std::filesystem::path& path);

}  // namespace ordeal::tools
