#pragma once
// Inspects the files of a submission before any check runs: whether they are safe to read, and
// whether the expected file is where it belongs.

#include <filesystem>
#include <optional>
#include <string>
#include <vector>

namespace ordeal::tools {

/// Returns the regular files below `folder`, relative to it and sorted. Hidden files and generated
/// folders, such as runs/, are left out.
std::vector<std::filesystem::path> submitted_files(const std::filesystem::path& folder);

/// Checks that reading a submission cannot reach any other file, block, or fill the memory. Returns
/// the reason for refusing it if `folder` is a symbolic link, or if it contains at any depth a link
/// that does not resolve inside it, a hard link to a file outside it, a special file or an
/// unreadable folder, or if its submitted_files() exceed 16 MB. Returns nullopt otherwise.
std::optional<std::string> reason_to_refuse(const std::filesystem::path& folder);

/// Returns nullopt if `folder` holds one of the `expected` file names and that file is not blank.
/// Otherwise describes the mistake and its remedy: an empty submission or file, a nested folder, an
/// archive, or a wrong name.
std::optional<std::string> misplacement(const std::filesystem::path& folder,
                                        const std::vector<std::string>& expected);

/// Returns e.g. "a, b or c".
std::string alternatives_text(const std::vector<std::string>& names);

}  // namespace ordeal::tools
