#pragma once
// Handles the programs and script files that the command lines of node groups refer to. A loaded
// scenario names them relative to the working directory.

#include <filesystem>
#include <map>
#include <string>

#include "protocols/api/setting_spec.hpp"

namespace ordeal::tools {

/// The setting that holds `guards.binaries` of a regression, as a JSON object.
inline constexpr const char* kBinariesSetting = "binaries";

/// Hashes of file contents, as 16 hexadecimal digits, by file name without the folder.
using BinaryHashes = std::map<std::string, std::string>;

/// Returns the hashes of the programs and files that the command lines name, including programs in
/// the text after `sh -c`. Libraries and imported modules are not covered. Files of the same name
/// share one hash. Returns an empty map if `settings` has no node groups.
BinaryHashes binary_hashes(const protocols::Settings& settings);

/// Describes the files whose hash is no longer the `recorded` one, e.g. "kv.py (now 0123...)".
/// Returns an empty string if there are none.
std::string changed_binaries_text(const BinaryHashes& recorded,
                                  const protocols::Settings& settings);

/// Returns the path of `file` relative to `folder`. Both may be relative to the working directory.
/// Symbolic links are resolved in folders, but not in the file's own name.
std::string relative_file(const std::filesystem::path& file, const std::filesystem::path& folder);

/// Returns `settings` with the relative paths in command lines rewritten for a scenario file that
/// is stored in `folder`. That file can then be loaded from any working directory.
protocols::Settings settings_for_folder(protocols::Settings settings,
                                        const std::filesystem::path& folder);

}  // namespace ordeal::tools
