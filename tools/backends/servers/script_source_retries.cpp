// Implements the part of ScriptSource that decides whether a script retries a step.

#include <algorithm>
#include <functional>
#include <span>

#include "tools/backends/servers/script_source.hpp"
#include "tools/backends/servers/script_source_patterns.hpp"
#include "tools/backends/supervisor/shell_utilities.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

using sim::process::ExecutedProgram;

struct RetryPatterns {
  LogPattern assignment{"^(local +)?([A-Za-z_][A-Za-z0-9_]*)=(\\$\\(\\(.*\\)\\)|[^ (]*) *$"};
  // In these two, group 3 is the variable and group 4 its value.
  LogPattern definition{
      "^((local|export|readonly) +)?([A-Za-z_][A-Za-z0-9_]*)="
      "(\"[^\"(]*\"|'[^']*'|\\$?\\(\\(.*\\)\\)|\\(.*\\)|\\$\\{[^}]*}|[^ (]*)$"};
  LogPattern loop{"^((for) +)([A-Za-z_][A-Za-z0-9_]*) +in +(.*)$"};
  // Group 3 is the variable, and group 5 the word after it, if that is a constant.
  LogPattern variable_command{
      "^([A-Za-z_]+=[^ ]* +)*(eval +)?\"?\\$\\{?([A-Za-z0-9_@*]+)[^ ]*( +([A-Za-z./][^ $]*)( "
      "|$))?"};
  // Matches a statement that only inquires about a program.
  LogPattern inquiry{
      "^(command -[vV]|which|type|hash|test -[a-z]|\\[+ -[a-z]) |sh -n | "
      "--(version|help|collect-only)"};
  LogPattern positional{"\\$\\{?[1-9@*]"};
  LogPattern status{"\\$\\?|PIPESTATUS"};
  LogPattern jump{"^break([ \t]|$)|^(return|exit)( +[0\"$]|\\)?$)"};
  LogPattern end_of_loop{"^done([ \t<>|)]|$)"};
  // Matches a comparison that neither a success nor the usual failure satisfies.
  LogPattern unusual_status{"[^ ]+ *((-gt|>) *[1-9]|(-ge|>=|-eq| ==?) *([2-9]|1[0-9])|(-lt|<) *0)"};
  LogPattern filter{"\\| *(tee|cat|tail|sed)([ \t][^|]*)?$"}, pipe_status{"PIPESTATUS"};
  LogPattern end_of_block{"^(fi|esac|done)$"};
};

const RetryPatterns& retry_patterns() {
  static const RetryPatterns patterns;
  return patterns;
}

// Returns the command of `sh -c COMMAND`, or else `step`.
ExecutedProgram without_shell(ExecutedProgram step) {
  if (step.arguments.size() > 2 && runs_scripts(step.name) && step.arguments[1] == "-c" &&
      is_shell_utility(step.name))
    step.arguments = split_at(step.arguments.back(), ' ');
  return step;
}

}  // namespace

// Returns false if the script or its environment gives `variable` a value other than `step`.
bool ScriptSource::may_hold(const std::string& variable, const ExecutedProgram& step) const {
  const std::string name = split_at(step_name(step) + ' ', ' ').front();
  for (const std::string& each : environment_) {
    if (each.starts_with(variable + '=')) return has_word(each, name);
  }
  bool is_defined = false;
  for (const Statement& each : statements_) {
    const std::vector<std::string> parts = retry_patterns().definition.groups(each.text);
    if (parts.empty() || parts[3] != variable) continue;
    if (retry_patterns().positional.match(parts[4])) return true;
    is_defined = true;
  }
  return !is_defined;
}

