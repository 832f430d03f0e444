#pragma once
// Generates the consistency atlas, which gives for each pair of consistency models the smallest
// history that one allows and the other forbids.

#include <string>

namespace ordeal::tools {

// Returns the Markdown text of docs/reference/atlas.md. Resets `terminal()` to its defaults.
std::string atlas_markdown();

}  // namespace ordeal::tools
