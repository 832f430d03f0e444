#include "tools/core/support/style.hpp"

#include <algorithm>
#include <array>
#include <utility>

#include "tools/core/support/printable.hpp"

namespace ordeal::tools {
namespace {

constexpr std::array kTintCodes = {"32m", "31m", "33m", "2m", "1m"};  // In the order of Tint.

bool continues(char byte) { return (static_cast<unsigned char>(byte) & 0xC0U) == 0x80U; }

// ASCII replacements for the symbols used in reports, and for some that are common in scenario
// files.
constexpr std::array<std::pair<std::string_view, std::string_view>, 14> kInAscii = {{
    {"✓", "+"},
    {"✗", "x"},
    {"→", "->"},
    {"←", "<-"},
    {"—", "-"},
    {"–", "-"},
    {"≥", ">="},
    {"≤", "<="},
    {"…", "..."},
    {"▓", "#"},
    {"░", "."},
    {"·", "."},
    {"’", "'"},
    {"×", "x"},
}};

}  // namespace

Terminal& terminal() {
  static Terminal of_this_process;
  return of_this_process;
}

std::string sim_command(std::string_view arguments) {
  return terminal().program + ' ' + std::string(arguments);
}

std::string Style::painted(Tint tint, std::string_view text) const {
  if (!color) return std::string(text);
  return control_sequence(kTintCodes[static_cast<std::size_t>(tint)]) + std::string(text) +
         control_sequence("0m");
}

std::size_t columns_of(std::string_view text) {
  std::size_t columns = 0;
  for (std::size_t at = 0; at < text.size();) {
    const auto [code, bytes] = code_point_at(text, at);
    if (code == U'\x1b' && text.substr(at).starts_with(control_sequence(""))) {
      at = std::min(text.find('m', at), text.size());
    } else if (code == U'\n') {
      columns += 2;  // \n
    } else {
      columns += code != U'\t' && is_unprintable(code) ? 6 : 1;  // \uXXXX
    }
    at += bytes;
  }
  return columns;
}

std::string padded(std::string text, std::size_t columns) {
  text = without_line_feeds(text);
  const std::size_t have = columns_of(text);
  if (have < columns) text.append(columns - have, ' ');
  return text;
}

std::string clipped(const std::string& text, std::size_t columns) {
  if (columns_of(text) <= columns) return text;
  std::size_t at = 0;
  for (std::size_t left = columns - 3; at < text.size(); ++at) {
    if (continues(text[at])) continue;
    if (left-- == 0) break;
  }
  return text.substr(0, at) + "...";
}

std::vector<std::string> wrapped(std::string_view text, std::size_t columns) {
  const std::string whole = without_line_feeds(text);
  if (columns_of(whole) <= columns) return {whole};
  text = whole;
  std::vector<std::string> lines(1);
  while (!text.empty()) {
    const std::size_t blanks = std::min(text.find_first_not_of(' '), text.size());
    text.remove_prefix(blanks);
    const std::string_view word = text.substr(0, text.find(' '));
    text.remove_prefix(word.size());
    if (word.empty()) continue;
    std::string& line = lines.back();
    if (line.empty()) {
      line = word;
    } else if (columns_of(line) + blanks + columns_of(word) <= columns) {
      line.append(blanks, ' ') += word;
    } else {
      lines.emplace_back(word);
    }
  }
  return lines;
}

std::string hanging(const std::string& lead, std::string_view text) {
  constexpr std::size_t kNarrowest = 24;  // Minimum width of the text column.
  const std::size_t columns = terminal().columns;
  std::string out = without_line_feeds(lead);
  std::size_t indent = columns_of(lead);
  if (indent + std::min(columns_of(text), kNarrowest) > columns) {
    const std::size_t words_begin = lead.find_first_not_of(' ');
    const bool is_blank = words_begin == std::string::npos;
    indent = is_blank ? 4 : words_begin + 4;
    out = is_blank ? "" : out.substr(0, out.find_last_not_of(' ') + 1) + '\n';
    out += std::string(indent, ' ');
  }
  bool is_first = true;
  for (const std::string& line : wrapped(text, columns - indent)) {
    if (!std::exchange(is_first, false)) out += std::string(indent, ' ');
    out += line + '\n';
  }
  return out;
}

std::string list_item_line(const std::string& lead, std::string_view text) {
  return terminal().is_screen ? hanging(lead, text) : lead + without_line_feeds(text) + '\n';
}

std::string command_lines(const std::string& lead, std::string_view command) {
  std::string out;
  std::string line = lead;
  bool is_quoted = false;
  std::size_t begin = 0;  // Start of the current flag and its value.
  for (std::size_t at = 0; at <= command.size(); ++at) {
    const std::string_view rest = command.substr(at);
    if (rest.starts_with('\'')) is_quoted = !is_quoted;
    if (!rest.empty() && (is_quoted || !rest.starts_with(" -"))) continue;
    const std::string_view part = command.substr(begin, at - begin);
    if (begin != 0 && columns_of(line) + columns_of(part) + 2 > terminal().columns) {
      out += line + " \\\n";
      line = std::string(columns_of(lead) + 3, ' ');
    }
    line += without_line_feeds(part);
    begin = at;
  }
  return out + line + '\n';
}

std::string facts_line(const std::vector<std::string>& items, std::size_t indent) {
  std::string out;
  std::string line;
  for (const std::string& item : items) {
    if (!line.empty() && columns_of(line) + 3 + columns_of(item) > terminal().columns) {
      out += line + '\n';
      line = std::string(indent, ' ') + without_line_feeds(item);
    } else {
      line += (line.empty() ? "" : "   ") + without_line_feeds(item);
    }
  }
  return out + line + '\n';
}

std::string for_terminal(const Style& style, std::string page) {
  if (style.unicode) return page;
  std::string out;
  std::string_view rest = page;
  while (!rest.empty()) {
    if (static_cast<unsigned char>(rest[0]) < 0x80U) {
      out += rest[0];
      rest.remove_prefix(1);
      continue;
    }
    const auto sign = std::find_if(kInAscii.begin(), kInAscii.end(), [&](const auto& entry) {
      return rest.substr(0, entry.first.size()) == entry.first;
    });
    std::size_t size = 1;
    while (size < rest.size() && continues(rest[size])) ++size;
    out += sign == kInAscii.end() ? "?" : sign->second;
    rest.remove_prefix(size);
  }
  return out;
}

}  // namespace ordeal::tools