// Returns the statements that name `step`: directly, or through functions and variables.
std::set<std::size_t> ScriptSource::named_calls_of(const ExecutedProgram& step) const {
  const RetryPatterns& patterns = retry_patterns();
  const std::vector<std::string> words = split_at(step_name(step), ' ');
  std::set<std::string> aliases;
  std::set<std::string> reused;  // The variables that have another value at this statement.
  std::set<std::size_t> calls;
  const auto names_step = [&](const std::string& text) {
    const auto has = std::bind_front(&has_word, std::cref(text));
    const auto has_alias = [&](const std::string& alias) {
      return !reused.contains(alias) && has(alias);
    };
    return std::ranges::any_of(aliases, has_alias) ||
           (has(words[0]) && (words.size() == 1 || has(words[1]) || text.contains('$')));
  };
  for (std::size_t count = SIZE_MAX; !words.empty() && count != aliases.size();) {
    count = aliases.size();
    reused.clear();
    for (std::size_t i = 0; i < statements_.size(); ++i) {
      const Statement& each = statements_[i];
      std::vector<std::string> variable = patterns.definition.groups(each.text);
      const bool is_named = !each.is_message() && !patterns.inquiry.match(each.text) &&
                            names_step(variable.empty() ? each.text : variable[4]);
      if (!variable.empty() && is_named) reused.erase(variable[3]);
      if (!variable.empty() && !is_named && each.depth == 0) reused.insert(variable[3]);
      if (!is_named) continue;
      if (variable.empty()) variable = patterns.loop.groups(each.text);
      if (variable.empty()) calls.insert(i);
      const std::string& alias = variable.empty() ? each.function : variable[3];
      if (!alias.empty()) aliases.insert(alias);
    }
  }
  return calls;
}

// Returns the statements that may run `step`. Besides named_calls_of(), these are the commands in
// variables, as in a helper such as `retry` that has the step as its argument.
std::set<std::size_t> ScriptSource::calls_of(const ExecutedProgram& step) const {
  const std::string command_line = joined(step.arguments, " ");
  std::set<std::size_t> calls = named_calls_of(step);
  for (std::size_t count = SIZE_MAX; !step.arguments.empty() && count != calls.size();) {
    count = calls.size();
    for (std::size_t i = 0; i < statements_.size(); ++i) {
      const Statement& each = statements_[i];
      const std::vector<std::string> parts = retry_patterns().variable_command.groups(each.text);
      if (parts.empty() || !has_word(command_line, parts[5].empty() ? step.arguments[0] : parts[5]))
        continue;
      const auto passes_step = [&](std::size_t call) {
        return has_word(statements_[call].text, each.function);
      };
      if (!parts[5].empty() || (each.function.empty() ? may_hold(parts[3], step)
                                                      : std::ranges::any_of(calls, passes_step)))
        calls.insert(i);
    }
  }
  return calls;
}

// Returns named_calls_of(), or else the statements that may run `step` without naming it, as
// `python3 "$1"` does.
std::set<std::size_t> ScriptSource::possible_calls_of(const ExecutedProgram& step) const {
  std::set<std::size_t> calls = named_calls_of(step);
  if (!calls.empty()) return calls;
  calls = calls_of(step);
  const std::string program = step.arguments.empty() ? step.name : step.arguments.front();
  for (std::size_t i = 0; i < statements_.size(); ++i) {
    const Statement& each = statements_[i];
    if (!each.is_message() && each.text.contains('$') &&
        has_word(each.text, program.substr(program.rfind('/') + 1)))
      calls.insert(i);
  }
  return calls;
}

// Returns the statement at which the step of `call` may be repeated: the next call, or the end of
// its loop. Returns nothing if its function or the script ends first.
std::optional<std::size_t> ScriptSource::repetition_of(std::size_t call,
                                                       const std::set<std::size_t>& calls) const {
  int inner_loops = 0;
  for (std::size_t i = call + 1; i < statements_.size(); ++i) {
    const Statement& each = statements_[i];
    if (each.function != statements_[call].function) break;
    if (calls.contains(i) || (retry_patterns().end_of_loop.match(each.text) && inner_loops-- == 0))
      return i;
    inner_loops += int{each.text.starts_with("for ") ||
                       (each.is_in_loop_condition() && statements_[i - 1].connector.empty())};
  }
  return std::nullopt;
}

