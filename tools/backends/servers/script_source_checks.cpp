// Implements the part of ScriptSource that finds the checks which fail without a `FAIL:` line.

#include <algorithm>
#include <functional>
#include <span>
#include <utility>

#include "tools/backends/servers/script_failures.hpp"
#include "tools/backends/servers/script_source.hpp"
#include "tools/backends/servers/script_source_patterns.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {

using sim::process::ExecutedProgram;

// Sets the members of Statement that depend on other statements, and `reporters_`.
void ScriptSource::find_branches() {
  Words helpers;  // The functions that print a `FAIL:` line unconditionally.
  for (std::size_t begin = 0, end = 0; begin < statements_.size(); begin = end) {
    const Statement& first = statements_[begin];
    bool reports = false, is_silent = true;
    do {
      const Statement& each = statements_[end];
      const bool is_chained = end > begin && !statements_[end - 1].connector.empty();
      reports |= first.depth > 0 && !is_chained &&
                 (check_patterns().failure_text.match(each.text) ||
                  helpers.contains(first_word(each.text)));
      is_silent &= check_patterns().update.match(each.text) ||
                   check_patterns().ending.match(each.text) ||
                   check_patterns().quiet.match(each.text);
    } while (++end < statements_.size() && !statements_[end].begins_branch &&
             statements_[end].depth == first.depth && statements_[end].function == first.function);
    if (reports && !first.function.empty() &&
        (begin == 0 || statements_[begin - 1].function != first.function))
      helpers.insert(first.function);
    const std::optional<std::size_t> condition = condition_of_branch(begin);
    for (std::size_t i = begin; i < end; ++i) {
      Statement& each = statements_[i];
      const bool is_chained = i > 0 && !statements_[i - 1].connector.empty();
      each.is_in_report = reports;
      each.condition = is_chained ? condition_of_branch(i) : condition;
      each.is_silent =
          each.condition && !reports &&
          (is_chained && i > begin ? each.connector.empty() : is_silent) &&
          !statements_[*each.condition].is_message() &&
          !(statements_[*each.condition].condition && statements_[*each.condition].is_in_report);
    }
  }
  reporters_ = {"FAIL", "FAILED"};
  for (std::size_t count = 0; count != reporters_.size();) {
    count = reporters_.size();
    for (const Statement& each : statements_) {
      if (!each.function.empty() && has_any_word(each.text, reporters_))
        reporters_.insert(each.function);
    }
  }
}

// REQUIRES: statement `index` begins a branch, or follows a connector.
std::optional<std::size_t> ScriptSource::condition_of_branch(std::size_t index) const {
  for (std::size_t i = index; i-- > 0 && statements_[i].function == statements_[index].function;) {
    const Statement& each = statements_[i];
    const bool is_chained = i + 1 == index && !each.connector.empty();
    if (!is_chained && each.depth >= statements_[index].depth) continue;
    if (each.connector == "||" && each.is_message() && i > 0 &&
        statements_[i - 1].connector == "&&")
      return i - 1;  // As in `check && echo ok || status=1`.
    const bool is_condition =
        !each.keyword.empty() || !each.connector.empty() || each.text.starts_with("case ");
    return is_condition ? std::optional(i) : std::nullopt;
  }
  return std::nullopt;
}

// Returns the statements that have all words of the name of `step`.
std::vector<std::size_t> ScriptSource::mentions_of(const ExecutedProgram& step) const {
  const std::vector<std::string> words = split_at(step_name(step), ' ');
  std::vector<std::size_t> found;
  for (std::size_t i = 0; i < statements_.size(); ++i) {
    if (std::ranges::all_of(words, std::bind_front(&has_word, std::cref(statements_[i].text))))
      found.push_back(i);
  }
  return found;
}

bool ScriptSource::runs_only_after_failure(const ExecutedProgram& step) const {
  const std::vector<std::size_t> mentions = mentions_of(step);
  return !mentions.empty() && std::ranges::all_of(mentions, [this](std::size_t i) {
    return statements_[i].text.find("FAIL") != std::string::npos || statements_[i].is_in_report;
  });
}

