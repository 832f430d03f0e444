#include "tools/core/report/headline.hpp"

#include "tools/core/support/style.hpp"

namespace ordeal::tools {

Headline headline_of(const std::string& title, std::size_t columns) {
  const auto fits = [&](const std::string& text) {
    return wrapped(text, columns).size() <= 2 && columns_of(text) <= 2 * columns + 1;
  };
  if (fits(title)) return {title, ""};
  std::size_t word_end = 0, clause_end = 0;
  int depth = 0;
  for (std::size_t i = 1; i < title.size(); ++i) {
    const auto follows = [&](std::string_view set) { return set.contains(title[i - 1]); };
    depth += follows("([{") - follows(")]}");
    if (title[i] != ' ') continue;
    if (!fits(title.substr(0, i) + " ...")) break;
    word_end = i;
    // The name of the property alone would be a poor headline.
    if (depth == 0 && follows(":;.") && i > columns / 2) clause_end = i;
  }
  if (clause_end != 0) return {title.substr(0, clause_end - 1), title.substr(clause_end + 1)};
  if (word_end == 0) return {title, ""};
  return {title.substr(0, word_end) + " ...", title};
}

}  // namespace ordeal::tools
