#pragma once
// The JSON type of all reports and stored runs.

#include <nlohmann/json_fwd.hpp>
#include <string>

namespace ordeal::tools {

/// A JSON type that preserves insertion order, so that identical runs produce identical bytes.
using Json = nlohmann::ordered_json;

/// Serializes `json` on one line, replacing invalid UTF-8 with U+FFFD.
std::string compact_json(const Json& json);

}  // namespace ordeal::tools