// Returns true if statement `index` runs when its condition, as a whole, is false.
bool ScriptSource::is_else(std::size_t index) const {
  const std::size_t condition = *statements_[index].condition;
  const Statement& own = statements_[condition];
  if (!own.connector.empty())
    return own.connector == "||" ||
           (index > condition + 1 && statements_[condition + 1].connector == "||");
  return std::ranges::any_of(
      std::span(statements_).subspan(condition + 1, index - condition),
      [&](const Statement& each) { return each.begins_branch && each.depth == own.depth + 1; });
}

// Returns true if statement `index` runs only if the program of its condition has failed.
bool ScriptSource::follows_failed_program(std::size_t index) const {
  const std::size_t condition = *statements_[index].condition;
  const Statement& own = statements_[condition];
  const auto between = std::span(statements_).subspan(condition, index - condition + 1);
  const bool is_else =
      own.connector.empty()
          ? std::ranges::any_of(between.subspan(1), &Statement::begins_branch)
          : std::ranges::contains(between.first(between.size() - 1), "||", &Statement::connector);
  return is_else != own.is_negated && !check_patterns().test.match(own.text);
}

// Returns the variables that record failed checks for the exit code. A variable whose value leads
// to a `FAIL:` line only belongs to that check.
Words ScriptSource::status_variables() const {
  const CheckPatterns& patterns = check_patterns();
  Words endings, checks, variables;
  for (const Statement& each : statements_) {
    const bool is_ending = patterns.ending.match(each.text) || &each == &statements_.back();
    const bool is_check = each.text.starts_with("for ") ||
                          (has_any_word(each.text, reporters_) && !each.text.contains("FAILED"));
    if (!is_ending && !is_check) continue;
    (is_ending ? endings : checks)
        .merge(
            words_in(each.text + ' ' + (each.condition ? statements_[*each.condition].text : "")));
  }
  for (std::size_t i = 1; i < statements_.size(); ++i) {
    const Statement& each = statements_[i];
    const std::string name = updated_variable(each.text);
    const bool is_result =
        each.text.contains("$?") && has_any_word(statements_[i - 1].text, reporters_);
    const bool is_failure = patterns.recorded_failure.match(each.text).has_value();
    if (patterns.count.match(name) && !is_failure) continue;
    if (is_failure && each.is_in_report) variables.insert(name);
    if (endings.contains(name) &&
        (each.is_in_report || is_result || (is_failure && !checks.contains(name))))
      variables.insert(name);
  }
  return variables;
}

bool ScriptSource::expects_failure_of(const ExecutedProgram& step) const {
  static const LogPattern failed_exit("^exit +[1-9]");
  const std::vector<std::size_t> mentions = mentions_of(step);
  return !is_python_ && !mentions.empty() &&
         std::ranges::all_of(mentions, [this](std::size_t call) {
           const Statement& own = statements_[call];
           if (own.keyword == "!" && own.connector.empty()) return true;
           if ((own.keyword.empty() && own.connector != "&&") ||
               check_patterns().test.match(own.text))
             return false;
           for (std::size_t i = call + 1; i < statements_.size(); ++i) {
             const Statement& each = statements_[i];
             if (each.condition == call && !follows_failed_program(i) &&
                 (each.is_in_report || failed_exit.match(each.text)))
               return true;
           }
           return false;
         });
}

bool ScriptSource::exits_after(const ExecutedProgram& step) const {
  const std::set<std::size_t> calls = calls_of_test_program(step);
  return !calls.empty() && std::ranges::all_of(calls, [this](std::size_t call) {
    return call + 1 < statements_.size() && statements_[call + 1].condition == call &&
           follows_failed_program(call + 1) &&
           check_patterns().failed_exit.match(statements_[call + 1].text);
  });
}

bool ScriptSource::stops_at_errors() const {
  return has_statement(check_patterns().errexit) && !has_statement(check_patterns().no_errexit);
}

// Returns true if the status of statement `index` is not that of its `step`.
bool ScriptSource::loses_status(std::size_t index, const ExecutedProgram& step) const {
  const std::string& text = statements_[index].text;
  const std::size_t name = text.rfind(first_word(step_name(step)));
  const bool is_piped = text.find('|', name == text.npos ? 0 : name) != text.npos;
  const bool is_argument = text.contains("$(") && !check_patterns().update.match(text);
  return (is_piped && !has_pipefail()) || is_argument || text.ends_with('&');
}

bool ScriptSource::stops_at(const ExecutedProgram& step) const {
  const auto loses = [&](std::size_t call) { return loses_status(call, step); };
  return stops_at_errors() && std::ranges::none_of(possible_calls_of(step), loses);
}

