#include "tools/backends/servers/script_source.hpp"

#include <algorithm>
#include <functional>
#include <utility>

#include "tools/backends/servers/python_statements.hpp"
#include "tools/backends/servers/script_source_patterns.hpp"
#include "tools/backends/supervisor/shell_utilities.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

using sim::process::ExecutedProgram;

struct ShellPatterns {
  LogPattern prefix{"^[ \t]*((if|elif|while|until|then|else|do|time|!)([ \t]|$)|\\{([ \t]|$)|\\()"};
  LogPattern function{"^[ \t]*(function +([-A-Za-z0-9_]+)( *\\(\\))?|([-A-Za-z0-9_]+) *\\(\\))"};
  LogPattern end_of_block{"^(fi|esac|})([ \t]|$)"};
  LogPattern case_label{"^[^ (=]+\\)[ \t]*"};
};

const ShellPatterns& shell_patterns() {
  static const ShellPatterns patterns;
  return patterns;
}

// Returns true if the ampersand at `position` is no part of a redirection or of arithmetic.
bool ends_job(const std::string& text, std::size_t position, const std::string& statement) {
  const bool is_arithmetic = statement.contains("((") && !statement.contains("))");
  return !statement.empty() && !std::string_view("<>|").contains(statement.back()) &&
         text[position + 1] != '>' && !is_arithmetic;
}

