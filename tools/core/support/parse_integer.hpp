#pragma once
// Parses decimal integers independently of the locale. No surrounding characters are allowed.

#include <cstdint>
#include <string_view>

namespace ordeal::tools {

/// Parses an unsigned integer below 2^64. Returns false and leaves `number` unchanged on any other
/// input.
bool parse_unsigned(std::string_view text, std::uint64_t& number);

/// Like parse_unsigned(), but for a signed integer with an optional leading minus sign.
bool parse_integer(std::string_view text, std::int64_t& number);

}  // namespace ordeal::tools