bool ScriptSource::fails_silently_with(const ExecutedProgram& step, bool is_last) const {
  const CheckPatterns& patterns = check_patterns();
  const std::vector<std::size_t> mentions = mentions_of(step);
  const Words variables = mentions.empty() ? Words() : status_variables();
  return !mentions.empty() && std::ranges::all_of(mentions, [&](std::size_t i) {
    const Statement& each = statements_[i];
    if (loses_status(i, step)) return false;
    if (each.keyword.empty() && each.connector.empty())
      return is_last && each.function.empty() && stops_at_errors();
    for (std::size_t k = i + 1; k < statements_.size(); ++k) {
      const Statement& next = statements_[k];
      if (next.condition == i && next.is_silent && follows_failed_program(k) &&
          (patterns.failed_exit.match(next.text)
               ? is_last
               : variables.contains(updated_variable(next.text)) ||
                     (is_last && patterns.recorded_failure.match(next.text))))
        return true;
    }
    return false;
  });
}

// Returns true if the check at `index` only repeats one that has a `FAIL:` line: it calls a
// function that may print one, reads the status of such a call, or reads what a preceding message
// has read.
bool ScriptSource::repeats_reported_check(std::size_t index) const {
  constexpr std::size_t kDistanceMax = 6;
  const std::string& text = statements_[index].text;
  const bool reads_status = text.contains("$?") && index > 0;
  if (has_any_word(statements_[index - (reads_status ? 1 : 0)].text, reporters_)) return true;
  Words read = {"[", "[[", "test", "not",   "is",   "eq",    "ne",
                "0", "1",  "true", "false", "True", "False", "PASS"};
  bool has_message = false;
  for (std::size_t i = index - std::min(index, kDistanceMax); i < index; ++i) {
    const Statement& each = statements_[i];
    if (!check_patterns().failure_text.match(each.text) ||
        each.function != statements_[index].function)
      continue;
    has_message = true;
    read.merge(
        words_in(each.text + ' ' + (each.condition ? statements_[*each.condition].text : "")));
  }
  return has_message && std::ranges::includes(read, words_in(text));
}

// Returns false if the script cannot have ended at statement `index` after a `FAIL:` line: no check
// precedes it, or `output` has a text that only later statements have.
bool ScriptSource::may_have_ended_at(std::size_t index, const std::string& output) const {
  static const LogPattern value("\\$\\{?[A-Za-z0-9_?#]*}?|%.|\\\\.");
  const Statement& own = statements_[index];
  bool follows_check = !own.function.empty();
  std::string earlier;
  for (std::size_t i = 0; i < index; ++i) {
    const Statement &each = statements_[i], &next = statements_[i + 1];
    const bool stops = each.is_in_report && next.is_in_report && next.text.starts_with("exit");
    follows_check |= each.function.empty() && has_any_word(each.text, reporters_) && !stops;
    earlier += each.text + '\n';
  }
  for (const Statement& each : std::span(statements_).subspan(index + 1)) {
    if (!follows_check || each.function != own.function) break;
    if (!each.is_message() && !has_any_word(each.text, reporters_)) continue;
    std::string text = value.replace_all(each.text.substr(each.text.find(' ') + 1), "\"");
    std::ranges::replace(text, '\'', '"');
    for (std::string constant : split_at(text, '"')) {
      constant.erase(constant.find_last_not_of(' ') + 1);
      if (constant.size() >= 4 && output.contains(constant) && !earlier.contains(constant))
        return false;
    }
  }
  return follows_check;
}

// Returns true if statement `index` records the result of a comparison, as in `ok = ok and a == b`.
// `written` are the variables that hold the results of earlier checks.
bool ScriptSource::records_comparison(std::size_t index, const Words& written) const {
  const std::string& text = statements_[index].text;
  Words read = words_in(text);
  read.erase(updated_variable(text));
  return !statements_[index].condition && check_patterns().comparison.match(text) &&
         std::ranges::none_of(read, [&](auto& word) { return written.contains(word); }) &&
         (!text.contains("$?") || check_patterns().test.match(statements_[index - 1].text));
}

