// Implements the part of ScriptSource that finds the texts which a script requires in an output.

#include <algorithm>

#include "tools/backends/servers/script_expressions.hpp"
#include "tools/backends/servers/script_source.hpp"
#include "tools/backends/servers/script_source_patterns.hpp"
#include "tools/backends/servers/source_branches.hpp"

namespace ordeal::tools {

// Returns false if the outcome of statement `index` is discarded, or only chooses a message.
bool ScriptSource::has_consequence(std::size_t index) const {
  const Statement& own = statements_[index];
  const auto is_last = [this](std::size_t i) {
    return i + 1 >= statements_.size() || statements_[i + 1].text.starts_with('}');
  };
  if (own.keyword.empty() && own.connector.empty()) {
    return is_python_ || stops_at_errors() || is_last(index) || own.text.contains("$(") ||
           statements_[index + 1].text.contains("$?");
  }
  return (own.connector == "&&" && is_last(index + 1)) ||
         std::ranges::any_of(statements_, [&](const Statement& each) {
           return each.condition == index &&
                  (!each.is_message() || each.is_in_report ||
                   each.text.starts_with("echo raise")) &&
                  each.text != "fi";
         });
}

std::vector<std::string> ScriptSource::checked_parts_of(const std::string& line) const {
  static const LogPattern search(
      "grep |^\\[|^test |==|=~|(^|[^a-z] |assert |if )(not )?in "
      "|re\\.(search|match)|assertIn|with\\("),
      inverted("grep +-[a-zA-Z]*v"), label("\\*[\"'][^\"']+[\"']\\*\\)");
  Words searchers, operands;
  for (const Statement& each : statements_) {
    if (!search.match(without_literals(each.source))) continue;
    if (!each.function.empty()) searchers.insert(each.function);
    operands.merge(words_in(each.source));
  }
  std::vector<std::string> parts;
  for (std::size_t i = 0; i < statements_.size(); ++i) {
    const Statement& own = statements_[i];
    const std::string code = without_literals(own.source);
    const bool is_operand = code.ends_with('=') && operands.contains(updated_variable(own.text));
    const bool is_search =
        (search.match(code) && !inverted.match(code)) || has_any_word(code, searchers);
    if (is_operand || (is_search && has_consequence(i)))
      parts.append_range(searched_parts(own.source, line));
  }
  for (const std::string& each :
       split_at(text_, '\n')) {  // The statements omit the labels of cases.
    if (const auto found = label.groups(each); !found.empty())
      parts.append_range(searched_parts(found[0], line));
  }
  return parts;
}

}  // namespace ordeal::tools
