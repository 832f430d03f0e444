#pragma once
// Escapes and measures text for HTML. Text from a history is untrusted: it must not inject markup,
// contain invisible control characters, or change the direction of the surrounding text.

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

namespace ordeal::tools {

/// Escapes `text` for use in element content or a quoted attribute. Markup characters become
/// entities. Invalid UTF-8, bidirectional formatting characters, and control characters other than
/// newline and tab become U+FFFD.
std::string escaped(std::string_view text);

/// Returns ` name="value"`, with the value escaped.
std::string attribute(std::string_view name, std::string_view value);
std::string attribute(std::string_view name, std::int64_t value);

/// Returns the width of `text` in a monospaced font. Wide characters, such as CJK, take two
/// columns.
std::size_t display_width(std::string_view text);

/// Truncates `text` to at most `columns` columns, marking the cut with an ellipsis. Returns an
/// empty string if `columns` is 0.
std::string shortened(std::string_view text, std::size_t columns);

}  // namespace ordeal::tools
