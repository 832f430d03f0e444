#pragma once
// Provides text layout and styling for reports: optional color, and Unicode or ASCII symbols.
// Reports are built in UTF-8 and measured in columns, one per code point. This code never queries
// the terminal itself.

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace ordeal::tools {

/// The purpose of a piece of text, which determines its color or weight.
enum class Tint : std::uint8_t { good, bad, doubt, dim, strong };

/// Describes the output device. Like the locale, it is process-wide state, so it is not passed
/// through every formatting function. The command line sets it at startup.
struct Terminal {
  std::string program = "sim";  ///< How the user invoked the program: "./counter", "./dev sim".
  std::size_t columns = 100;    ///< Maximum line width.
  bool is_screen = false;       ///< False for a file or pipe, where list items are not wrapped.
};
/// Returns the process-wide settings.
Terminal& terminal();

/// Prefixes `arguments` with the program name: "replay @last" -> "sim replay @last".
std::string sim_command(std::string_view arguments);

/// Selects whether output uses color and Unicode.
struct Style {
  bool color = false;
  bool unicode = true;

  /// Wraps `text` in ANSI escape sequences, or returns it unchanged if color is off.
  std::string painted(Tint tint, std::string_view text) const;
  // Symbols. The ASCII fallback is one column wide where possible.
  std::string tick() const { return unicode ? "✓" : "+"; }
  std::string cross() const { return unicode ? "✗" : "x"; }
  std::string right_arrow() const { return unicode ? "→" : "->"; }
  std::string left_arrow() const { return unicode ? "←" : "<-"; }
  std::string dash() const { return unicode ? "—" : "-"; }
  std::string at_least() const { return unicode ? "≥" : ">="; }
};

/// Returns the display width of `text`: one column per code point, excluding escape sequences.
std::size_t columns_of(std::string_view text);

/// Pads `text` with trailing spaces to `columns`. Wider text is returned unchanged.
std::string padded(std::string text, std::size_t columns);

/// Truncates `text` to at most `columns` columns, marking the cut with "...".
/// REQUIRES: columns >= 3.
std::string clipped(const std::string& text, std::size_t columns);

/// Splits `text` at spaces into lines of at most `columns` columns. A longer word is not split.
/// Returns at least one line; text that fits is returned unchanged.
std::vector<std::string> wrapped(std::string_view text, std::size_t columns);

/// Returns `lead` followed by `text`, wrapped to the terminal width with a hanging indent. If there
/// is too little space beside `lead`, the text starts on the next line.
std::string hanging(const std::string& lead, std::string_view text);

/// Formats a list item like `hanging()`, but does not wrap it unless the output is a screen.
std::string list_item_line(const std::string& lead, std::string_view text);

/// Returns `lead` followed by `command`, wrapped with backslash continuations so that it can be
/// pasted into a shell.
std::string command_lines(const std::string& lead, std::string_view command);

/// Joins `items` with three spaces, wrapping at the terminal width. Continuation lines are indented
/// by `indent`.
std::string facts_line(const std::vector<std::string>& items, std::size_t indent);

/// Returns `page` with all non-ASCII characters replaced by ASCII if `style` disables Unicode.
/// Unknown characters become "?".
std::string for_terminal(const Style& style, std::string page);

}  // namespace ordeal::tools
