#include "tools/backends/servers/source_branches.hpp"

#include <utility>

#include "tools/backends/servers/script_expressions.hpp"

namespace ordeal::tools {
namespace {

struct BranchPatterns {
  LogPattern condition{"(^|[^A-Za-z0-9_$.])(if|unless|or|and|elsif|else)([ (]|$)|\\|\\| |&& "};
  LogPattern begins_block{"(\\)|=>|/|(^|[^A-Za-z0-9_$])(else|do|try|catch|eval|BEGIN|END)| )$"},
      begins_value{"([,(=:[]|return) *$"};
  // Group 2 is the update, and group 4 or 5 its variable.
  LogPattern update{
      "(^|[ )])((\\+\\+(\\$?[A-Za-z_][A-Za-z0-9_.]*))|([$@]?[A-Za-z_][A-Za-z0-9_.]*) *"
      "(\\+\\+|[+|]?= *([0-9]+|true|false)))( +(if|unless|and|or) |,| *$)"};
  LogPattern declaration{"^(const|let|var|my|local) "};
  LogPattern comparison{"^([$@]?[A-Za-z_][A-Za-z0-9_.]*) *[+|&]*= .*(==|!=| [<>]=? | eq | ne )"};
  LogPattern message{
      "[Pp]rint|console\\.|std(out|err)|STD(OUT|ERR)|c(out|err) *<<|"
      "(^|[^A-Za-z])(f?puts|say|warnx?|echo|log|logger|perror|panic|errx)([^A-Za-z]|$)"};
};

const BranchPatterns& branch_patterns() {
  static const BranchPatterns patterns;
  return patterns;
}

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
      follow_function(ends_block);
    } else if ((c == ';' || c == '\n') && !is_in_value()) {
      end_statement(i);
    }
    return i;
  }

  void follow_function(bool ends_block) {
    static const LogPattern receiver("^func \\([^)]*\\)"), name("([A-Za-z_][A-Za-z0-9_]*) *\\(");
    if (ends_block && brackets_.size() < function_depth_) function_.clear();
    if (ends_block || !function_.empty()) return;
    function_ = name.match(receiver.replace_all(header_, "")).value_or("");
    function_depth_ = brackets_.size();
  }

  bool is_in_value() const { return !brackets_.empty() && !brackets_.back(); }

  bool begins_block(std::size_t position) const {
    const std::string before = ' ' + text_.substr(begin_, position - begin_);
    return branch_patterns().begins_block.match(before) &&
           !branch_patterns().begins_value.match(before);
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
    static const LogPattern bare_header("^(if|unless|elsif) [^(]|^else$"),
        has_body("exit|\\+\\+| [+|]?= |print|console\\.");
    const std::size_t begin = text_.find_first_not_of(" \t\r\n", std::exchange(begin_, end + 1));
    if (begin >= end) return;
    const Branch::Statement statement{
        text_.substr(begin, text_.find_last_not_of(" \t\r", end - 1) + 1 - begin), begin};
    const std::size_t line = text_.rfind('\n', begin) + 1;
    const std::size_t indentation = text_.find_first_not_of(" \t", line) - line;
    const std::size_t previous = std::exchange(indentation_, indentation);
    if (indentation < previous) header_.clear();
    if (is_header || condition_size(statement.text) == statement.text.size() ||
        (bare_header.match(statement.text) && !has_body.match(statement.text))) {
      const bool continues_header = header_.starts_with("if ") && is_header &&
                                    text_.substr(line, begin - line).ends_with(header_ + "; ");
      header_ = (continues_header ? header_ + "; " : "") + statement.text;  // As in Go.
      is_open_ = false;
      return;
    }
    const bool is_alone =
        branch_patterns().condition.match(without_literals(statement.text)).has_value();
    if (is_alone || !is_open_ || indentation != previous)
      branches_.push_back({part_, function_, is_alone ? statement.text : header_});
    branches_.back().statements.push_back(statement);
    is_open_ = !is_alone;
  }

  const std::string& text_;
  const std::size_t part_;
  std::vector<Branch>& branches_;
  std::vector<bool> brackets_;  // For each open bracket, whether it begins a block.
  std::string function_;
  std::size_t function_depth_ = 0;
  // The rest describes the current statement.
  std::size_t begin_ = 0;
  std::size_t indentation_ = 0;
  std::string header_;
  bool is_open_ = false;  // It may join the last branch.
};

}  // namespace

bool Branch::is_conditional() const {
  return branch_patterns().condition.match(header).has_value();
}

bool Branch::has_message() const { return has(branch_patterns().message); }

bool Branch::may_print(const std::string& line) const {
  return std::ranges::any_of(
      statements, [&](const Statement& each) { return has_failure_message(each.text, line); });
}

void split_branches(const std::string& text, std::size_t part, std::vector<Branch>& branches) {
  BranchSplitter(text, part, branches);
}

std::optional<FlagUpdate> update_of(const Branch::Statement& statement) {
  const std::vector<std::string> parts = branch_patterns().update.groups(statement.text);
  if (parts.empty() || branch_patterns().declaration.match(statement.text)) return std::nullopt;
  const std::size_t offset = statement.text.rfind(parts[0]) + parts[1].size();
  return FlagUpdate{parts[4] + parts[5], statement.begin + offset, parts[2].size()};
}

std::string compared_into(const Branch::Statement& statement) {
  return branch_patterns().comparison.match(statement.text).value_or("");
}

std::size_t condition_size(const std::string& text) {
  if (!text.starts_with("if ") && !text.starts_with("if(") && !text.starts_with("else if"))
    return text.starts_with("else ") ? text.find(' ') : 0;
  int depth = 0;
  for (std::size_t i = 0; i < text.size(); ++i) {
    depth += int{text[i] == '('} - int{text[i] == ')'};
    if (depth == 0 && text[i] == ')') return i + 1;
  }
  return 0;
}

bool is_message(const std::string& code) {
  return branch_patterns().message.match(code).has_value();
}

std::string without_literals(const std::string& code) {
  static const LogPattern literal("\"([^\"\\\\]|\\\\.)*\"|'[^']*'|`[^`]*`");
  return literal.replace_all(code, "");
}

}  // namespace ordeal::tools
