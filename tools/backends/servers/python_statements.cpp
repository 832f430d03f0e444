#include "tools/backends/servers/python_statements.hpp"

#include <algorithm>
#include <functional>
#include <set>
#include <utility>
#include <vector>

#include "tools/backends/servers/test_reports.hpp"
#include "tools/backends/supervisor/log_pattern.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

struct PythonLine {
  std::size_t indentation = 0;
  std::string text;  // A simple statement, or the header of a block without its colon.
  SourceRange range = {};
};

int depth_change(char c) {
  return int{c == '(' || c == '[' || c == '{'} - int{c == ')' || c == ']' || c == '}'};
}

// Returns the end of the string literal at `begin`.
std::size_t end_of_literal(const std::string& text, std::size_t begin) {
  const std::string triple(3, text[begin]);
  const std::string quote = text.compare(begin, 3, triple) == 0 ? triple : triple.substr(2);
  for (std::size_t i = begin + quote.size(); i < text.size(); i += text[i] == '\\' ? 2 : 1) {
    if (text.compare(i, quote.size(), quote) == 0) return i + quote.size();
    if (text[i] == '\n' && quote != triple) return i;
  }
  return text.size();
}

// Returns the logical lines of `text`, without comments. A body in the line of its header counts as
// indented.
std::vector<PythonLine> logical_lines(const std::string& text) {
  static const LogPattern header(
      "^(if|elif|else|for|while|try|except|finally|with|def|class)([ (]|$)");
  std::vector<PythonLine> lines(1);
  int brackets = 0;
  bool is_new_line = true;
  for (std::size_t i = 0; i < text.size(); ++i) {
    const char c = text[i];
    PythonLine& line = lines.back();
    if (line.text.empty()) line.range.begin = i;
    brackets = std::max(0, brackets + depth_change(c));
    if (c == '"' || c == '\'') {
      const std::size_t end = end_of_literal(text, i);
      line.text += text.substr(i, end - i);
      line.range.end = end;
      i = end - 1;
    } else if (c == '#') {
      i = std::min(text.find('\n', i), text.size()) - 1;
    } else if (c == '\\') {
      ++i;
    } else if (brackets == 0 && (c == '\n' || c == ';' || (c == ':' && header.match(line.text)))) {
      lines.push_back({c == '\n' ? 0 : line.indentation + (c == ':' ? 1 : 0), ""});
      is_new_line = c == '\n';
    } else if (line.text.empty() && (c == ' ' || c == '\t')) {
      if (is_new_line) ++line.indentation;
    } else {
      line.text += c == '\n' ? ' ' : c;
      line.range.end = i + 1;
      if (line.text == "async ") line.text.clear();
      is_new_line = false;
    }
  }
  std::erase_if(lines, [](const PythonLine& line) { return line.text.empty(); });
  return lines;
}

// Brackets have other meanings in a shell.
std::string without_brackets(std::string expression) {
  std::ranges::replace_if(
      expression, [](char c) { return depth_change(c) != 0 || c == ',' || c == '\n'; }, ' ');
  return expression;
}

// Returns the elements of the list `expression`, or nothing if it is something else.
std::vector<std::string> elements_of(const std::string& expression) {
  if (!expression.starts_with('[') || !expression.ends_with(']')) return {};
  std::vector<std::string> elements;
  int depth = 0;
  for (std::size_t i = 1, begin = 1; i < expression.size(); ++i) {
    const char c = expression[i];
    if (c == '"' || c == '\'') i = end_of_literal(expression, i) - 1;
    depth += depth_change(c);
    if (depth < 0 || (depth == 0 && c == ',')) {
      elements.push_back(expression.substr(begin, i - begin));
      begin = i + 1;
    }
  }
  return elements;
}

class PythonSplitter {
 public:
  PythonSplitter(const std::vector<PythonLine>& lines, const StatementSink& add) : add_(add) {
    for (const PythonLine& line : lines) {
      if (line.text.starts_with("def ") || line.text.starts_with("class "))
        functions_.insert(first_name(line.text.substr(line.text.find(' '))));
    }
    for (const PythonLine& line : lines) add_line(line);
    add_line({});
  }

 private:
  struct Block {
    std::size_t indentation;
    std::vector<std::string> endings = {};  // The statements that close it.
    bool is_branch = false;                 // An "elif", "else" or "except" may continue it.
    bool is_try = false;                    // The status of a call decides whether the rest runs.
  };

  static std::string first_name(const std::string& text) {
    static const LogPattern name("^[ *]*([A-Za-z0-9_.]*)");
    return *name.match(text);
  }

  void add(const std::string& statement) const { add_(statement, "", line_.text, line_.range); }