// Returns true if the status of `call` can keep the script from repeating its step.
bool ScriptSource::decides_repetition(std::size_t call, const std::set<std::size_t>& calls) const {
  const RetryPatterns& patterns = retry_patterns();
  const Statement& own = statements_[call];
  const std::optional<std::size_t> end = repetition_of(call, calls);
  if (!end) return false;
  const Statement& next = statements_[call + 1];
  if (patterns.filter.match(own.text) && !has_pipefail() && !next.text.contains("PIPESTATUS"))
    return false;
  if (own.is_in_loop_condition()) return true;
  const bool is_condition = !own.keyword.empty() || !own.connector.empty();
  if (!is_condition && (!patterns.status.match(next.text) || next.is_message())) return false;
  std::set<std::string> results;  // The variables whose values depend on the status.
  const auto has_status = [&](const Statement& each) {
    const bool precedes_jump = &each != &statements_.back() && patterns.jump.match((&each)[1].text);
    const std::string text =
        precedes_jump ? patterns.unusual_status.replace_all(each.text, "") : each.text;
    return (&each == &next && patterns.status.match(text)) ||
           std::ranges::any_of(results, std::bind_front(&has_word, std::cref(text)));
  };
  bool is_controlled = is_condition;  // The status decides whether statement `i` runs.
  bool may_continue = false;          // The status decides whether a `continue` skips the rest.
  for (std::size_t i = call + 1; i <= *end; ++i) {
    const Statement& each = statements_[i];
    is_controlled &= each.depth > own.depth || !statements_[i - 1].connector.empty();
    may_continue |= is_controlled && each.text == "continue";
    is_controlled |= may_continue;
    if (is_controlled && (calls.contains(i) || patterns.jump.match(each.text))) return true;
    const std::vector<std::string> assigned = patterns.assignment.groups(each.text);
    if (!assigned.empty() && (is_controlled || has_status(each))) results.insert(assigned[2]);
    is_controlled |= assigned.empty() && !each.is_message() && has_status(each);
  }
  return !calls.contains(*end) &&
         std::ranges::any_of(std::span(statements_).first(call), [&](const Statement& each) {
           return each.is_in_loop_condition() && has_status(each);
         });
}

bool ScriptSource::may_retry(const ExecutedProgram& step) const {
  static const LogPattern varying_input("^[^(<]*< *\"?\\$");
  const std::set<std::size_t> calls = calls_of(without_shell(step));
  return std::ranges::any_of(calls, [&](std::size_t call) {
    return !varying_input.match(statements_[call].text) && decides_repetition(call, calls);
  });
}

// Returns true if a variable gets the status of `call`, and is not read before the repetition.
bool ScriptSource::overwrites_status(std::size_t call, const std::set<std::size_t>& calls) const {
  const std::optional<std::size_t> end = repetition_of(call, calls);
  const std::vector<std::string> saved =
      end ? retry_patterns().assignment.groups(statements_[call + 1].text)
          : std::vector<std::string>();
  if (saved.empty() || saved[3] != "$?" || calls.contains(*end) || decides_repetition(call, calls))
    return false;
  return std::ranges::none_of(std::span(statements_).subspan(call + 2, *end - call - 1),
                              [&](const Statement& each) { return has_word(each.text, saved[2]); });
}

// The status of a last statement is not discarded: it becomes that of the function, block or
// script.
bool ScriptSource::discards_statuses(const std::set<std::size_t>& calls) const {
  const RetryPatterns& patterns = retry_patterns();
  const auto is_discarded = [&](std::size_t call) {
    const Statement& own = statements_[call];
    if (overwrites_status(call, calls)) return true;
    if (own.text.ends_with('&') || own.text.contains("$(")) return false;
    if (patterns.filter.match(own.text) && !has_pipefail())
      return !has_statement(patterns.pipe_status);
    const auto next = std::find_if(
        statements_.begin() + static_cast<std::ptrdiff_t>(call) + 1, statements_.end(),
        [&](const Statement& each) { return !patterns.end_of_block.match(each.text); });
    if (!own.keyword.empty() || next == statements_.end() || next->begins_branch ||
        patterns.status.match(next->text) || next->text.starts_with('}'))
      return false;
    return own.connector.empty()
               ? next[-1].connector.empty()
               : own.connector == "||" && next->is_message() && next->depth == own.depth;
  };
  return !calls.empty() && std::ranges::all_of(calls, is_discarded);
}

