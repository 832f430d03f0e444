#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

namespace ordeal::checkers {

// A History holds text only. Other bytes could not be written down again, as JSON or on a page, and
// two values that look alike would be taken for one. So readers refuse them.

// Whether this is valid UTF-8: no surrogates, no overlong forms, nothing beyond U+10FFFF.
bool is_utf8(std::string_view text);

// The size of the first code point in bytes; 0 if the text begins with none. Requires: not empty.
std::size_t code_point_size(std::string_view text);
// How many bytes one U+FFFD replaces where the text begins with no code point (the "maximal
// subpart" of Unicode, section 3.9). Requires: not empty.
std::size_t broken_code_point_size(std::string_view text);

// The number of code points that begin in the text, which columns count; defined for any bytes.
std::uint64_t code_points_of(std::string_view text);

// Requires: `code` is at most 0x10FFFF.
void append_utf8(std::string& text, std::uint32_t code);

// The beginning of any bytes as an error shows it: in quotes, with ? for what is not plain ASCII.
inline constexpr std::size_t kExcerptBytes = 12;
std::string excerpt_of(std::string_view bytes);

}  // namespace ordeal::checkers
