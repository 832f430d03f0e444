#include "tools/core/support/markup.hpp"

#include "tools/core/support/printable.hpp"

namespace ordeal::tools {
namespace {

constexpr std::string_view kReplacement = "\xEF\xBF\xBD";
constexpr std::string_view kEllipsis = "\xE2\x80\xA6";

// Returns true for the last character of "##[", or of a "::" that may start a line. A CI runner
// would execute these if a job printed the file.
bool completes_runner_command(std::string_view text, std::size_t at) {
  const std::string_view before = text.substr(0, at);
  if (text[at] == '[') return before.ends_with("##");
  return text[at] == ':' && before.ends_with(':') &&
         (at == 1 || static_cast<signed char>(text[at - 2]) <= ' ');
}

std::size_t columns_of_letter(char32_t code) {
  const bool is_wide = (code >= 0x1100 && code <= 0x115F) || (code >= 0x2E80 && code <= 0xA4CF) ||
                       (code >= 0xAC00 && code <= 0xD7A3) || (code >= 0xF900 && code <= 0xFAFF) ||
                       (code >= 0xFE30 && code <= 0xFE6F) || (code >= 0xFF00 && code <= 0xFF60) ||
                       (code >= 0x1F300 && code <= 0x1FAFF);
  return is_wide ? 2 : 1;
}

}  // namespace

std::string escaped(std::string_view text) {
  std::string out;
  out.reserve(text.size());
  for (std::size_t at = 0; at < text.size();) {
    const CodePoint letter = code_point_at(text, at);
    if (is_unprintable(letter.code)) {
      const bool is_blank = letter.code == U'\n' || letter.code == U'\t';
      out += is_blank ? text.substr(at, 1) : kReplacement;
    } else if (completes_runner_command(text, at)) {
      out += "&#" + std::to_string(text[at]) + ';';
    } else if (letter.code == U'&') {
      out += "&amp;";
    } else if (letter.code == U'<') {
      out += "&lt;";
    } else if (letter.code == U'>') {
      out += "&gt;";
    } else if (letter.code == U'"') {
      out += "&quot;";
    } else if (letter.code == U'\'') {
      out += "&#39;";
    } else {
      out += text.substr(at, letter.bytes);
    }
    at += letter.bytes;
  }
  return out;
}

std::string attribute(std::string_view name, std::string_view value) {
  return ' ' + std::string(name) + "=\"" + escaped(value) + '"';
}

std::string attribute(std::string_view name, std::int64_t value) {
  return attribute(name, std::to_string(value));
}

std::size_t display_width(std::string_view text) {
  std::size_t columns = 0;
  for (std::size_t at = 0; at < text.size();) {
    const CodePoint letter = code_point_at(text, at);
    columns += columns_of_letter(letter.code);
    at += letter.bytes;
  }
  return columns;
}

std::string shortened(std::string_view text, std::size_t columns) {
  if (columns == 0) return {};
  std::size_t taken = 0;
  std::size_t cut = 0;  // Byte offset at which the ellipsis would go.
  for (std::size_t at = 0; at < text.size();) {
    const CodePoint letter = code_point_at(text, at);
    taken += columns_of_letter(letter.code);
    if (taken > columns) return std::string(text.substr(0, cut)) + std::string(kEllipsis);
    at += letter.bytes;
    if (taken < columns) cut = at;
  }
  return std::string(text);
}

}  // namespace ordeal::tools