bool ScriptSource::discards_status_of(const ExecutedProgram& step) const {
  return discards_statuses(named_calls_of(without_shell(step)));
}

// A loop over test programs may not name them.
std::set<std::size_t> ScriptSource::calls_of_test_program(const ExecutedProgram& step) const {
  std::set<std::size_t> calls = possible_calls_of(step);
  for (std::size_t i = 0; calls.empty() && i < statements_.size(); ++i) {
    if (statements_[i].text.starts_with("./$")) calls.insert(i);
  }
  return calls;
}

// Returns true if `call` ends a branch, and the statement after all branches reads its status.
bool ScriptSource::is_status_read_after_branch(std::size_t call) const {
  int depth = statements_[call].depth;
  bool is_in_other_branch = false;
  for (const Statement& each : std::span(statements_).subspan(call + 1)) {
    if (each.depth < depth && (each.text == "fi" || each.text == "esac")) {
      depth = each.depth;
      is_in_other_branch = false;
    } else if (!(is_in_other_branch |= each.begins_branch || each.keyword == "elif")) {
      return retry_patterns().status.match(each.text).has_value();
    }
  }
  return false;
}

// The last statement of a function passes its status on to a caller that may test it. A script that
// expects the crash may search its message instead.
bool ScriptSource::overlooks_failure_of(const ExecutedProgram& step) const {
  static const LogPattern piped_search("(2>&1 *\\||\\|&) *grep "),
      crash_search("grep .*([Aa]ssert|[Aa]bort|[Ss]eg(mentation|fault)|panic)");
  const std::set<std::size_t> calls = calls_of_test_program(step);
  return !is_python_ && !calls.empty() && !stops_at(step) &&
         std::ranges::all_of(calls, [this](std::size_t call) {
           const Statement& own = statements_[call];
           const bool is_searched = piped_search.match(own.text) || has_statement(crash_search);
           const bool only_reports = own.connector == "&&" && call + 1 < statements_.size() &&
                                     statements_[call + 1].is_message() &&
                                     statements_[call + 1].connector.empty();
           return !is_searched && !is_status_tested(call) && !is_status_read_after_branch(call) &&
                  (own.connector.empty() || only_reports) && own.function.empty() &&
                  !own.text.ends_with('&') && !own.text.contains("$(") &&
                  !has_statement(retry_patterns().pipe_status);
         });
}

bool ScriptSource::only_logs_output_of(const ExecutedProgram& step) const {
  static const LogPattern logger(
      "\\|&? *(tee( +-a)? +\"?([^ |\"]+)\"?|(cat|sed|tail|ts)( [^|>]*)?)$"),
      shows("^(cat|cp|echo|mv|rm|tail) [^|]*$|^: *>");
  return std::ranges::all_of(calls_of_test_program(step), [this](std::size_t call) {
    const std::vector<std::string> parts = logger.groups(statements_[call].text);
    const auto examines_copy = [&](const Statement& each) {
      return each.text.contains(parts[3]) && !shows.match(each.text) && !logger.match(each.text);
    };
    return !parts.empty() &&
           (parts[3].empty() ||
            std::ranges::none_of(std::span(statements_).subspan(call), examines_copy));
  });
}

bool ScriptSource::discards_status_of_jobs() const {
  static const LogPattern all_jobs("^wait( +[0-9&]?>.*)?$"), one_job("^wait +[^0-9&> ]");
  static const LogPattern subshell("\\)\"?$");
  const auto tests_subshell = [this](const Statement& each) {  // It looks like a job from outside.
    return subshell.match(each.text) && has_any_word(each.text, reporters_) &&
           (!each.connector.empty() ||
            is_status_tested(static_cast<std::size_t>(&each - statements_.data())));
  };
  return has_statement(all_jobs) && !has_statement(one_job) &&
         std::ranges::none_of(statements_, tests_subshell);
}

