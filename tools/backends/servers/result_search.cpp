#include "tools/backends/servers/result_search.hpp"

#include <algorithm>
#include <map>
#include <stdexcept>

#include "tools/backends/supervisor/log_pattern.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

struct GrepCommand {
  bool has(char option) const { return options.contains(option); }

  std::string options;  // The letters of the short options.
  std::vector<std::string> patterns;
};

GrepCommand parse_grep(const std::vector<std::string>& arguments) {
  static const std::map<std::string, char> kLongOptions = {{"--extended-regexp", 'E'},
                                                           {"--perl-regexp", 'P'},
                                                           {"--ignore-case", 'i'},
                                                           {"--invert-match", 'v'}};
  GrepCommand command;
  for (std::size_t i = 1; i < arguments.size(); ++i) {
    const std::string &argument = arguments[i], &previous = arguments[i - 1];
    const char option =
        previous.starts_with('-') && !previous.starts_with("--") ? previous.back() : ' ';
    const bool is_count = std::string_view("ABCm").find(option) != std::string_view::npos;
    const bool is_operand = previous == "--" || (!argument.starts_with('-') && !is_count);
    if (option == 'e' || (is_operand && command.patterns.empty())) {
      command.patterns.push_back(argument);
    } else if (argument.starts_with('-') && !argument.starts_with("--")) {
      command.options += argument;
    } else if (const auto found = kLongOptions.find(argument); found != kLongOptions.end()) {
      command.options += found->second;
    }
  }
  return command;
}

// Basic expressions differ from extended ones in which operators need a backslash.
std::string extended_expression(const std::string& basic) {
  std::string extended;
  for (const char letter : basic) {
    const bool is_operator = std::string_view("|+?(){}").find(letter) != std::string_view::npos;
    if (is_operator) extended.ends_with('\\') ? extended.pop_back() : extended.push_back('\\');
    extended += letter;
  }
  return extended;
}

}  // namespace

bool searches_for_success(const std::vector<std::string>& grep) {
  static const LogPattern success(
      "^[ ^]*(OK|ok|PASS|PASSED|passed)[ $]?$|"
      "(^|[^0-9])0 fail|fail(ed|ures)?[ :=\"]+0");
  const GrepCommand command = parse_grep(grep);
  return !command.has('v') && std::ranges::any_of(command.patterns, [](const auto& each) {
    return !!success.match(each);
  });
}

bool finds_only_known_failures(
    const std::vector<std::string>& grep, const std::vector<std::string>& lines,
    const std::function<bool(const std::string&)>& is_due_to_known_test) try {
  static const LogPattern failure("fail|not ok|error"), success("(^|[^a-z])pass|(^|[|(^])ok");
  const GrepCommand command = parse_grep(grep);
  const auto folded = [&](const std::string& text) {
    return command.has('i') ? lower_case(text) : text;
  };
  bool has_match = false;
  for (const std::string& text : command.patterns) {
    if (command.has('v') || success.match(lower_case(text))) return false;
    const LogPattern pattern(
        folded(command.has('E') || command.has('P') ? text : extended_expression(text)));
    for (const std::string& line : lines) {
      const std::vector<std::string> match = pattern.groups(folded(line));
      if (match.empty()) continue;
      if (!failure.match(lower_case(match.front())) || !is_due_to_known_test(line)) return false;
      has_match = true;
    }
  }
  return has_match;
} catch (const std::invalid_argument&) {
  return false;  // The pattern is not a POSIX expression.
}

}  // namespace ordeal::tools
