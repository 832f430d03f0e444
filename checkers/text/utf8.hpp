#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

namespace ordeal::checkers {

// UTF-8 helpers. A History holds only valid UTF-8, so readers reject other bytes. They could not be
// written back as JSON or in a report, and two distinct values could look identical.

/// Returns true if `text` is valid UTF-8, with no surrogates, overlong forms or code points above
/// U+10FFFF.
bool is_utf8(std::string_view text);

/// Returns the size in bytes of the first code point, or 0 if it is invalid.
/// REQUIRES: `text` is not empty.
std::size_t code_point_size(std::string_view text);
/// Returns the number of bytes that one U+FFFD replaces when `text` starts with an invalid sequence
/// (the "maximal subpart" of the Unicode Standard).
/// REQUIRES: `text` is not empty.
std::size_t broken_code_point_size(std::string_view text);

/// Returns the number of code points that start in `text`, for computing columns. Accepts invalid
/// UTF-8.
std::uint64_t code_points_of(std::string_view text);

/// Appends the UTF-8 encoding of `code`.
/// REQUIRES: code <= 0x10FFFF.
void append_utf8(std::string& text, std::uint32_t code);

/// excerpt_of() quotes up to kExcerptBytes leading bytes for an error message, replacing anything
/// but printable ASCII with '?'.
inline constexpr std::size_t kExcerptBytes = 12;
std::string excerpt_of(std::string_view bytes);

}  // namespace ordeal::checkers
