#include "tools/backends/servers/failure_flags.hpp"

#include <algorithm>
#include <functional>
#include <ranges>

#include "tools/backends/servers/script_expressions.hpp"
#include "tools/backends/servers/script_source_patterns.hpp"

namespace ordeal::tools {
namespace {

struct FlagPatterns {
  LogPattern condition{"(^|[^A-Za-z0-9_$.])(if|unless|or|and|elsif|else)([ (]|$)|\\|\\| |&& "};
  LogPattern begins_block{"(\\)|=>|/|(^|[^A-Za-z0-9_$])(else|do|try|catch|eval|BEGIN|END)| )$"},
      begins_value{"([,(=:[]|return) *$"};
  // Group 2 is the update, and group 4 or 5 its variable.
  LogPattern update{
      "(^|[ )])((\\+\\+(\\$?[A-Za-z_][A-Za-z0-9_.]*))|([$@]?[A-Za-z_][A-Za-z0-9_.]*) *"
      "(\\+\\+|[+|]?= *([0-9]+|true|false)))( +(if|unless|and|or) |,| *$)"};
  LogPattern declaration{"^(const|let|var|my|local) "},
      addition{"^[^ (]+\\.push\\(|^push[ (]|^[^ ]+ << "};
  LogPattern comparison{"^([$@]?[A-Za-z_][A-Za-z0-9_.]*) *[+|&]*= .*(==|!=| [<>]=? | eq | ne )"};
  LogPattern ending{"(^|[^A-Za-z_])exit(Code|!)?([^A-Za-z_]|$)"},
      failed_ending{"(^|[^A-Za-z_])exit(Code *=|!)? *\\(? *[1-9]"};
  LogPattern message{"print|puts|say |warn|echo |console\\.|std(out|err)|STD(OUT|ERR)|log"};
};

const FlagPatterns& flag_patterns() {
  static const FlagPatterns patterns;
  return patterns;
}

struct Statement {
  std::string text;
  std::size_t begin = 0;
};

// The statements that run together. One with a condition of its own is a branch by itself.
struct Branch {
  bool has(const LogPattern& pattern) const {
    return std::ranges::any_of(statements, [&](auto& each) { return !!pattern.match(each.text); });
  }

  std::size_t part = 0;
  std::string header;  // The condition before the statements, if any.
  std::vector<Statement> statements = {};
};

// Splits a script at semicolons, ends of lines and the braces of blocks. A change of the
// indentation also ends a branch, because Ruby has no braces.
class BranchSplitter {
 public:
  BranchSplitter(const std::string& text, std::size_t part, std::vector<Branch>& branches)
      : text_(text), part_(part), branches_(branches) {
    for (std::size_t i = 0; i < text.size(); ++i) i = read(i);
    end_statement(text.size());
  }

 private:
  // Returns the position of the last character that it has read.
  std::size_t read(std::size_t i) {
    const char c = text_[i];
    if (c == '"' || c == '\'' || c == '`') return end_of_literal(i);
    const bool follows_space = i == 0 || text_[i - 1] == ' ' || text_[i - 1] == '\n';
    if (follows_space && (c == '#' || text_.compare(i, 2, "//") == 0)) {
      if (!is_in_value()) end_statement(i);
      const std::size_t end = std::min(text_.find('\n', i), text_.size());
      if (!is_in_value()) begin_ = end;
      return end - 1;
    }
    const bool ends_block = c == '}' && !brackets_.empty() && brackets_.back();
    if (c == '(' || c == '[' || c == '{') brackets_.push_back(c == '{' && begins_block(i));
    if ((c == ')' || c == ']' || c == '}') && !brackets_.empty()) brackets_.pop_back();
    if (ends_block || (c == '{' && brackets_.back())) {
      end_statement(i, c == '{');
      is_open_ = false;
      if (ends_block) header_.clear();
    } else if ((c == ';' || c == '\n') && !is_in_value()) {
      end_statement(i);
    }
    return i;
  }

  bool is_in_value() const { return !brackets_.empty() && !brackets_.back(); }

  bool begins_block(std::size_t position) const {
    const std::string before = ' ' + text_.substr(begin_, position - begin_);
    return flag_patterns().begins_block.match(before) &&
           !flag_patterns().begins_value.match(before);
  }

  // The quote of a regular expression must not hide the rest of the script.
  std::size_t end_of_literal(std::size_t begin) const {
    for (std::size_t i = begin + 1; i < text_.size(); i += text_[i] == '\\' ? 2 : 1) {
      if (text_[i] == text_[begin]) return i;
      if (text_[i] == '\n' && text_[begin] != '`') break;
    }
    return begin;
  }

