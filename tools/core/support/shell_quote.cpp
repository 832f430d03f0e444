#include "tools/core/support/shell_quote.hpp"

#include "tools/core/support/text.hpp"

namespace ordeal::tools {

std::string shell_quote(const std::string& word) {
  if (!word.empty() && has_only_word_characters(word, "@%+=:,./-_")) return word;
  std::string quoted = "'";
  for (const char c : word) quoted += c == '\'' ? std::string("'\\''") : std::string(1, c);
  return quoted + '\'';
}

}  // namespace ordeal::tools
