#pragma once
// Matches log lines against POSIX extended regular expressions, as `grep -E` does. std::regex is
// not used because it recurses for each character, which overflows a fiber's stack.

#include <regex.h>

#include <optional>
#include <string>
#include <vector>

namespace ordeal::tools {

class LogPattern {
 public:
  /// Throws std::invalid_argument, with the reason, if `expression` is invalid.
  explicit LogPattern(const std::string& expression);
  LogPattern(const LogPattern&) = delete;
  LogPattern& operator=(const LogPattern&) = delete;
  ~LogPattern() { ::regfree(&compiled_); }

  /// Returns nothing if no part of `line` matches. Otherwise returns the text of the first
  /// parenthesized group, which is empty if there is none.
  std::optional<std::string> match(const std::string& line) const;
  /// Returns the matching part of `line` and then the text of each group, or else nothing.
  std::vector<std::string> groups(const std::string& line) const;
  /// Returns `line` with `replacement` in place of each match that is not empty.
  std::string replace_all(const std::string& line, const std::string& replacement) const;

 private:
  regex_t compiled_{};
};

}  // namespace ordeal::tools
