#include "tools/backends/servers/script_source.hpp"

#include <algorithm>
#include <functional>
#include <utility>

#include "tools/backends/servers/shell_utilities.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

using sim::process::ExecutedProgram;

struct ShellPatterns {
  LogPattern prefix{"^[ \t]*((if|elif|while|until|then|else|do|time|!)([ \t]|$)|\\{([ \t]|$)|\\()"};
  LogPattern function{"^[ \t]*(function +([-A-Za-z0-9_]+)( *\\(\\))?|([-A-Za-z0-9_]+) *\\(\\))"};
  LogPattern end_of_block{"^(fi|esac|})([ \t]|$)"};
  LogPattern message{"^(echo|printf|true|:)([ \t]|$)"};
  LogPattern assignment{"^(local +)?([A-Za-z_][A-Za-z0-9_]*)=(\\$\\(\\(.*\\)\\)|[^ (]*) *$"};
  LogPattern variable_command{"^([A-Za-z_]+=[^ ]* +)*(eval +)?\"?\\$[^(]"};
  LogPattern status{"\\$\\?|PIPESTATUS"},
      jump{"^(break|continue)([ \t]|$)|^(return|exit)( +[0\"$]|\\)?$)"};
  LogPattern filter{"\\| *(tee|cat|tail|sed)([ \t][^|]*)?$"}, pipefail{"pipefail"};
  LogPattern errexit{"^(set |(/[a-z/]*)?(ba|da)?sh )?-[a-z]*e|^set -o errexit"},
      no_errexit{"^set \\+[a-z]*e"};
  // Matches e.g. "status=1" and "((failed++))", but not a count of the checks that have passed.
  LogPattern recorded_failure{
      "^(\\(\\( "
      "*)?[A-Za-z_]*(fail|FAIL|err|ERR|bad|rc|RC|ret|RET|status|STATUS|exit|EXIT|code)[A-Za-z_]*"
      "(=1$|=\\$\\(\\(|\\+)"};
  LogPattern failed_exit{"^exit( +[1-9$]|$)"};
  LogPattern definition{
      "^((local|export|readonly) +)?([A-Za-z_][A-Za-z0-9_]*)=(\"[^\"(]*\"|'[^']*'|\\(.*\\)|[^ "
      "(]*)$"};
  LogPattern case_head{"^(case +([^ ]+|\"[^\"]*\") +in)([ \t].*)$"},
      case_label{"^[^ (=]+\\)[ \t]*"};
};

const ShellPatterns& shell_patterns() {
  static const ShellPatterns patterns;
  return patterns;
}

// Calls `add` with each statement of `text`, and with the "&&" or "||" after it.
void split_shell_text(const std::string& text,
                      const std::function<void(std::string, std::string)>& add) {
  std::string statement;
  char quote = 0;
  for (std::size_t i = 0; i < text.size(); ++i) {
    const char c = text[i];
    const std::string pair = text.substr(i, 2);
    if (c == '\\' && quote != '\'') {
      statement += pair == "\\\n" ? " " : pair;
      ++i;
    } else if (quote != 0 || c == '"' || c == '\'') {
      // The apostrophe of a here-document must not hide the rest of the script.
      quote = quote == 0 ? c : c == quote || c == '\n' ? '\0' : quote;
      statement += c;
    } else if (c == '#' && (statement.empty() || statement.back() == ' ')) {
      i = std::min(text.find('\n', i), text.size()) - 1;
    } else if (pair == "&&" || pair == "||") {
      add(std::exchange(statement, {}), pair);
      ++i;
    } else if (c == ';' || c == '\n') {
      add(std::exchange(statement, {}), "");
    } else {
      statement += c;
    }
  }
  add(statement, "");
}

}  // namespace

