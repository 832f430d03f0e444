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
  StatementSplitter(std::string_view source, SourceLanguage language)
      : rest_(source), language_(language) {}

  std::vector<SourceStatement> split() {
    while (!rest_.empty()) {
      if (skip_comment()) continue;
      const char next = rest_.front();
      if (next == '"' || next == '\'' || (is_javascript() && (next == '`' || begins_regex()))) {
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

  bool is_javascript() const { return language_ == SourceLanguage::javascript; }
  bool is_in_expression() const { return !brackets_.empty() && brackets_.back() != kBlock; }
  char last_character() const {
    const std::size_t last = text_.find_last_not_of(' ');
    return last == text_.npos ? ';' : text_[last];
  }
  // In JavaScript, the next line may be an operand, or a conditional statement without braces.
  bool is_continued() const {
    if (is_in_expression() || !is_javascript()) return is_in_expression();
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
    if (is_javascript()) return skip("//", "\n", 0) || skip("/*", "*/", 2);
    if (language_ == SourceLanguage::ruby && text_.empty() && indent_ == 0 &&
        (skip("=begin", "\n=end", 5) || skip("__END__", std::string_view("", 1), 0)))
      return true;
    return skip("#", "\n", 0);
  }

  // A mark without a partner on its line is other syntax, such as an apostrophe in JSX.
  std::string_view take_literal() {
    const bool is_triple = language_ == SourceLanguage::python &&
                           (rest_.starts_with("\"\"\"") || rest_.starts_with("'''"));
    const std::string_view quote = rest_.substr(0, is_triple ? 3 : 1);
    for (std::size_t end = quote.size(); end < rest_.size(); end += rest_[end] == '\\' ? 2U : 1U) {
      if (rest_.substr(end).starts_with(quote)) return take(end + quote.size());
      if (rest_[end] == '\n' && !is_triple && quote != "`") break;
    }
    return take(1);
  }

  void append(std::string_view text) {
    for (const char each : text) text_ += each == '\n' ? ' ' : each;
  }

  void add_character(char next) {
    const bool is_space = next == ' ' || next == '\t' || next == '\r' || next == '\n';
    if ((next == '\n' && !is_continued()) ||
        (next == ';' && is_javascript() && !is_in_expression())) {
      end_statement();
    } else if (is_space && text_.empty()) {
      ++indent_;
    } else if (is_space) {
      text_ += ' ';
    } else if (language_ == SourceLanguage::ruby || !add_bracket(next)) {
      text_ += next;
    }
  }

  // Returns true if `next` begins or ends a block.
  bool add_bracket(char next) {
    const bool follows_head = last_character() == ')' || last_character() == '>';
    if (next == '{' && is_javascript() && (follows_head || !is_in_expression())) {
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
    if (!text_.empty())
      statements_.push_back({is_javascript() ? blocks_ : indent_, std::exchange(text_, {})});
    indent_ = 0;
  }

  std::string_view rest_;
  SourceLanguage language_;
  std::string brackets_;  // Those that are open. Not followed in Ruby.
  std::size_t blocks_ = 0;
  std::size_t indent_ = 0;
  std::string text_;
  std::vector<SourceStatement> statements_;
};

// The body of a module of Ruby is often not indented, so only its `end` delimits it.
void indent_modules(std::vector<SourceStatement>& statements) {
  static const LogPattern end("^end([^A-Za-z0-9_]|$)"), one_line("[ ;]end *$"),
      block("^(class|def|if|unless|while|until|case|begin)( |$)| do( *\\|.*\\|)? *$");
  std::vector<bool> open;  // The blocks that begin in the first column; true for a module.
  for (auto& [depth, text] : statements) {
    const bool is_outermost = depth == 0;
    if (is_outermost && end.match(text) && !open.empty()) open.pop_back();
    depth += static_cast<std::size_t>(std::ranges::count(open, true));
    if (is_outermost && !one_line.match(text) && (text.starts_with("module ") || block.match(text)))
      open.push_back(text.starts_with("module "));
  }
}

}  // namespace

std::vector<SourceStatement> split_statements(std::string_view source, SourceLanguage language) {
  std::vector<SourceStatement> statements = StatementSplitter(source, language).split();
  if (language == SourceLanguage::ruby) indent_modules(statements);
  return statements;
}

}  // namespace ordeal::tools
