#pragma once
// Copies files into a FolderDraft while substituting text in their contents and names. Used to
// create a project from an example or to copy a protocol under a new name.

#include <filesystem>
#include <string>
#include <utility>
#include <vector>

#include "tools/core/support/folder_draft.hpp"

namespace ordeal::tools {

/// Pairs of (old text, new text). Every occurrence is replaced.
using Renames = std::vector<std::pair<std::string, std::string>>;

/// Returns `text` after each of the `renames` in turn.
std::string apply_renames(std::string text, const Renames& renames);

/// Writes `file` in the draft, creating its parent directories.
void write_into(FolderDraft& draft, const std::string& file, const std::string& text);

/// Copies `from`, a file or a directory tree, to `to` within the draft, applying `renames` to paths
/// and contents.
void copy_into(FolderDraft& draft, const std::filesystem::path& from,
               const std::filesystem::path& to, const Renames& renames);

}  // namespace ordeal::tools