// `||` after a group or a subshell shows that any of its commands may fail.
bool ScriptSource::is_status_tested(std::size_t index) const {
  const Statement& own = statements_[index];
  std::size_t last = index;  // The last statement of the group, which is "}" if there is one.
  while (own.depth > 0 && last + 1 < statements_.size() && statements_[last].depth >= own.depth &&
         (statements_[last + 1].depth >= own.depth || statements_[last + 1].text.starts_with('}')))
    ++last;
  if (last != index && statements_[last].text.ends_with('&') && is_job_tested(last)) return true;
  return !own.keyword.empty() || own.connector == "||" || statements_[last].connector == "||" ||
         (index + 1 < statements_.size() &&
          retry_patterns().status.match(statements_[index + 1].text));
}

// Returns true if the script tests a `wait` for the background job of `call`, or passes the job to
// a function. The status of `wait` is that of its last operand. A handler of a signal, which waits
// for all jobs, is in another function.
bool ScriptSource::is_job_tested(std::size_t call) const {
  static const LogPattern assignment("([A-Za-z_][A-Za-z0-9_]*)=\"?\\$\\{?!"),
      latest_job("\\$\\{?!|^wait +(-n|\"?%|\"?\\$\\()"), redirection(" +[0-9&]?>.*");
  std::set<std::string> holders;  // The variables that have the job's id.
  bool is_latest = true;
  for (std::size_t i = call + 1; i < statements_.size(); ++i) {
    const Statement& each = statements_[i];
    if (!each.function.empty() && each.function != statements_[call].function) continue;
    is_latest &= !each.text.ends_with('&');
    if (const auto name = assignment.match(each.text)) {
      holders.erase(*name);
      if (is_latest) holders.insert(*name);
    }
    const std::vector<std::string> words = split_at(redirection.replace_all(each.text, ""), ' ');
    if (words.size() < 2 ||
        (!(is_latest && latest_job.match(each.text)) &&
         std::ranges::none_of(holders, std::bind_front(&has_word, std::cref(words.back())))))
      continue;
    if (words[0] == "wait" && words.size() > 2 && !is_latest) continue;  // It may never end.
    if (words[0] == "wait" ? is_status_tested(i) || !each.connector.empty()
                           : std::ranges::contains(statements_, words[0], &Statement::function))
      return true;
  }
  return false;
}

// A function that gets the step as its arguments may test it, and so may a condition on its output.
bool ScriptSource::leaves_unchecked(const ExecutedProgram& step) const {
  const auto is_in_foreground = [this](std::size_t i) {
    return !statements_[i].text.ends_with('&');
  };
  std::set<std::size_t> calls = possible_calls_of(step);  // Several commands may have one name.
  if (step.ignores_interrupt && !std::ranges::all_of(calls, is_in_foreground)) {
    std::erase_if(calls, [&, all = calls](std::size_t i) {
      return is_in_foreground(i) && std::ranges::none_of(all, [&](std::size_t call) {
               return !is_in_foreground(call) &&
                      has_word(statements_[call].text, statements_[i].function);
             });
    });
  }
  std::set<std::string> wrappers;  // The functions that do not name the step themselves.
  for (const Statement& each : statements_) wrappers.insert(each.function);
  for (const std::size_t call : calls) wrappers.erase(statements_[call].function);
  const auto is_tested = [&](std::size_t call) {
    const std::string& text = statements_[call].text;
    return (is_in_foreground(call) ? is_status_tested(call) : is_job_tested(call)) ||
           wrappers.contains(text.substr(0, text.find(' ')));
  };
  const auto is_untested_substitution = [&](std::size_t call) {
    static const LogPattern assignment("([A-Za-z_0-9]+)=\"?\\$\\(");
    const std::optional<std::string> name = assignment.match(statements_[call].text);
    if (!name) return false;
    const LogPattern with_default("\\$\\{" + *name + ":?[-=]");
    return std::ranges::none_of(statements_, [&](const Statement& each) {
      const bool decides =
          !each.keyword.empty() || !each.connector.empty() || each.text.starts_with("case ");
      return (decides && has_word(each.text, *name)) || with_default.match(each.text);
    });
  };
  const bool is_job =
      step.ignores_interrupt || (!calls.empty() && std::ranges::none_of(calls, is_in_foreground));
  return std::ranges::none_of(calls, is_tested) &&
         (is_job || discards_statuses(possible_calls_of(without_shell(step))) ||
          std::ranges::any_of(calls, is_untested_substitution));
}

}  // namespace ordeal::tools
