#include "tools/core/scenario/diagnostic.hpp"

#include <algorithm>
#include <string_view>
#include <tuple>

#include "tools/core/scenario/source_text.hpp"
#include "tools/core/support/numbers.hpp"
#include "tools/core/support/printable.hpp"
#include "tools/core/support/style.hpp"

namespace ordeal::tools {
namespace {

// Returns the terminal width available for a source line, next to its line number.
std::size_t source_columns() { return terminal().columns - 10; }

struct Paint {
  bool color;
  std::string operator()(std::string_view escape, const std::string& text) const {
    if (!color || text.empty()) return text;
    return control_sequence(std::string(escape) + "m") + text + control_sequence("0m");
  }
};
constexpr std::string_view kRed = "1;31";
constexpr std::string_view kYellow = "1;33";
constexpr std::string_view kBlue = "1;34";
constexpr std::string_view kBold = "1";

// The displayed part of a source line, and the caret's position in it.
struct Excerpt {
  std::string text;
  std::size_t caret_column = 0;  // 0-based
};

// Gives each control character one column, so that the carets line up with the source.
std::string sanitized(const std::string& text) {
  std::string shown;
  for (const char c : text) {
    const auto byte = static_cast<unsigned char>(c);
    shown += byte == '\t' ? ' ' : byte < 0x20 || byte == 0x7f ? '?' : c;
  }
  return shown;
}

Excerpt excerpt(const std::string& line, std::size_t column) {
  const std::size_t columns_max = source_columns();
  const std::vector<std::string> characters = characters_of(sanitized(line));
  std::size_t first = 0;
  if (characters.size() > columns_max && column > columns_max / 2) {
    first = std::min(column - columns_max / 2, characters.size() - columns_max);
  }
  const std::size_t end = std::min(characters.size(), first + columns_max);
  Excerpt shown;
  if (first > 0) shown.text = "...";
  for (std::size_t i = first; i < end; ++i) shown.text += characters[i];
  if (end < characters.size()) shown.text += "...";
  shown.caret_column = column - first + (first > 0 ? 3 : 0);
  return shown;
}

}  // namespace

void sort_by_location(std::vector<Diagnostic>& diagnostics) {
  std::stable_sort(
      diagnostics.begin(), diagnostics.end(), [](const Diagnostic& a, const Diagnostic& b) {
        return std::make_tuple(a.location.line == 0, a.location.line, a.location.column) <
               std::make_tuple(b.location.line == 0, b.location.line, b.location.column);
      });
}

std::string render(const Diagnostic& diagnostic, bool color) {
  const Paint paint{color};
  const bool is_error = diagnostic.severity == Severity::error;
  const std::string token = is_error ? "error" : "warning";
  std::string text =
      list_item_line(paint(is_error ? kRed : kYellow, token + "[" + diagnostic.code + "]:") + ' ',
                     paint(kBold, sanitized(diagnostic.message)));
  const bool has_source = diagnostic.location.line > 0 && !diagnostic.source_line.empty();
  const std::string number = has_source ? std::to_string(diagnostic.location.line) : "";
  const std::string gutter(has_source ? number.size() : 2, ' ');
  if (const SourceLocation& at = diagnostic.location; !at.file.empty()) {
    text += gutter + paint(kBlue, "--> ") + sanitized(at.line == 0 ? at.file : at.text()) + "\n";
  }
  const std::string guess = diagnostic.suggestion.empty()
                                ? ""
                                : "did you mean \"" + sanitized(diagnostic.suggestion) + "\"?";
  if (has_source) {
    const auto column = static_cast<std::size_t>(std::max(diagnostic.location.column, 1)) - 1;
    const Excerpt shown = excerpt(diagnostic.source_line, column);
    const auto length = static_cast<std::size_t>(std::max(diagnostic.caret_length, 1));
    const std::string carets(std::min(length, source_columns()), '^');
    text += gutter + paint(kBlue, " |") + "\n";
    text += paint(kBlue, number + " |") + " " + shown.text + "\n";
    text += gutter + paint(kBlue, " |") + " " + std::string(shown.caret_column, ' ') +
            paint(is_error ? kRed : kYellow, carets + (guess.empty() ? "" : " " + guess)) + "\n";
  } else if (!guess.empty()) {
    text += gutter + paint(kBlue, " = ") + guess + "\n";
  }
  if (!diagnostic.help.empty()) {
    text += list_item_line(gutter + paint(kBlue, " = "), sanitized(diagnostic.help));
  }
  return text;
}

std::string summary_text(const std::vector<Diagnostic>& diagnostics, std::size_t omitted_count) {
  std::size_t errors = 0;
  for (const Diagnostic& diagnostic : diagnostics) {
    if (diagnostic.severity == Severity::error) ++errors;
  }
  const std::size_t warnings = diagnostics.size() - errors;
  std::string text;
  if (errors > 0) text = counted(errors, "error");
  if (warnings > 0) text += (text.empty() ? "" : ", ") + counted(warnings, "warning");
  if (omitted_count > 0) text += ", " + std::to_string(omitted_count) + " more not shown";
  return text.empty() ? "nothing wrong" : text;
}

}  // namespace ordeal::tools