  bool is_call(const std::string& expression) const {
    static const LogPattern spawn(
        "(^|[^A-Za-z0-9_])(run|call|check_call|check_output|getstatusoutput|Popen|system)\\(");
    const auto is_called = [&](const std::string& name) {
      return expression.contains(name + '(') && has_word(expression, name);
    };
    return spawn.match(expression) || std::ranges::any_of(functions_, is_called) ||
           std::ranges::any_of(parameters_, is_called);
  }

  // Returns the parameter that may name the program of `expression`, or an empty string. That is
  // not the case if a constant other than an interpreter or an option comes first.
  std::string parameter_in(const std::string& expression) const {
    static const LogPattern interpreter("[\"']((ba)?sh|python3?|-[-a-z]+)([\"']| )");
    const std::string text = interpreter.replace_all(expression, " ");
    const auto is_used = std::bind_front(&has_word, text.substr(0, text.find_first_of("\"'")));
    const auto parameter = std::ranges::find_if(parameters_, is_used);
    return parameter != parameters_.end() ? *parameter : "";
  }

  // Adds `expression` as a command, after `keyword`.
  void add_command(const std::string& keyword, const std::string& expression) {
    static const LogPattern chain("^(.*\\)[^()]*) (and|or) (.*)$"),
        loop("(any|next)\\(.* for .* in | for .* in .* if .*\\(");
    const std::vector<std::string> parts = chain.groups(expression);
    const auto command = [this](const std::string& text) {
      if (!is_call(text)) return "[ " + without_brackets(text) + " ]";
      const std::string parameter = parameter_in(text);
      if (!parameter.empty()) return '$' + parameter + " -- " + without_brackets(text);
      const bool has_variable = has_word(text, "for") ||
                                std::ranges::any_of(parameters_, std::bind_front(&has_word, text));
      return "command " + without_brackets(text) + (has_variable ? " $argument" : "");
    };
    if (is_call(expression) && loop.match(expression)) {
      add("until " + command(expression));
      add("done");
    }
    const bool is_chain = !parts.empty() && is_call(parts[1]) && is_call(parts[3]);
    if (is_chain)
      add_(keyword + command(parts[1]), parts[2] == "or" ? "||" : "&&", line_.text, line_.range);
    add(is_chain ? command(parts[3]) : keyword + command(expression));
  }

  // Adds the call in `expression`, if any. Returns the value of the expression.
  std::string add_value(const std::string& expression) {
    static const LogPattern constant("^([0-9]+|True|False)$");
    if (constant.match(expression)) return expression;
    if (!is_call(expression)) return "$((" + without_brackets(expression) + "))";
    const bool may_raise = !blocks_.empty() && blocks_.back().is_try;
    add_command(may_raise ? "if " : "", expression);
    if (may_raise) add("then");
    if (may_raise) blocks_.back().endings.emplace_back("fi");
    return "$?";
  }

  void add_simple_statement(const std::string& text) {
    static const LogPattern message(
        "^(print|sys\\.std(out|err)\\.write|log(ging|ger)?\\.[a-z]+)\\(f?(.*)"),
        ending("^(return|(sys\\.|os\\._|raise System)?[Ee]xit)(\\((.*)\\)| (.*))?$"),
        assignment("^([A-Za-z_][A-Za-z0-9_.]*)(, [^=(]*|: [^=(]*| *)([-+|&]?)= *([^=].*)$"),
        append("^([A-Za-z_][A-Za-z0-9_.]*)\\.(append|add|extend)\\((.*)\\)$"),
        element("^([A-Za-z_][A-Za-z0-9_.]*)(\\[[^]]*]) *= *([^=].*)$"), field("\\{[^}'\"]*}");
    std::vector<std::string> parts;
    const auto is = [&](const LogPattern& pattern) {
      return !(parts = pattern.groups(text)).empty();
    };
    const auto variable = [&] { return parts[1].substr(parts[1].rfind('.') + 1); };
    const auto add_to_variable = [&](const std::string& expression) {
      add(variable() + "=$((" + variable() + " + " + add_value(expression) + "))");
    };
    if (is(message)) {
      add("echo " + field.replace_all(parts[4], "%s"));
    } else if (is(ending)) {
      const std::string keyword = parts[1] == "return" ? "return " : "exit ",
                        value = parts[4] + parts[5];
      if (keyword == "exit " && value.find_first_of("\"'") < 2) add("echo " + value);
      add(keyword + (value == "False"                   ? "1"
                     : value.empty() || value == "True" ? "0"
                                                        : add_value(value)));
    } else if (is(append) || (is(element) && !is_call(parts[3]))) {
      add_to_variable(parts[3]);
    } else if (is(assignment) && !parts[3].empty()) {
      add_to_variable(parts[4]);
    } else if (!parts.empty() && is_call(parts[4]) && elements_of(parts[4]).size() > 1) {
      std::ranges::for_each(elements_of(parts[4]), add_to_variable);
    } else if (!parts.empty()) {
      const std::string parameter = is_call(parts[4]) ? "" : parameter_in(parts[4]);
      if (!parameter.empty()) parameters_.insert(variable());
      add(variable() + '=' + (parameter == "argv" ? "$@" : add_value(parts[4])));
    } else if (text == "break" || text == "continue") {
      add(text);
    } else if (first_name(text) == "raise" || first_name(text) == "assert") {
      add("echo " + without_brackets(text));
    } else if (text.find_first_of("\"'") != 0) {
      add_value(text);
    }
  }

