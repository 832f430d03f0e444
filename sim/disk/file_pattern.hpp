#pragma once
// Selects the files that a fault affects.

#include <fnmatch.h>

#include <string>

namespace ordeal::sim {

/// Returns true if `pattern` is empty, equals `name`, or matches it as in glob(7). A `*` also
/// matches slashes, so "*.log" finds files in any folder.
inline bool matches_file(const std::string& pattern, const std::string& name) {
  return pattern.empty() || pattern == name || ::fnmatch(pattern.c_str(), name.c_str(), 0) == 0;
}

}  // namespace ordeal::sim
