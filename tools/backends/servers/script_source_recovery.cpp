// Implements the part of ScriptSource that decides whether a script may rightly succeed after it
// has printed a failed check.

#include <algorithm>
#include <cctype>
#include <cstdlib>
#include <span>

#include "tools/backends/servers/script_expressions.hpp"
#include "tools/backends/servers/script_source.hpp"
#include "tools/backends/servers/script_source_patterns.hpp"

namespace ordeal::tools {
namespace {

struct RecoveryPatterns {
  LogPattern jump{"^break( |$)|^(return|exit)( +[0$]|$)"};
  LogPattern failed_return{"^return +[^0]|^false$"};
  LogPattern failed_ending{"^exit +[^0]|^echo (raise|assert)"};
  LogPattern limit{" -[lg][te] |[<>]|^(true|:|read|IFS=|for |\\[ +True )"};
  LogPattern end_of_loop{"^done([ \t<>|)&]|$)"};
  LogPattern python_call{"^command +(not +)?"}, negated_call{"^command +not "};
};

const RecoveryPatterns& recovery_patterns() {
  static const RecoveryPatterns patterns;
  return patterns;
}

}  // namespace

// Follows the statements that may have printed a line to their callers, until a loop or a condition
// excuses the line.
class ScriptSource::Recovery {
 public:
  Recovery(const ScriptSource& source, const std::string& line)
      : source_(source), all_(source.statements_), line_(line) {}

  std::optional<std::size_t> tolerance() {
    std::vector<std::size_t> origins;
    for (std::size_t i = 0; i < all_.size(); ++i) {
      const std::string& text = all_[i].text;
      const bool has_mark =
          line_.starts_with("not ok")
              ? text.contains("not ok")
              : text.contains("FAIL") && check_patterns().failure_text.match(text);
      if (has_mark && all_[i].keyword.empty() &&
          (MessageText(text.substr(text.find(' ') + 1), false).fits(line_) ||
           has_failure_message(text, line_)))
        origins.push_back(i);
    }
    if (origins.empty()) return std::nullopt;
    for (const std::size_t i : most_similar(origins)) follow(i, all_[i].condition, false);
    return tolerances_.empty() ? 0 : std::ranges::min(tolerances_);
  }

 private:
  struct Loop {
    std::size_t begin, last_condition, end;
  };

  // Returns those of `indexes` whose statements have the most words of the line.
  std::vector<std::size_t> most_similar(std::vector<std::size_t> indexes) const {
    const Words printed = words_in(line_);
    const auto score = [&](std::size_t i) {
      return std::ranges::count_if(words_in(all_[i].text),
                                   [&](auto& word) { return printed.contains(word); });
    };
    if (indexes.empty()) return indexes;
    const auto best = score(std::ranges::max(indexes, {}, score));
    std::erase_if(indexes, [&](std::size_t i) { return score(i) < best; });
    return indexes;
  }

  std::string callee_of(std::size_t index) const {
    std::string text = recovery_patterns().python_call.replace_all(all_[index].text, "");
    std::erase(text, ')');
    return first_word(text);
  }

  std::vector<std::size_t> callers_of(const std::string& function) const {
    std::vector<std::size_t> calls;
    for (std::size_t i = 0; !function.empty() && i < all_.size(); ++i) {
      if (all_[i].function != function && has_word(all_[i].text, function)) calls.push_back(i);
    }
    return calls;
  }

