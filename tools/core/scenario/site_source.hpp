#pragma once
// Identifies the site of a failure by its source code, because edits change its line numbers.
// A file is searched below `folder`, which is that of the scenario, or else below the working
// directory.

#include <filesystem>
#include <string>
#include <vector>

#include "tools/core/scenario/failure_key.hpp"

namespace ordeal::tools {

/// Returns FailurePattern::source for `site`, such as "db.py:41": for each of its locations, that
/// statement after as many earlier lines as make it unique in the file. Returns nothing if a file
/// is missing, has a namesake or repeats those lines, or if they are not UTF-8.
std::vector<std::string> source_of_site(const std::string& site,
                                        const std::filesystem::path& folder);

/// Sets the locations in `pattern.site` to those of `pattern.source`, which may be in another file
/// if its own file or function is gone. Spaces, comments and punctuation are ignored. If a file no
/// longer has the code, or has it several times even within the function that `pattern` names, the
/// number becomes 0, which matches no failure. Returns a warning for that case and for a missing or
/// another file, and otherwise an empty string. REQUIRES: `pattern.source` has count_locations()
/// texts.
std::string follow_source(FailurePattern& pattern, const std::filesystem::path& folder);

/// Returns true if two values of FailurePattern::source differ at most in their formatting, or in
/// that one continues with further callers. REQUIRES: neither is empty.
bool is_same_source(const std::vector<std::string>& first, const std::vector<std::string>& second);

/// Returns a pattern for a site such as "db.js:3:20" with any column in each location.
std::string without_columns(std::string site);

/// Returns the number of locations in `site` that consist of a file and a line.
std::size_t count_locations(const std::string& site);

}  // namespace ordeal::tools
