#pragma once
// Derives the PATH of traced programs from the user's. It applies to the commands of a scenario and
// to their children alike, and finds the program that the user's shell would find, or else the one
// in the system's folders. Folders that make no difference are left out, so that a run depends on
// the user's environment as little as possible.

#include <filesystem>
#include <string>
#include <vector>

namespace ordeal::tools {

struct SearchPath {
  std::string text;  ///< Absolute folders, separated by colons.
  /// The folders that are not the system's, and the targets of the links in them.
  std::vector<std::string> visible_paths;
};

/// Returns the search path for the PATH that this process had at the first call. The shims of
/// version managers such as pyenv are skipped, because they need the user's environment.
const SearchPath& search_path();

/// Returns the first executable file called `name` in the colon-separated `folders`, or an empty
/// path if there is none or `name` contains a slash.
std::filesystem::path find_program(const std::string& name, const std::string& folders);

}  // namespace ordeal::tools