std::string step_name(const ExecutedProgram& program) {
  constexpr std::size_t kWordsMax = 3;
  static const LogPattern script("^[^[:space:]]+\\.(sh|bash|py|[cm]?js|rb|pl)$"),
      constant("^[A-Za-z_./:][-A-Za-z_./:]*$"), temporary("(^|/)tmp[./]"),
      interpreter("^(env|(ba|da|z)?sh|python[0-9.]*|node|ruby|perl)$");
  std::vector<std::string> words;
  for (const std::string& argument : program.arguments) {
    const std::string word = argument.substr(argument.rfind('/') + 1);
    const bool is_constant = constant.match(argument) && !temporary.match(argument);
    if (word.empty() || words.size() == kWordsMax) continue;
    if (words.size() == 1 && interpreter.match(words[0]) && (is_constant || script.match(argument)))
      words.clear();
    if (words.empty() || is_constant) words.push_back(word);
  }
  return joined(words, " ");
}

ScriptSource::ScriptSource(const ExecutedProgram& interpreter,
                           const std::set<std::string>& paths_read, const FileReader& read_file) {
  if (!runs_scripts(interpreter.name)) return;
  const bool is_python = interpreter.name.starts_with("python");
  std::string text = joined(interpreter.arguments, "\n");
  for (const std::string& path : paths_read) {
    if (path.find("/lib/python") != path.npos) continue;
    const std::string contents = read_file(path).value_or("");
    if (contents.find('\0') == contents.npos) text += '\n' + contents;
  }
  if (is_python) {
    python_text_ = std::move(text);
  } else {
    split_shell_text(text, std::bind_front(&ScriptSource::add_statement, this));
  }
}

void ScriptSource::add_statement(std::string text, std::string connector) {
  const ShellPatterns& patterns = shell_patterns();
  if (const std::vector<std::string> head = patterns.function.groups(text); !head.empty()) {
    function_ = head[2] + head[4];
    function_depth_ = depth_;
    text.erase(0, head[0].size());
  }
  std::string keyword;
  for (auto parts = patterns.prefix.groups(text); !parts.empty();
       parts = patterns.prefix.groups(text)) {
    if (parts[1] == "(" && text.compare(parts[0].size(), 1, "(") == 0) break;  // Arithmetic.
    const std::string& word = parts[2];
    if (word.ends_with("if") || word == "while" || word == "until" ||
        (word == "!" && keyword.empty()))
      keyword = word;
    depth_ +=
        int{word == "then" || parts[1].starts_with('{') || parts[1] == "("} - int{word == "elif"};
    is_at_else_ |= word == "else";
    open_subshells_ += int{parts[1] == "("};
    text.erase(0, parts[0].size());
  }
  text.erase(0, text.find_first_not_of(" \t"));
  text.erase(text.find_last_not_of(" \t") + 1);
  if (const std::vector<std::string> parts = patterns.case_head.groups(text);
      !parts.empty() && parts[3].find("case ") == std::string::npos) {
    add_statement(parts[1], "");
    return add_statement(parts[3], std::move(connector));
  }
  if (open_subshells_ == 0) text = patterns.case_label.replace_all(text, "");
  if (text.empty()) return;
  // A condition may have several statements.
  if (keyword.empty() && !statements_.empty() && !statements_.back().connector.empty() &&
      statements_.back().keyword != "!")
    keyword = statements_.back().keyword;
  depth_ -= int{patterns.end_of_block.match(text).has_value()};
  if (text[0] == '}' && depth_ == function_depth_) function_.clear();
  statements_.push_back(
      {text, keyword, std::move(connector), function_, depth_, std::exchange(is_at_else_, false)});
  if (text.starts_with("case ")) ++depth_;
  if (open_subshells_ > 0 && std::ranges::count(text, ')') > std::ranges::count(text, '(')) {
    --open_subshells_;
    --depth_;
  }
}

