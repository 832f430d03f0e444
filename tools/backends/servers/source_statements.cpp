#include "tools/backends/servers/source_statements.hpp"

#include <algorithm>
#include <utility>

#include "tools/backends/supervisor/log_pattern.hpp"

namespace ordeal::tools {
namespace {

// Returns true for "else", and for a head such as "if (a)" that no statement follows yet.
bool is_bare_head(const std::string& text) {
  static const LogPattern head("^(else *$|(else +)?(if|for) *\\()");
  if (!head.match(text.substr(0, 20))) return false;
  std::size_t end = text.find('(');
  for (int open = 0; end < text.size(); ++end) {
    open += int{text[end] == '('} - int{text[end] == ')'};
    if (open == 0) break;
  }
  return end >= text.find_last_not_of(' ');
}

class StatementSplitter {
 public:
  explicit StatementSplitter(std::string_view source) : rest_(source) {}

  std::vector<SourceStatement> split() {
    while (!rest_.empty()) {
      if (skip_comment()) continue;
      const char next = rest_.front();
      if (next == '"' || next == '\'' || next == '`' || begins_regex()) {
        append(take_literal());
      } else if (next == '\\') {
        append(take(2));
      } else {
        add_character(take(1).front());
      }
    }
    end_statement();
    return std::move(statements_);
  }

 private:
  // Stands in `brackets_` for a brace that opens a block, and not an object.
  static constexpr char kBlock = 'b';

  bool is_in_expression() const { return !brackets_.empty() && brackets_.back() != kBlock; }
  char last_character() const {
    const std::size_t last = text_.find_last_not_of(' ');
    return last == text_.npos ? ';' : text_[last];
  }
  // The next line may be an operand, or a conditional statement without braces.
  bool is_continued() const {
    if (is_in_expression()) return true;
    return std::string_view("&|?:").find(last_character()) != text_.npos || is_bare_head(text_);
  }
  bool begins_regex() const {
    return rest_.front() == '/' &&
           std::string_view("(,=:[!&|?;>").find(last_character()) != text_.npos;
  }

  std::string_view take(std::size_t size) {
    const std::string_view taken = rest_.substr(0, size);
    rest_.remove_prefix(taken.size());
    return taken;
  }

  bool skip_comment() {
    const auto skip = [this](std::string_view begin, std::string_view end, std::size_t end_size) {
      if (!rest_.starts_with(begin)) return false;
      take(std::min(rest_.find(end, begin.size()), rest_.size()) + end_size);
      return true;
    };
    return skip("//", "\n", 0) || skip("/*", "*/", 2);
  }

  // A mark without a partner on its line is other syntax, such as an apostrophe in JSX.
  std::string_view take_literal() {
    const char quote = rest_.front();
    for (std::size_t end = 1; end < rest_.size(); end += rest_[end] == '\\' ? 2U : 1U) {
      if (rest_[end] == quote) return take(end + 1);
      if (rest_[end] == '\n' && quote != '`') break;
    }
    return take(1);
  }

  void append(std::string_view text) {
    for (const char each : text) text_ += each == '\n' ? ' ' : each;
  }

  void add_character(char next) {
    const bool is_space = next == ' ' || next == '\t' || next == '\r' || next == '\n';
    if ((next == '\n' && !is_continued()) || (next == ';' && !is_in_expression())) {
      end_statement();
    } else if (is_space) {
      if (!text_.empty()) text_ += ' ';
    } else if (!add_bracket(next)) {
      text_ += next;
    }
  }

  // Returns true if `next` begins or ends a block.
  bool add_bracket(char next) {
    const bool follows_head = last_character() == ')' || last_character() == '>';
    if (next == '{' && (follows_head || !is_in_expression())) {
      end_statement();
      brackets_ += kBlock;
      ++blocks_;
      return true;
    }
    if (next == '(' || next == '[' || next == '{') brackets_ += next;
    if (brackets_.empty() || (next != ')' && next != ']' && next != '}')) return false;
    const bool ends_block = brackets_.back() == kBlock;
    if (ends_block && next != '}') return false;
    if (ends_block) end_statement();
    blocks_ -= ends_block;
    brackets_.pop_back();
    return ends_block;
  }

  void end_statement() {
    if (!text_.empty()) statements_.push_back({blocks_, std::exchange(text_, {})});
  }

  std::string_view rest_;
  std::string brackets_;  // Those that are open.
  std::size_t blocks_ = 0;
  std::string text_;
  std::vector<SourceStatement> statements_;
};

}  // namespace

std::vector<SourceStatement> split_statements(std::string_view source) {
  return StatementSplitter(source).split();
}

}  // namespace ordeal::tools
