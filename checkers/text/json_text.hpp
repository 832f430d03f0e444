#pragma once
// Writes JSON strings directly. A JSON value tree suits parsing and small documents, but files with
// millions of lines are assembled by hand at a tenth of the cost.

#include <string>
#include <string_view>

namespace ordeal::checkers {

/// Appends `text` to `out` as a quoted, escaped JSON string. Invalid UTF-8 becomes U+FFFD.
void add_json_text(std::string& out, std::string_view text);

}  // namespace ordeal::checkers