// Returns true if statement `index` may end the script with `code`, and prints nothing.
bool ScriptSource::is_silent_exit(std::size_t index, int code) const {
  const CheckPatterns& patterns = check_patterns();
  const Statement& own = statements_[index];
  if (const std::vector<std::string> parts = patterns.ending.groups(own.text); !parts.empty()) {
    return own.is_silent && parts[2] == std::to_string(code) &&
           (parts[1] == "exit" || reporters_.contains(own.function));
  }
  const bool is_bare_test = patterns.test.match(own.text) && !own.text.starts_with("case ") &&
                            !patterns.update.match(own.text) && own.keyword.empty() &&
                            own.connector.empty();
  return is_bare_test && code == 1 && own.function.empty() && stops_at_errors();
}

// Returns true if statement `index` counts a success for the exit code, and the opposite outcome of
// its check has no `FAIL:` line.
bool ScriptSource::counts_silent_success(std::size_t index) const {
  const Statement& own = statements_[index];
  const std::string name = updated_variable(own.text);
  if (!own.is_silent || !check_patterns().success_count.match(name)) return false;
  const auto decides_exit = [&](const Statement& each) {
    const bool is_ending = check_patterns().ending.match(each.text) || &each == &statements_.back();
    return is_ending && !each.is_message() &&
           has_word(each.text + ' ' + (each.condition ? statements_[*each.condition].text : ""),
                    name);
  };
  const auto reports_failure = [&](const Statement& each) {
    return (each.condition == own.condition || each.condition == index) &&
           has_any_word(each.text, reporters_);
  };
  const bool is_in_reporter = reporters_.contains(own.function);
  return !is_in_reporter && std::ranges::any_of(statements_, decides_exit) &&
         std::ranges::none_of(statements_, reports_failure) &&
         !repeats_reported_check(*own.condition);
}

std::optional<std::string> ScriptSource::silent_check(int code, const std::string& output) const {
  const Words variables = status_variables();
  Words written = variables, functions;
  std::size_t last_ending = 0;  // That statement reports the recorded failures.
  for (std::size_t i = 0; i < statements_.size(); ++i) {
    const Statement& each = statements_[i];
    functions.insert(each.function);
    if (each.is_in_report || reporters_.contains(each.function))
      written.insert(updated_variable(each.text));
    if (check_patterns().ending.match(each.text) || has_any_word(each.text, variables))
      last_ending = i;
  }
  // If the exit code counts the failures, it shows whether all of them have a line.
  const bool is_counted =
      code > 1 &&
      std::cmp_equal(code, std::ranges::count_if(split_at(output, '\n'), is_failed_check));
  for (std::size_t i = 1; i < statements_.size(); ++i) {
    const Statement& each = statements_[i];
    if (counts_silent_success(i)) return statements_[*each.condition].source;
    const bool is_update = variables.contains(updated_variable(each.text));
    if (is_update ? is_counted || !(each.is_silent || records_comparison(i, written))
                  : i >= last_ending || !is_silent_exit(i, code))
      continue;
    const std::size_t origin = each.is_silent ? *each.condition : i;
    const Statement& check = statements_[origin];
    const bool is_summary = (origin != i || !is_update) && has_any_word(check.text, variables);
    const bool is_observed =
        each.is_silent && follows_failed_program(i) && !functions.contains(first_word(check.text));
    if (!is_summary && !is_observed && !repeats_reported_check(origin) &&
        (is_update || may_have_ended_at(i, output)))
      return check.source;
  }
  return std::nullopt;
}

// A message with the word "fail" is a named check or a summary, and one in the same branch as a
// `FAIL:` line gives its details.
bool ScriptSource::has_unmarked_failure(const std::string& output) const {
  static const LogPattern message("^(echo|printf)( +-[en]+| +>&2)* +[\"']([^\"'$%\\\\]{4,})"),
      marked("[Ff]ail|FAIL");
  const Words variables = status_variables();
  for (std::size_t i = 1; i < statements_.size(); ++i) {
    const Statement &previous = statements_[i - 1], &record = statements_[i];
    const std::vector<std::string> parts = message.groups(previous.text);
    if (!parts.empty() && !marked.match(previous.text) && record.depth > 0 &&
        previous.depth == record.depth && !record.begins_branch &&
        (check_patterns().recorded_failure.match(record.text) ||
         variables.contains(updated_variable(record.text))) &&
        ('\n' + output).find('\n' + parts[3]) != std::string::npos && !record.is_in_report)
      return true;
  }
  return false;
}

}  // namespace ordeal::tools