  // Statement `index` prints the line, or calls a function that does, if its `check` has failed.
  // `can_fail` is true if that function has a status that shows the failure.
  void follow(std::size_t index, std::optional<std::size_t> check, bool can_fail) {
    if (!visited_.insert(index).second || std::ranges::contains(tolerances_, 0U)) return;
    for (const Loop& loop : loops_) {
      if (index < loop.begin || index >= loop.end) continue;
      if (const auto count = tolerance_in(loop, index, check >= loop.begin ? check : std::nullopt))
        return tolerances_.push_back(*count);
    }
    if (const std::size_t count = can_fail ? tolerance_of_call(index) : 0)
      return tolerances_.push_back(count);
    const std::string& function = all_[index].function;
    const std::vector<std::size_t> calls = callers_of(function);
    // The script has succeeded, so a call whose failure would have ended it did not print the line.
    if (calls.empty() && !(can_fail && fails_script(index))) tolerances_.push_back(0);
    for (const Statement& each : all_) {
      if (function.empty() || each.function != function) continue;
      can_fail |= recovery_patterns().failed_return.match(each.text) ||
                  recovery_patterns().failed_ending.match(each.text);
      results_.insert(updated_variable(each.text));
    }
    for (const std::size_t call : most_similar(calls)) {
      const std::string callee = callee_of(call);
      const auto helper_call = std::ranges::find_if(all_, [&](const Statement& each) {
        return each.function == callee && each.function != function &&
               (each.text.starts_with("\"$") || each.text.starts_with('$'));
      });  // As in `retry 3 check`.
      const std::size_t next =
          helper_call != all_.end() ? static_cast<std::size_t>(helper_call - all_.begin()) : call;
      follow(next, check || can_fail ? next : all_[next].condition, can_fail);
    }
  }

  // Returns true if the script fails whenever `call` does.
  bool fails_script(std::size_t call) const {
    const Statement& own = all_[call];
    if (own.is_message()) return own.text.starts_with("echo assert");
    if (own.keyword.empty() && own.connector.empty())
      return source_.stops_at_errors() || call + 1 == all_.size() ||
             all_[call + 1].text == "exit $?";
    return std::ranges::any_of(all_, [&](const Statement& each) {
      return each.condition == call && ends_in_failure(each);
    });
  }

  bool ends_in_failure(const Statement& statement) const {
    const auto ends = [&](const Statement& each) {
      return each.function == first_word(statement.text) && !each.condition &&
             recovery_patterns().failed_ending.match(each.text);
    };
    return recovery_patterns().failed_ending.match(statement.text) ||
           (statuses_.contains(updated_variable(statement.text)) &&
            !statement.text.ends_with("=0")) ||
           std::ranges::any_of(all_, ends);
  }

  // A script may expect `call` to fail, or try again if it does.
  std::size_t tolerance_of_call(std::size_t call) {
    const Statement& own = all_[call];
    const bool is_negated = own.is_negated || recovery_patterns().negated_call.match(own.text);
    if ((own.keyword == "!" && own.connector.empty()) || own.text.starts_with("echo assert not "))
      return SIZE_MAX;
    if (call + 1 < all_.size() && all_[call + 1].text.contains("$?") &&
        check_patterns().test.match(all_[call + 1].text) && fails_script(call + 1))
      return SIZE_MAX;
    for (std::size_t i = call + 1; i < all_.size() && !own.is_in_loop_condition(); ++i) {
      if (all_[i].condition != call) continue;
      if (source_.is_else(i) == is_negated) {
        if (all_[i].is_in_report || ends_in_failure(all_[i])) return SIZE_MAX;
      } else if (callee_of(i) == callee_of(call) ||
                 (all_[i].connector == "||" && fails_script(i))) {
        visited_.insert(i);
        const std::size_t later = fails_script(i) ? SIZE_MAX : tolerance_of_call(i);
        return later == SIZE_MAX ? later : later + 1;
      }
    }
    return 0;
  }

  // Returns each loop before those that contain it.
  std::vector<Loop> find_loops() const {
    std::vector<Loop> loops, open;
    for (std::size_t i = 0; i < all_.size(); ++i) {
      const Statement& each = all_[i];
      if (!open.empty() && open.back().last_condition + 1 == i && !all_[i - 1].connector.empty()) {
        open.back().last_condition = i;
      } else if (each.text.starts_with("for ") || each.is_in_loop_condition()) {
        open.push_back({i, i, i});
      } else if (!open.empty() && recovery_patterns().end_of_loop.match(each.text)) {
        open.back().end = i;
        loops.push_back(open.back());
        open.pop_back();
      }
    }
    return loops;
  }

  // Returns the variables that hold the outcome of `check`.
  Words results_of(const Loop& loop, std::size_t check) const {
    Words results = results_;
    for (std::size_t i = loop.begin + 1; i < loop.end; ++i) {
      const Statement& each = all_[i];
      const std::string name = updated_variable(each.text);
      const bool is_counter =
          each.text.contains('+') && has_word(each.text.substr(each.text.find('=') + 1), name);
      if (each.condition == check || (i == check + 1 && each.text.contains("$?")) ||
          (!is_counter && has_word(all_[check].text, name)))
        results.insert(name);
    }
    results.erase("");
    return results;
  }