// Calls `add` with each statement of `text`, and with the "&&" or "||" after it. A statement that
// runs in the background ends with its ampersand.
void split_shell_text(const std::string& text, const StatementSink& add) {
  std::string statement;
  std::size_t begin = 0;  // Each character of the statement stands for one of `text`.
  const auto end_statement = [&](const std::string& connector) {
    const SourceRange range{begin, begin + statement.size()};
    add(std::exchange(statement, {}), connector, "", range);
  };
  char quote = 0;
  for (std::size_t i = 0; i < text.size(); ++i) {
    if (statement.empty()) begin = i;
    const char c = text[i];
    const std::string pair = text.substr(i, 2);
    if (c == '\\' && quote != '\'') {
      statement += pair == "\\\n" ? "  " : pair;
      ++i;
    } else if (quote != 0 || c == '"' || c == '\'') {
      // The apostrophe of a here-document must not hide the rest of the script.
      quote = quote == 0 ? c : c == quote || c == '\n' ? '\0' : quote;
      statement += c;
    } else if (c == '#' && (statement.empty() || statement.back() == ' ')) {
      i = std::min(text.find('\n', i), text.size()) - 1;
    } else if (pair == "&&" || pair == "||") {
      end_statement(pair);
      ++i;
    } else if (c == '&' && ends_job(text, i, statement)) {
      statement += c;
      end_statement("");
    } else if (c == ';' || c == '\n') {
      end_statement("");
    } else {
      statement += c;
    }
  }
  end_statement("");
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

std::string request_name(const ExecutedProgram& program) {
  static const LogPattern url("^[^ ]+:[0-9]+(/[^ ?]*)?/([A-Za-z][-A-Za-z_.]*)/?(\\?|$)"),
      field("^[^/\"]*(^|[ (])(\\.[A-Za-z_][A-Za-z0-9_.]*)");
  for (const std::string& argument : program.arguments) {
    if (const auto parts = field.groups(program.name == "jq" ? argument : ""); !parts.empty())
      return "jq " + parts[2];
    if (const auto parts = url.groups(argument); !parts.empty())
      return step_name(program) + ' ' + parts[2];
  }
  return step_name(program);
}

ScriptSource::ScriptSource(const ExecutedProgram& interpreter,
                           const std::set<std::string>& paths_read, const FileReader& read_file)
    : environment_(interpreter.environment) {
  if (!runs_scripts(interpreter.name)) return;
  is_python_ = interpreter.name.starts_with("python");
  std::string& text = text_;
  const auto add_part = [&](const std::string& path, const std::string& contents) {
    if (!parts_.empty()) text += '\n';
    parts_.push_back({path, contents, text.size()});
    std::ranges::remove_copy(contents, std::back_inserter(text), '\r');
  };
  for (const std::string& argument : interpreter.arguments) add_part("", argument);
  // The last statement of the main script decides the exit status, so that file comes last.
  std::vector<std::string> paths(paths_read.begin(), paths_read.end());
  std::stable_partition(paths.begin(), paths.end(), [&](const std::string& path) {
    return !has_word(text, path.substr(path.rfind('/') + 1));
  });
  for (const std::string& path : paths) {
    if (path.contains("/lib/python")) continue;
    const std::string contents = read_file(path).value_or("");
    const bool is_data = is_python_ && !path.ends_with(".py") && !contents.starts_with("#!");
    if (!is_data && !contents.contains('\0')) add_part(path, contents);
  }
  (is_python_ ? split_python_text : split_shell_text)(
      text, std::bind_front(&ScriptSource::add_statement, this));
  find_branches();
}

bool ScriptSource::Statement::is_message() const {
  static const LogPattern message("^(echo|printf|true|:)([ \t]|$)");
  return message.match(text).has_value();
}

void ScriptSource::add_statement(std::string text, std::string connector, const std::string& source,
                                 SourceRange range) {
  constexpr int kDepthMax = 20;  // This bounds the recursion for a file that is not a script.
  const ShellPatterns& patterns = shell_patterns();
  if (const std::vector<std::string> head = patterns.function.groups(text); !head.empty()) {
    function_ = head[2] + head[4];
    function_depth_ = depth_;
    text.erase(0, head[0].size());
  }
  std::string keyword;
  bool is_negated = false;
  for (auto parts = patterns.prefix.groups(text); !parts.empty();
       parts = patterns.prefix.groups(text)) {
    if (parts[1] == "(" && text.compare(parts[0].size(), 1, "(") == 0) break;  // Arithmetic.
    const std::string& word = parts[2];
    if (word.ends_with("if") || word == "while" || word == "until" ||
        (word == "!" && keyword.empty()))
      keyword = word;
    depth_ +=
        int{word == "then" || parts[1].starts_with('{') || parts[1] == "("} - int{word == "elif"};
    is_negated |= word == "!";
    is_at_else_ |= word == "else";
    open_subshells_ += int{parts[1] == "("};
    text.erase(0, parts[0].size());
  }
  text.erase(0, text.find_first_not_of(" \t"));
  const std::size_t untrimmed_size = text.size();
  text.erase(text.find_last_not_of(" \t") + 1);
  if (!is_python_) range.end -= untrimmed_size - text.size();
  if (open_subshells_ == 0 && patterns.case_label.match(text)) {
    text = patterns.case_label.replace_all(text, "");
    is_at_else_ = true;
  }
  if (!is_python_) range.begin = range.end - text.size();
  if (const std::size_t in = text.find(" in ");
      text.starts_with("case ") && in != text.npos && depth_ < kDepthMax) {
    add_statement(text.substr(0, in + 3), "", source, {range.begin, range.begin + in + 3});
    return add_statement(text.substr(in + 4), std::move(connector), source, range);
  }
  if (text.empty()) return;
  // A condition may have several statements.
  if (keyword.empty() && !statements_.empty() && !statements_.back().connector.empty() &&
      statements_.back().keyword != "!")
    keyword = statements_.back().keyword;
  depth_ -= int{depth_ > 0 && patterns.end_of_block.match(text)};
  if (text[0] == '}' && depth_ == function_depth_) function_.clear();
  statements_.push_back({text, keyword, std::move(connector), function_, depth_,
                         std::exchange(is_at_else_, false), is_negated,
                         source.empty() ? text : source, range});
  if (text.starts_with("case ")) ++depth_;
  if (open_subshells_ > 0 && closes_subshell(text)) {
    --open_subshells_;
    --depth_;
  }
}

std::vector<std::string> ScriptSource::command_of(const std::string& program) const {
  const auto call = std::ranges::find(statements_, program,
                                      [](const Statement& each) { return first_word(each.text); });
  return call != statements_.end() ? split_at(call->text, ' ') : std::vector<std::string>();
}

bool ScriptSource::has_pipefail() const {
  static const LogPattern option("pipefail");
  return has_statement(option);
}

bool ScriptSource::has_statement(const LogPattern& pattern) const {
  return std::ranges::any_of(statements_,
                             [&](const Statement& each) { return !!pattern.match(each.text); });
}

}  // namespace ordeal::tools
