#include "tools/backends/servers/declared_tests.hpp"

#include <optional>

#include "tools/backends/servers/source_statements.hpp"
#include "tools/backends/supervisor/log_pattern.hpp"

namespace ordeal::tools {
namespace {

using Names = std::vector<std::string>;

// Matches a string in one group with two more inside it.
constexpr const char* kTitle = "(\"([^\"\\]|\\\\.)*\"|'([^'\\]|\\\\.)*'|`[^`]*`)";

// A file, or a call such as describe().
struct Suite {
  Names titles = {};  // Its own is last.
  Names tests = {};
  bool may_have_returned = false;  // The rest of its body is conditional.
};

// A statement whose body is being read.
struct OpenStatement {
  std::size_t depth;
  std::optional<std::size_t> suite = {};   // The index of the suite that it begins.
  std::optional<std::size_t> caller = {};  // The suite whose body a return in it would end.
};

std::string unquoted(const std::string& literal) {
  std::string text;
  for (std::size_t i = 1; i + 1 < literal.size(); ++i)
    text += literal[literal[i] == '\\' ? ++i : i];
  return text;
}

// Adds the statement `text` to `parent`, or returns the suite that it begins.
std::optional<Suite> read_statement(const std::string& text, Suite& parent) {
  static const LogPattern call(std::string("^([A-Za-z_]+)(\\.concurrent|\\.sequential)?[ (] *") +
                               kTitle + " *([,){]|$)"),
      test("^(it|specify|example|scenario|[a-z]*[tT]est)$"),
      group("^(describe|context|suite|feature)$");
  if (text == "if (import.meta.vitest) ")  // It encloses the tests in a file of the product.
    return Suite{parent.titles};
  const Names parts = call.groups(text);
  if (parts.empty() || parts[3].find("${") != std::string::npos) return std::nullopt;
  if (test.match(parts[1])) parent.tests.push_back(unquoted(parts[3]));
  if (!group.match(parts[1])) return std::nullopt;
  Suite suite{parent.titles};
  suite.titles.push_back(unquoted(parts[3]));
  return suite;
}

void read_expected_failure(const std::string& text, DeclaredTests& declared) {
  static const LogPattern failing(
      std::string("(^|[ ({])(it|test)(\\.[a-z]+)*\\.fail(ing|s)(\\( *") + kTitle + " *,|[.(])");
  if (!text.contains(".fail")) return;
  if (const Names parts = failing.groups(text); !parts.empty()) {
    const bool is_constant = parts[6].starts_with('"') || parts[6].starts_with('\'');
    declared.expected_failures.push_back(is_constant ? unquoted(parts[6]) : "");
  }
}

void add_declared_tests(const std::string& path, const std::string& source,
                        DeclaredTests& declared) {
  static const LogPattern early_return("^(if ?\\(.*\\) *|else )?return( |$)"),
      control("^(if|else|try|catch)([ (]|$)"), callback("=>|function");
  constexpr std::size_t kHeadBytesMax = 1'000;  // The rest of a statement is data.
  std::vector<Suite> suites(1);
  std::vector<OpenStatement> open = {{0, 0, 0}};
  for (const auto& [depth, text] : split_statements(source)) {
    while (open.size() > 1 && open.back().depth >= depth) open.pop_back();
    const std::optional<std::size_t> parent = open.back().suite, caller = open.back().caller;
    const std::string head = text.substr(0, kHeadBytesMax);
    open.push_back({depth});
    read_expected_failure(head, declared);
    if (!caller || suites[*caller].may_have_returned) continue;
    suites[*caller].may_have_returned = early_return.match(head).has_value();
    if (control.match(head) && !callback.match(head)) open.back().caller = caller;
    if (!parent) continue;
    if (const std::optional<Suite> suite = read_statement(head, suites[*parent])) {
      open.back().suite = open.back().caller = suites.size();
      suites.push_back(*suite);
    }
  }
  for (const Suite& suite : suites) {
    for (const std::string& title : suite.tests)
      declared.tests.push_back({path, suite.titles, title});
  }
}

}  // namespace

DeclaredTests declared_tests(const std::map<std::string, std::string>& sources) {
  DeclaredTests declared;
  for (const auto& [path, source] : sources) add_declared_tests(path, source, declared);
  return declared;
}

}  // namespace ordeal::tools
