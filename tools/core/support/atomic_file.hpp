#pragma once
// Writes files atomically and reads entire files.

#include <filesystem>
#include <functional>
#include <ostream>
#include <string>

namespace ordeal::tools {

/// Writes `contents` to a temporary file next to `path` and renames it when complete; an existing
/// file stays intact until then. Symbolic links are followed, and devices and pipes are written
/// directly. Returns an error message, or an empty string on success.
std::string write_file_atomically(const std::filesystem::path& path, const std::string& contents);

/// Like the overload above, for contents too large to hold in memory. If `write` returns a
/// non-empty error message, no new file is created and that message is returned.
std::string write_file_atomically(const std::filesystem::path& path,
                                  const std::function<std::string(std::ostream&)>& write);

/// Returns the contents of the file, or an empty string if it cannot be read.
std::string read_file_or_empty(const std::filesystem::path& path);

}  // namespace ordeal::tools
