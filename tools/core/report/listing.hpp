#pragma once
// Formats the lists of `sim list`, as text or JSON.

#include <string>
#include <vector>

namespace ordeal::tools {

/// A name and its description.
struct ListEntry {
  std::string name;
  std::string about;
  std::vector<ListEntry> parts = {};  ///< e.g. a protocol's variants and settings
};
using ListEntries = std::vector<ListEntry>;

/// Returns an entry for each element of `table`, which has the members `name` and `about`.
ListEntries entries_of(const auto& table) {
  ListEntries entries;
  for (const auto& spec : table)
    entries.push_back({std::string(spec.name), std::string(spec.about)});
  return entries;
}

/// Returns the entries in two columns, each followed by its indented parts.
std::string listing_text(const ListEntries& entries);

/// Returns the JSON document of `sim list`, which has the entries under the key `topic`.
std::string listing_json(const std::string& topic, const ListEntries& entries);

}  // namespace ordeal::tools