// Returns the statements that may run `step`: directly, through functions and variables, or as the
// argument of a helper such as `retry`.
std::set<std::size_t> ScriptSource::calls_of(const ExecutedProgram& step) const {
  const ShellPatterns& patterns = shell_patterns();
  const std::vector<std::string> words = split_at(step_name(step), ' ');
  std::set<std::string> aliases;
  std::set<std::size_t> calls;
  const auto names_step = [&](const std::string& text) {
    const auto has = std::bind_front(&has_word, std::cref(text));
    return !words.empty() && !patterns.message.match(text) &&
           (std::ranges::any_of(aliases, has) ||
            (has(words[0]) && (words.size() == 1 || has(words[1]) || text.find('$') != text.npos)));
  };
  for (std::size_t count = SIZE_MAX; count != aliases.size();) {
    count = aliases.size();
    for (std::size_t i = 0; i < statements_.size(); ++i) {
      if (!names_step(statements_[i].text)) continue;
      const std::vector<std::string> variable = patterns.definition.groups(statements_[i].text);
      if (variable.empty()) calls.insert(i);
      const std::string& alias = variable.empty() ? statements_[i].function : variable[3];
      if (!alias.empty()) aliases.insert(alias);
    }
  }
  const std::set<std::size_t> named = calls;
  for (std::size_t i = 0; i < statements_.size(); ++i) {
    const Statement& each = statements_[i];
    const auto passes_step = [&](std::size_t call) {
      return !each.function.empty() && has_word(statements_[call].text, each.function);
    };
    const bool has_other_words = words.size() > 1 && has_word(each.text, words[1]);
    if (patterns.variable_command.match(each.text) &&
        (has_other_words || each.function.empty() || std::ranges::any_of(named, passes_step)))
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
    if (calls.contains(i) || (each.text.starts_with("done") && inner_loops-- == 0)) return i;
    inner_loops += int{each.text.starts_with("for ") ||
                       (each.is_in_loop_condition() && statements_[i - 1].connector.empty())};
  }
  return std::nullopt;
}

// The status must be able to keep the script from getting to the repetition.
bool ScriptSource::decides_repetition(std::size_t call, const std::set<std::size_t>& calls) const {
  const ShellPatterns& patterns = shell_patterns();
  const Statement& own = statements_[call];
  const std::optional<std::size_t> end = repetition_of(call, calls);
  if (!end) return false;
  const Statement& next = statements_[call + 1];
  if (patterns.filter.match(own.text) && !has_statement(patterns.pipefail) &&
      next.text.find("PIPESTATUS") == std::string::npos)
    return false;
  if (own.is_in_loop_condition()) return true;
  const bool is_condition = !own.keyword.empty() || !own.connector.empty();
  if (!is_condition && (!patterns.status.match(next.text) || patterns.message.match(next.text)))
    return false;
  std::set<std::string> results;  // The variables whose values depend on the status.
  const auto reads_status = [&](const Statement& each) {
    return !patterns.message.match(each.text) && !patterns.assignment.match(each.text) &&
           ((&each == &next && patterns.status.match(each.text)) ||
            std::ranges::any_of(results, std::bind_front(&has_word, std::cref(each.text))));
  };
  bool is_controlled = is_condition;  // The status decides whether statement `i` runs.
  for (std::size_t i = call + 1; i <= *end; ++i) {
    const Statement& each = statements_[i];
    is_controlled &= each.depth > own.depth || !statements_[i - 1].connector.empty();
    if (is_controlled && (calls.contains(i) || patterns.jump.match(each.text))) return true;
    const std::vector<std::string> assigned = patterns.assignment.groups(each.text);
    if (!assigned.empty() && (is_controlled || i == call + 1)) results.insert(assigned[2]);
    is_controlled |= reads_status(each);
  }
  return !calls.contains(*end) &&
         std::any_of(statements_.begin(), statements_.begin() + static_cast<std::ptrdiff_t>(call),
                     [&](const Statement& each) {
                       return each.is_in_loop_condition() && reads_status(each);
                     });
}

bool ScriptSource::has_statement(const LogPattern& pattern) const {
  return std::ranges::any_of(statements_,
                             [&](const Statement& each) { return !!pattern.match(each.text); });
}