  void end_statement(std::size_t end, bool is_header = false) {
    static const LogPattern bare_header("^(if|unless|elsif) [^(]|^else$|^(else )?if *\\(.*\\) *$"),
        has_body("exit|\\+\\+| [+|]?= |print|console\\.");
    const std::size_t begin = text_.find_first_not_of(" \t\r\n", std::exchange(begin_, end + 1));
    if (begin >= end) return;
    const Statement statement{
        text_.substr(begin, text_.find_last_not_of(" \t\r", end - 1) + 1 - begin), begin};
    const std::size_t line = text_.rfind('\n', begin) + 1;
    const std::size_t indentation = text_.find_first_not_of(" \t", line) - line;
    const std::size_t previous = std::exchange(indentation_, indentation);
    if (indentation < previous) header_.clear();
    if (is_header || (bare_header.match(statement.text) && !has_body.match(statement.text))) {
      header_ = statement.text;
      is_open_ = false;
      return;
    }
    const bool is_alone =
        flag_patterns().condition.match(without_literals(statement.text)).has_value();
    if (is_alone || !is_open_ || indentation != previous)
      branches_.push_back({part_, is_alone ? statement.text : header_});
    branches_.back().statements.push_back(statement);
    is_open_ = !is_alone;
  }

  static std::string without_literals(const std::string& text) {
    static const LogPattern literal("\"[^\"]*\"|'[^']*'|`[^`]*`");
    return literal.replace_all(text, "");
  }

  const std::string& text_;
  const std::size_t part_;
  std::vector<Branch>& branches_;
  std::vector<bool> brackets_;  // For each open bracket, whether it begins a block.
  std::size_t begin_ = 0;       // The rest describes the current statement.
  std::size_t indentation_ = 0;
  std::string header_;
  bool is_open_ = false;  // It may join the last branch.
};

struct Update {
  std::string variable;
  std::size_t begin = 0, size = 0;
};

std::optional<Update> update_of(const Statement& statement) {
  const std::vector<std::string> parts = flag_patterns().update.groups(statement.text);
  if (parts.empty() || flag_patterns().declaration.match(statement.text)) return std::nullopt;
  const std::size_t offset = statement.text.rfind(parts[0]) + parts[1].size();
  return Update{parts[4] + parts[5], statement.begin + offset, parts[2].size()};
}

bool prints_any_of(const Branch& branch, const std::set<std::string>& lines) {
  return std::ranges::any_of(branch.statements, [&](const Statement& each) {
    return std::ranges::any_of(lines, std::bind_front(&has_failure_message, each.text));
  });
}

// The last exit of a script, and one that reads a flag, only report the recorded failures.
std::optional<std::string> silent_check_of(const std::vector<Branch>& branches,
                                           const Words& flags) {
  const FlagPatterns& patterns = flag_patterns();
  const auto sets_flag = [&](const Statement& each) {
    const std::optional<Update> update = update_of(each);
    return update && flags.contains(update->variable);
  };
  const auto ends = [&](const Branch& each) { return each.has(patterns.ending); };
  for (auto each = branches.begin(); each != branches.end(); ++each) {
    for (const Statement& statement : each->statements) {
      if (flags.contains(patterns.comparison.match(statement.text).value_or("")))
        return statement.text;
    }
    if (!patterns.condition.match(each->header) || each->has(patterns.message) ||
        each->has(check_patterns().failure_text))
      continue;
    const auto is_read = [&](const std::string& flag) { return each->header.contains(flag); };
    if (std::ranges::any_of(each->statements, sets_flag) ||
        (each->has(patterns.failed_ending) && std::ranges::none_of(flags, is_read) &&
         (flags.contains("process.exitCode") || std::any_of(each + 1, branches.end(), ends))))
      return each->header;
  }
  return std::nullopt;
}

}  // namespace

FailureFlags find_failure_flags(std::vector<ScriptEdit> texts,
                                const std::set<std::string>& known_lines) {
  if (known_lines.empty()) return {};
  std::vector<Branch> branches;
  for (std::size_t i = 0; i < texts.size(); ++i) BranchSplitter(texts[i].original, i, branches);
  Words flags;
  for (const Branch& branch : branches | std::views::reverse) {
    if (!prints_any_of(branch, known_lines)) continue;
    for (const Statement& each : branch.statements | std::views::reverse) {
      if (flag_patterns().addition.match(each.text)) {
        if (!each.text.contains("FAIL"))
          texts[branch.part].edited.replace(each.begin, each.text.size(), "0");
        continue;
      }
      const std::optional<Update> update = update_of(each);
      if (!update || check_patterns().count.match(update->variable)) continue;
      flags.insert(update->variable);
      texts[branch.part].edited.replace(update->begin, update->size, "0");
    }
  }
  FailureFlags result;
  if (!flags.empty()) result.silent_check = silent_check_of(branches, flags);
  std::erase_if(texts, [](const ScriptEdit& each) { return each.edited == each.original; });
  if (result.silent_check) result.forced.edits = std::move(texts);
  return result;
}

}  // namespace ordeal::tools
