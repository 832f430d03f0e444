// Implements the part of ScriptSource that finds the consequences of a check, and the texts which a
// script requires in an output.

#include <algorithm>
#include <ranges>

#include "tools/backends/servers/script_expressions.hpp"
#include "tools/backends/servers/script_source.hpp"
#include "tools/backends/servers/script_source_patterns.hpp"
#include "tools/backends/servers/source_branches.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {

bool has_other_argument(const std::string& text, const sim::process::ExecutedProgram& step) {
  static const LogPattern variable("\"[^\"]*[$`][^\"]*\"|\\$\\([^)]*\\)|<\\([^)]*\\)"),
      redirection("[0-9&]?[<>]+&? *[^ ]+"), quote("[\"']"), constant("^[-A-Za-z0-9_./:=]+$");
  const std::string command = joined(step.arguments, " ");
  const std::size_t name = text.find(step.name + ' ');
  if (name == text.npos || text.rfind(step.name + ' ') != name) return false;
  const std::string own = redirection.replace_all(variable.replace_all(text.substr(name), "$"), "");
  return std::ranges::any_of(
      split_at(quote.replace_all(own.substr(0, own.find_first_of("|)")), ""), ' '),
      [&](const std::string& word) { return constant.match(word) && !command.contains(word); });
}

RecordCount ScriptSource::count_records_of(const sim::process::ExecutedProgram& step) const {
  static const LogPattern jump("^(exit|return|break|continue)( |$)"), capture("=\"?(\\$\\(|`)");
  std::set<std::size_t> calls = calls_of_test_program(step);
  if (calls.empty()) calls.insert_range(mentions_of(step));  // As in `echo $total | diff want -`.
  const auto is_other = [&](std::size_t call) {
    return has_other_argument(statements_[call].text, step);
  };
  if (!is_python_ && !std::ranges::all_of(calls, is_other)) std::erase_if(calls, is_other);
  RecordCount count{.calls = calls.size()};
  Words flags;
  for (const std::size_t call : calls) {
    bool is_recorded = false;
    count.has_other_effect |= capture.match(statements_[call].text).has_value();
    for (std::size_t i = call + 1; i < statements_.size(); ++i) {
      const Statement& each = statements_[i];
      if (each.condition != call) continue;
      const std::string variable = updated_variable(each.text);
      const bool is_failure = follows_failed_program(i);
      const bool is_record = is_failure && check_patterns().recorded_failure.match(each.text);
      if (is_record) flags.insert(variable);
      is_recorded |= is_record;
      const bool is_note = each.is_message() || check_patterns().count.match(variable);
      count.has_other_effect |= jump.match(each.text) || (!is_failure && !is_note);
    }
    count.records += std::size_t{is_recorded};
  }
  // As in `if [ $rc = 0 ]; then ./verify || rc=1; fi`, or `[ $rc = 0 ] || exit 1` before a check.
  const auto last_check = std::ranges::find_last_if(statements_, [&](const Statement& each) {
                            return flags.contains(updated_variable(each.text));
                          }).begin();
  count.has_other_effect |= std::ranges::any_of(statements_, [&](const Statement& each) {
    const bool is_check = !each.keyword.empty() || !each.connector.empty();
    return each.condition && has_any_word(statements_[*each.condition].text, flags) &&
           !each.is_message() &&
           (is_check || (jump.match(each.text) && &each < std::to_address(last_check)));
  });
  return count;
}

bool ScriptSource::only_cleans_up(const sim::process::ExecutedProgram& step) const {
  static const LogPattern failed_exit("^exit +[1-9]");
  const auto cleans_up = [this](std::size_t call) {
    const Statement& own = statements_[call];
    const auto follows = [&](const Statement& each) {
      return each.text.starts_with("trap ")
                 ? &each == &own || (!own.function.empty() && has_word(each.text, own.function))
                 : &each > &own && own.keyword.empty() && own.connector.empty() &&
                       !own.text.contains("$(") && each.condition == own.condition &&
                       each.function == own.function && (own.condition || !own.function.empty()) &&
                       failed_exit.match(each.text);
    };
    return (own.is_in_report && own.condition) || std::ranges::any_of(statements_, follows);
  };
  const std::set<std::size_t> calls = named_calls_of(step);
  const auto is_direct = [&](std::size_t call) {
    return has_word(statements_[call].text, first_word(step_name(step)));
  };
  return std::ranges::any_of(calls, is_direct) &&
         std::ranges::all_of(calls | std::views::filter(is_direct), cleans_up);
}

bool ScriptSource::stops_at_first_failure() const {
  static const LogPattern later_exit("^exit +\"?\\$[^?]|^[A-Za-z_]+\\+=\\(");
  return !is_python_ && !statements_.empty() && !has_statement(check_patterns().recorded_failure) &&
         !has_statement(later_exit);
}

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