bool ScriptSource::may_retry(const ExecutedProgram& step) const {
  static const LogPattern python_condition(
      "(if|while|except) [^\n]*(returncode|CalledProcessError|call\\(|system\\(|[=!]= 0)"),
      varying_input("^[^(<]*< *\"?\\$");
  const std::set<std::size_t> calls = calls_of(step);
  return python_condition.match(python_text_) || std::ranges::any_of(calls, [&](std::size_t call) {
           return !varying_input.match(statements_[call].text) && decides_repetition(call, calls);
         });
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

// Returns the statements around that at `index` which have its depth.
std::span<const ScriptSource::Statement> ScriptSource::branch_of(std::size_t index) const {
  const auto is_inside = [&](std::size_t i) {
    return statements_[i].depth == statements_[index].depth &&
           statements_[i].function == statements_[index].function;
  };
  std::size_t begin = index, end = index;
  while (begin > 0 && is_inside(begin - 1) && !statements_[begin].begins_branch) --begin;
  while (++end < statements_.size() && is_inside(end) && !statements_[end].begins_branch) {
  }
  return std::span(statements_).subspan(begin, end - begin);
}

// Returns true if the branch prints a `FAIL:` line in any case, perhaps through a function.
bool ScriptSource::reports_failure(std::span<const Statement> branch, bool follows_calls) const {
  const auto is_helper_of = [&](const Statement& call, std::size_t i) {
    const std::string& name = statements_[i].function;
    return !name.empty() && (i == 0 || statements_[i - 1].function != name) &&
           (call.text + ' ').starts_with(name + ' ') && reports_failure(branch_of(i), false);
  };
  for (std::size_t k = 0; k < branch.size() && branch[k].depth > 0; ++k) {
    if (k > 0 && !branch[k - 1].connector.empty()) continue;
    if (branch[k].text.find("FAIL") != std::string::npos &&
        !shell_patterns().recorded_failure.match(branch[k].text))
      return true;
    for (std::size_t i = 0; follows_calls && i < statements_.size(); ++i) {
      if (is_helper_of(branch[k], i)) return true;
    }
  }
  return false;
}

bool ScriptSource::runs_only_after_failure(const ExecutedProgram& step) const {
  const std::vector<std::size_t> mentions = mentions_of(step);
  return !mentions.empty() && std::ranges::all_of(mentions, [this](std::size_t i) {
    return statements_[i].text.find("FAIL") != std::string::npos || reports_failure(branch_of(i));
  });
}

bool ScriptSource::fails_silently_with(const ExecutedProgram& step) const {
  const ShellPatterns& patterns = shell_patterns();
  const bool has_errexit = has_statement(patterns.errexit) && !has_statement(patterns.no_errexit);
  const std::vector<std::size_t> mentions = mentions_of(step);
  return !mentions.empty() && std::ranges::all_of(mentions, [&](std::size_t i) {
    const Statement& each = statements_[i];
    const std::string name = split_at(step_name(step) + ' ', ' ').front();
    const bool is_piped = each.text.find('|', each.text.rfind(name)) != std::string::npos;
    if (!each.keyword.empty() || (is_piped && !has_statement(patterns.pipefail))) return false;
    if (each.connector.empty()) return has_errexit && each.function.empty();
    const std::string next = i + 1 < statements_.size() && statements_[i + 1].depth == each.depth
                                 ? statements_[i + 1].text
                                 : "";
    return each.connector == "||" &&
           (patterns.failed_exit.match(next) || patterns.recorded_failure.match(next));
  });
}

// A message with the word "fail" is a named check or a summary, and one in the same branch as a
// `FAIL:` line gives its details.
bool ScriptSource::has_unmarked_failure(const std::string& output) const {
  static const LogPattern message("^(echo|printf)( +-[en]+| +>&2)* +[\"']([^\"'$%\\\\]{4,})"),
      marked("[Ff]ail|FAIL");
  for (std::size_t i = 1; i < statements_.size(); ++i) {
    const Statement &previous = statements_[i - 1], &record = statements_[i];
    const std::vector<std::string> parts = message.groups(previous.text);
    if (!parts.empty() && !marked.match(previous.text) && record.depth > 0 &&
        previous.depth == record.depth && !record.begins_branch &&
        shell_patterns().recorded_failure.match(record.text) &&
        ('\n' + output).find('\n' + parts[3]) != std::string::npos &&
        !reports_failure(branch_of(i)))
      return true;
  }
  return false;
}

}  // namespace ordeal::tools