  // A loop retries a check if the success of that check ends it. Otherwise it takes samples, and
  // the result is empty.
  std::optional<std::size_t> tolerance_in(const Loop& loop, std::size_t index,
                                          std::optional<std::size_t> check) const {
    const Words results = results_of(loop, check.value_or(index));
    bool has_limit = false, is_retry = false;
    for (std::size_t i = loop.begin; i < loop.end; ++i) {
      const Statement& each = all_[i];
      if (i <= loop.last_condition) {
        const bool is_limit = recovery_patterns().limit.match(each.text).has_value();
        has_limit |= is_limit;
        is_retry |= !is_limit && (!check || check == i || has_any_word(each.text, results));
      } else if (recovery_patterns().jump.match(each.text)) {
        has_limit = true;
        if (each.is_in_report || (i == index + 1 && index != check && !each.begins_branch))
          continue;
        is_retry |= !(each.condition >= loop.begin) || each.condition == check ||
                    (!check && i < index) || has_any_word(all_[*each.condition].text, results);
      }
    }
    if (!is_retry) return std::nullopt;
    if (!has_limit && !(check > loop.last_condition)) return SIZE_MAX;
    return fails_at_end(loop) ? SIZE_MAX : std::max<std::size_t>(attempts_of(loop), 1) - 1;
  }

  // Returns true if the script fails when it gives up: just after the loop, or depending on a
  // variable of the loop.
  bool fails_at_end(const Loop& loop) const {
    Words variables = results_;
    if (all_[loop.begin].text.starts_with("for "))
      variables.insert(first_word(all_[loop.begin].text.substr(4)));
    for (std::size_t i = loop.begin; i < loop.end; ++i)
      variables.insert(updated_variable(all_[i].text));
    variables.erase("");
    constexpr std::size_t kDistanceMax = 4;
    const auto body = std::span(all_).subspan(loop.begin, loop.end - loop.begin);
    for (std::size_t i = loop.begin; i < all_.size(); ++i) {
      const Statement& each = all_[i];
      if (each.function != all_[loop.begin].function) break;
      const bool is_conditional = each.condition >= loop.begin;
      const bool reads_variable =
          each.text.starts_with("exit $") || each.text.starts_with("return $");
      const bool is_tied =
          is_conditional
              ? has_any_word(all_[*each.condition].text, variables) ||
                    (i < loop.end && check_patterns().test.match(all_[*each.condition].text))
          : reads_variable ? has_any_word(each.text, variables)
                           : i <= loop.end + kDistanceMax;
      const bool is_final_check =
          i > loop.end &&
          (check_patterns().test.match(each.text)
               ? has_any_word(each.text, variables)
               : !each.is_message() && std::ranges::contains(body, each.text, &Statement::text)) &&
          fails_script(i);
      const std::vector<std::size_t> calls = recovery_patterns().failed_return.match(each.text)
                                                 ? callers_of(each.function)
                                                 : std::vector<std::size_t>();
      const bool fails_caller = !calls.empty() && std::ranges::all_of(calls, [this](auto call) {
        return fails_script(call);
      });
      if (is_final_check || (is_tied && (ends_in_failure(each) || fails_caller))) return true;
    }
    return false;
  }

  // Returns the number in a literal, in the definition of a variable, or in the first call of
  // `function` if `name` stands for its parameter. Returns 0 if there is none.
  std::size_t value_of(const std::string& name, const std::string& function) const {
    static const LogPattern number("(^|[ \"]|:-)([0-9]+)"), parameter("^\"?\\$\\{?[1-9]");
    const auto definition = std::ranges::find_if(all_, [&](const Statement& each) {
      return has_word(each.text, name) && each.text.contains(name + '=');
    });
    std::string value = name;
    if (definition != all_.end())
      value = definition->text.substr(definition->text.find(name + '=') + name.size() + 1);
    if (const auto calls = callers_of(function); parameter.match(value) && !calls.empty())
      value = all_[calls.front()].text;
    const std::vector<std::string> parts = number.groups(value);
    return parts.empty() ? 0 : std::strtoull(parts[2].c_str(), nullptr, 10);
  }

