#include "tools/backends/servers/script_expressions.hpp"

#include <algorithm>

#include "tools/backends/supervisor/log_pattern.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

struct FormatPatterns {
  LogPattern color{
      "\\\\(0?33|e|x1[bB])\\[[0-9;]*m|\\\\.|"
      "\\$?\\{[A-Za-z_.]*(RED|[Rr]ed|BOLD|NC|RESET|[Rr]eset|OFF|END|COLOU?R|NORMAL)}"};
  LogPattern value{"\\$\\([^)]*\\)|\\$\\{[^}]*}|\\$[A-Za-z0-9_?#*@]+|%[-0-9.]*l*[a-z]|#?\\{[^}]*}"};
};

const FormatPatterns& format_patterns() {
  static const FormatPatterns patterns;
  return patterns;
}

}  // namespace

MessageText::MessageText(const std::string& arguments, bool is_call) {
  static const LogPattern quoted("\"([^\"]*)\"|'([^']*)'"), other("[^A-Za-z_]+"),
      operand("[\"'] *[,+%.] *[A-Za-z_(]");
  const auto& [color, value] = format_patterns();
  const std::string plain = color.replace_all(arguments, " ");
  std::string rest = value.replace_all(plain, " "), text;
  const bool is_quoted = quoted.match(rest).has_value();
  if (!is_quoted) text = rest.substr(0, rest.find_first_of(">|"));
  for (auto parts = quoted.groups(rest); !parts.empty(); parts = quoted.groups(rest)) {
    text += ' ' + parts[1] + parts[2];
    rest.erase(0, is_call ? rest.npos : rest.find(parts[0]) + parts[0].size());
  }
  words = split_at(other.replace_all(text, " "), ' ');
  std::erase_if(words, [](const std::string& word) { return word.size() < 2; });
  has_values = value.match(plain) || (is_quoted && operand.match(plain));
}

bool MessageText::names_check() const {
  return std::ranges::any_of(words, [](auto& word) { return !word.starts_with("FAIL"); });
}

bool MessageText::fits(const std::string& line) const {
  return std::ranges::all_of(words, [&](auto& word) { return line.contains(word); });
}

bool has_failure_message(const std::string& text, const std::string& line) {
  constexpr std::size_t kContextBytes = 20, kMessageBytesMax = 200;
  constexpr std::string_view kDelimiters("\"'`\n\0", 5);
  static const LogPattern comparison(
      "(With|with\\??|includes|match|index[A-Za-z]*|=[=~]| eq|/)[ (^\"'`]*$");
  for (std::size_t at = text.find("FAIL"); at != text.npos; at = text.find("FAIL", at + 1)) {
    const std::size_t context = std::min(at, kContextBytes);
    const std::string rest = text.substr(at, kMessageBytesMax);
    const MessageText message('"' + rest.substr(0, rest.find_first_of(kDelimiters)) + '"', false);
    if (!comparison.match(text.substr(at - context, context)) && message.fits(line)) return true;
  }
  return false;
}

bool is_part_of_message(const std::string& literal, const std::string& line) {
  constexpr std::size_t kLettersMin = 4;
  static const LogPattern name("^[-A-Za-z0-9_./]*$"), other("[ -@[-`{-~\n]+"),
      rest("\\$\\(.*|[$#]?\\{[^}]*$|\\\\$");  // It may be cut at an inner quote.
  // This test is much faster than the patterns, and rejects most strings of an executable.
  bool has_common_text = false;
  for (std::size_t i = 0; i + kLettersMin <= literal.size() && !has_common_text; ++i)
    has_common_text = line.contains(std::string_view(literal).substr(i, kLettersMin));
  if (!has_common_text || name.match(literal)) return literal == line;
  const auto& [color, value] = format_patterns();
  const std::string constants =
      value.replace_all(color.replace_all(rest.replace_all(literal, ""), "\n"), "\n");
  std::size_t at = 0;
  for (const std::string& piece : split_at(constants, '\n')) {
    at = line.find(piece.substr(0, piece.find_last_not_of(' ') + 1), at);
    if (at == line.npos) return false;
  }
  const std::string letters = other.replace_all(constants, "");
  return letters.size() >= kLettersMin || letters.starts_with('\xe2');  // A symbol such as "✗".
}

