#pragma once
// The JSON type of all reports and stored runs.

#include <nlohmann/json_fwd.hpp>
#include <string>

namespace ordeal::tools {

/// A JSON type that preserves insertion order, so that identical runs produce identical bytes.
using Json = nlohmann::ordered_json;

/// Serializes `json` on one line, replacing invalid UTF-8 with U+FFFD.
std::string compact_json(const Json& json);

/// Returns the output of `--json`: an indented object with the name of its `format`, such as
/// "sim-lint", the "version" of that format, and then the `members`. It ends with a newline.
std::string json_document(const std::string& format, Json members);

}  // namespace ordeal::tools