  // An inner function counts as a part of the outer one, as is usual for a decorator.
  void add_function(const std::string& signature, Block& block) {
    static const LogPattern library("retry|backoff");
    const std::string name = first_name(signature) == "__init__" ? class_ : first_name(signature);
    const auto is_function = [](const Block& each) {
      return std::ranges::contains(each.endings, "}");
    };
    for (const std::string& decorator : std::exchange(decorators_, {})) {
      const bool retries = !functions_.contains(decorator) && library.match(decorator);
      add((retries ? "until command " : "command ") + decorator + ' ' + name);
      if (retries) add("done");
    }
    if (std::ranges::none_of(blocks_, is_function)) {
      add(name + "() {");
      block.endings = {"}"};
      parameters_ = {"argv"};
    }
    for (const std::string& parameter : split_at(signature.substr(signature.find('(') + 1), ','))
      parameters_.insert(first_name(parameter));
    for (const char* other : {"", "self"}) parameters_.erase(other);
  }

  // Closes the blocks that `line` ends. Returns the block that it continues, or a new one.
  Block close_blocks(const PythonLine& line, bool may_continue) {
    while (!blocks_.empty() && blocks_.back().indentation >= line.indentation) {
      const Block block = std::move(blocks_.back());
      blocks_.pop_back();
      if (may_continue && block.is_branch && block.indentation == line.indentation) return block;
      for (const std::string& ending : block.endings) add(ending);
      if (std::ranges::contains(block.endings, "}")) parameters_ = {"argv"};
    }
    return {line.indentation};
  }

  void add_line(const PythonLine& line) {
    const std::string keyword = first_name(line.text);
    const std::string rest = line.text.substr(std::min(keyword.size(), line.text.size()));
    const bool is_other_branch = keyword == "else" || keyword == "except";
    Block block = close_blocks(line, is_other_branch || keyword == "elif");
    line_ = line;
    block.is_try = keyword == "try";
    block.is_branch |= block.is_try || keyword == "if";
    if (keyword == "if" || keyword == "elif") {
      add_command(block.endings.empty() ? "if " : "elif ", rest);
      add("then");
      block.endings = {"fi"};
    } else if (is_other_branch) {
      if (!block.endings.empty()) add("else");
    } else if (keyword == "while") {
      add_command("while ", rest);
      block.endings = {"done"};
    } else if (keyword == "for") {
      const std::string names = without_brackets(rest.substr(0, rest.find(" in ")));
      const std::string name = names.substr(names.rfind(' ') + 1);
      add("for " + name + without_brackets(rest.substr(names.size())));
      if (!has_word(rest, "range")) parameters_.insert(name);
      block.endings = {"done"};
    } else if (const std::size_t as = rest.rfind(" as "); keyword == "with" && as != rest.npos) {
      add(first_name(rest.substr(as + 4)) + '=' + add_value(rest.substr(0, as)));
    } else if (keyword == "def") {
      add_function(rest, block);
    } else if (line.text.starts_with('@')) {
      decorators_.push_back(first_name(line.text.substr(1)));
    } else if (keyword == "class") {
      class_ = first_name(rest);
    } else if (!block.is_try) {
      return add_simple_statement(line.text);
    }
    blocks_.push_back(std::move(block));
  }

  const StatementSink& add_;
  std::set<std::string> functions_;
  std::set<std::string> parameters_ = {"argv"};  // Also loop variables, and copies of either.
  std::vector<std::string> decorators_;          // The decorators of the next function.
  PythonLine line_;                              // The current line.
  std::string class_;                            // The name of the latest class.
  std::vector<Block> blocks_;
};

}  // namespace

void split_python_text(const std::string& text, const StatementSink& add) {
  PythonSplitter(logical_lines(text), add);
}

}  // namespace ordeal::tools
