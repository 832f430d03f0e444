#pragma once
// Serializes a RunRecord for another process of the same program. This is about twenty times as
// fast as JSON, which matters because the parent of a sweep decodes every record by itself.

#include <optional>
#include <string>
#include <string_view>

#include "tools/core/run/run_record.hpp"

namespace ordeal::tools {

/// Returns the binary form of `record`. It is not stable across versions.
std::string encode_record(const RunRecord& record);

/// Returns the record that encode_record() turned into `bytes`, or nullopt if they are malformed.
std::optional<RunRecord> decode_record(std::string_view bytes);

}  // namespace ordeal::tools