bool has_success_message(const std::string& text) {
  static const LogPattern success(
      "(^|[\"' [])(ok|OK|PASS|[Pp]ass|✓)[^\"'\n]*[$%{]|\"(ok|OK|PASS)[:\"]");
  return success.match(text).has_value();
}

bool has_other_message(const std::string& text, const std::string& part) {
  static const LogPattern message("^[^#]*(echo|[Pp]rint|puts|log)");
  constexpr std::string_view kDelimiters(";\n\0", 3);
  const bool is_executable = text.contains('\0');
  bool has_part = false, has_success = false;
  for (std::size_t begin = 0, end = 0; begin < text.size(); begin = end + 1) {
    end = std::min(text.find_first_of(kDelimiters, begin), text.size());
    if (end - begin < 4) continue;
    const std::string piece = text.substr(begin, end - begin);
    has_success = has_success || has_success_message(piece);
    if (piece.contains("FAIL") || !piece.contains(part)) continue;
    if (is_executable || message.match(piece)) return true;
    has_part |= !piece.contains('#');
  }
  return has_part && has_success;
}

std::vector<std::string> searched_parts(const std::string& statement, const std::string& line) {
  static const LogPattern operand(
      "\"([^\"]*)\"|'([^']*)'|grep( +-[-A-Za-z0-9]+)* +([^-\"' ][^ ]*)"),
      wildcard("\\$\\{?[A-Za-z0-9_]*}?|\\[[^]]*]|\\\\.|[.*+?^|()]"), word("[A-Za-z]{4}"),
      mark("FAIL(ED)?");
  std::vector<std::string> parts;
  std::string rest = statement;
  for (auto found = operand.groups(rest); !found.empty(); found = operand.groups(rest)) {
    const std::string pattern = found[1] + found[2] + found[4];
    for (const std::string& piece : split_at(wildcard.replace_all(pattern, "\n"), '\n')) {
      const std::size_t at = lower_case(line).find(lower_case(piece));
      if (at != line.npos && word.match(mark.replace_all(piece, "")))
        parts.push_back(line.substr(at, piece.size()));
    }
    rest.erase(0, rest.find(found[0]) + found[0].size());
  }
  return parts;
}

std::string shell_repair(const std::string& test, bool outcome) {
  static const LogPattern comparison(
      "^(\\[\\[? +|test +|\\(\\( *)\"?\\$?\\{?([A-Za-z_][A-Za-z0-9_]*)}?\"? *"
      "((==?|-eq|!=|-ne|-gt|>) *(\"[^\"`(]*\"|'[^']*'|[-A-Za-z0-9_.$]+))? *(]]?|\\)\\))?$"),
      flag("^\"?\\$\\{?([A-Za-z_][A-Za-z0-9_]*)}?\"?$");
  if (const auto name = flag.match(test)) return *name + (outcome ? "=true" : "=false");
  const std::vector<std::string> parts = comparison.groups(test);
  if (parts.empty() || !(test.contains('$') || test.starts_with('('))) return "true";
  if (parts[3].empty()) return test.starts_with('(') ? parts[2] + (outcome ? "=1" : "=0") : "true";
  if ((parts[4].starts_with('=') || parts[4] == "-eq") != outcome) return "true";
  return parts[2] + (test.starts_with('(') ? "=$((" + parts[5] + "))" : '=' + parts[5]);
}

std::string python_repair(const std::string& header, bool outcome) {
  static const LogPattern flag("^(el)?if (not )?([A-Za-z_][A-Za-z0-9_]*) *$"),
      comparison(
          "^(el)?if ([A-Za-z_][A-Za-z0-9_]*) *(==|!=|>) *(b?\"[^\"]*\"|b?'[^']*'|[-A-Za-z0-9_.]+) "
          "*$");
  if (const std::vector<std::string> parts = flag.groups(header); !parts.empty())
    return parts[3] + " := " + (parts[2].empty() == outcome ? "True" : "type(" + parts[3] + ")()");
  const std::vector<std::string> parts = comparison.groups(header);
  return !parts.empty() && (parts[3] == "==") == outcome ? parts[2] + " := " + parts[4] : "0";
}

}  // namespace ordeal::tools
