#pragma once
// Classifies the statements of a script, for the parts of ScriptSource.

#include <algorithm>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "tools/backends/supervisor/log_pattern.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {

using Words = std::set<std::string>;

struct CheckPatterns {
  LogPattern errexit{"^(set |(/[a-z/]*)?(ba|da)?sh )?-[a-z]*e|^set -o errexit"},
      no_errexit{"^set \\+[a-z]*e"};
  // Matches e.g. "status=1" and "((failed++))", but not a count of the checks that have passed.
  LogPattern recorded_failure{
      "^(\\(\\( *)?[A-Za-z_]*(fail|FAIL|err|ERR|bad|rc|RC|ret|RET|status|STATUS|exit|EXIT|code)"
      "[A-Za-z_]*(=1$|=\\$\\(\\(|\\+)|^[a-z_]*(ok|success|passed|healthy|good)=[Ff]alse$"};
  LogPattern failed_exit{"^exit( +[1-9$]|$)"};
  // Group 2 is the variable.
  LogPattern update{
      "^(let +\"?|\\(\\( *[+]*|: +\\$\\(\\( *)?([A-Za-z_][A-Za-z0-9_]*)(=| *\\+[=+]| *\\)\\))"};
  // Group 2 is the exit code, if that is a constant.
  LogPattern ending{"^(exit|return)[ \t]*([0-9]*)([ \t$\")]|$)"};
  LogPattern quiet{"^(break|continue|fi|esac|}|true|:)$"};
  LogPattern test{"^(\\[\\[? |test |\\(\\(|case |command )"};
  LogPattern comparison{"==|!=|[<>]|\\$\\?"};
  LogPattern count{"pass|PASS|[Tt]otal|TOTAL|^(count|n|i|ran|checks)$"};
  LogPattern success_count{"pass|PASS|succe|SUCCE|^(n_?)?(ok|OK|good)$"};
  LogPattern failure_text{"(^|[^A-Za-z_$])FAIL(ED)?([^A-Za-z_=+]|$)"};
};

inline const CheckPatterns& check_patterns() {
  static const CheckPatterns patterns;
  return patterns;
}

/// Returns the variable that the statement `text` changes, or an empty string.
inline std::string updated_variable(const std::string& text) {
  const std::vector<std::string> parts = check_patterns().update.groups(text);
  return parts.empty() ? "" : parts[2];
}

inline std::string first_word(const std::string& text) { return text.substr(0, text.find(' ')); }

inline bool closes_subshell(const std::string& text) {
  return std::ranges::count(text, ')') > std::ranges::count(text, '(');
}

inline Words words_in(const std::string& text) {
  Words words = {first_word(text)};  // The name of a function may have a hyphen.
  std::string word;
  for (const char c : text + ' ') {
    if (is_word_character(c, "_")) {
      word += c;
    } else if (!word.empty()) {
      words.insert(std::exchange(word, {}));
    }
  }
  return words;
}

inline bool has_any_word(const std::string& text, const Words& words) {
  return std::ranges::any_of(words_in(text), [&](auto& word) { return words.contains(word); });
}

}  // namespace ordeal::tools