  // Returns 0 unless the source states the number.
  std::size_t attempts_of(const Loop& loop) const {
    static const LogPattern bound(
        "(seq( +1)?|\\{1\\.\\.|range|-l[te]|-ge|-eq|<=?) *\"?\\$?\\{?([A-Za-z_0-9]+)"),
        range("range +([A-Za-z_0-9]+)  +([A-Za-z_0-9]+)"), list("^for [^ ]+ +in +([^$*({]+)$");
    for (const Statement& each : std::span(all_).subspan(loop.begin, loop.end - loop.begin)) {
      if (const auto parts = range.groups(each.text); !parts.empty()) {
        const std::size_t end = value_of(parts[2], each.function);
        return end - std::min(value_of(parts[1], each.function), end);
      }
      if (const auto parts = bound.groups(each.text); !parts.empty()) {
        const bool is_parameter =
            parts[0].contains('$') && parts[3].size() == 1 && std::isdigit(parts[3][0]) != 0;
        return value_of((is_parameter ? "$" : "") + parts[3], each.function);
      }
      if (const auto words = list.match(each.text)) return split_at(*words, ' ').size();
    }
    return 0;
  }

  const ScriptSource& source_;
  const std::vector<Statement>& all_;
  const std::string& line_;
  const std::vector<Loop> loops_ = find_loops();
  const Words statuses_ = source_.status_variables();
  Words results_;  // The variables that the functions on the way have set.
  std::set<std::size_t> visited_;
  std::vector<std::size_t> tolerances_;
};

std::optional<std::size_t> ScriptSource::tolerance_of(const std::string& line) const {
  return Recovery(*this, line).tolerance();
}

bool ScriptSource::exits_with(const sim::process::ExecutedProgram& step) const {
  const std::vector<std::size_t> calls = mentions_of(step);
  const auto ends = [&](std::size_t i) {
    const Statement& own = statements_[i];
    if (std::ranges::contains(statements_, first_word(own.text), &Statement::function))
      return false;
    const auto reports_record = [&](const Statement& each) {
      return each.text.contains("not ok") && each.condition > i &&
             has_word(statements_[*each.condition].text, updated_variable(statements_[i + 1].text));
    };
    const auto reads_record = [&](const Statement& each) {
      return each.text.starts_with("exit") &&
             has_word(each.text, updated_variable(statements_[i + 1].text));
    };
    if (own.connector == "||" && i + 1 < statements_.size())
      return statements_[i + 1].is_silent && !updated_variable(statements_[i + 1].text).empty() &&
             std::ranges::any_of(statements_, reads_record) &&
             std::ranges::none_of(statements_, reports_record);
    return own.keyword.empty() && own.connector.empty() && own.function.empty() &&
           !loses_status(i, step) && (i + 1 == statements_.size() || stops_at_errors());
  };
  return (!calls.empty() && std::ranges::all_of(calls, ends)) || exits_after(step);
}

std::optional<std::string> ScriptSource::exit_message(const std::string& output) const {
  static const LogPattern message("^(echo|printf)( +-[en]+| +>&2)* +f?[\"']([^\"'$%{\\\\]{4,})"),
      summary("^#|[Ff]ail|FAIL|[Tt]ests|[Cc]hecks|not ok");
  for (std::size_t i = 1; i < statements_.size(); ++i) {
    const Statement &own = statements_[i - 1], &next = statements_[i];
    const auto is_report = [&](const Statement& each) {
      const bool records_test = each.condition || each.text.contains('+') ||
                                each.text.ends_with("=1") || !each.function.empty();
      return (each.condition == own.condition && each.text.contains("not ok")) ||
             (records_test && !updated_variable(each.text).empty() &&
              has_word(statements_[*own.condition].text, updated_variable(each.text)));
    };
    const std::vector<std::string> parts = message.groups(own.text);
    if (parts.empty() || !own.condition || next.condition != own.condition || next.begins_branch ||
        !recovery_patterns().failed_ending.match(next.text) ||
        std::ranges::any_of(statements_, is_report))
      continue;
    for (const std::string& line : split_at(output, '\n')) {
      if (line.starts_with(parts[3]) && !summary.match(line)) return line;
    }
  }
  return std::nullopt;
}

}  // namespace ordeal::tools
