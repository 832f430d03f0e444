#include "tools/backends/servers/declared_tests.hpp"

#include <algorithm>
#include <cstdint>
#include <optional>
#include <utility>

#include "tools/backends/servers/source_statements.hpp"
#include "tools/backends/supervisor/log_pattern.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

using Names = std::vector<std::string>;

struct Suite {
  enum class Kind : std::uint8_t {
    file,
    group,   // A call such as describe().
    type,    // A class, whose bases decide whether its tests run.
    module,  // Its tests run where it is included, like those of shared examples.
    shared,
  };

  Kind kind;
  std::string path;
  Names titles = {};  // Its own is last.
  Names tests = {};
  Names bases = {};                // The titles of the suites whose tests it inherits or includes.
  bool may_have_returned = false;  // The rest of its body is conditional.
};

// Matches a string, or a constant or symbol of Ruby, in one group with three more inside it.
constexpr const char* kTitle =
    "(\"([^\"\\]|\\\\.)*\"|'([^'\\]|\\\\.)*'|`[^`]*`|(::)?[A-Z][A-Za-z0-9_:]*|:[a-z_?!]+)";

// A call whose first arguments are titles, such as `describe Cart, "#total" do`.
struct TitledCall {
  std::string function;
  Names titles;
  bool has_constant;  // The first title is not a string.
};

std::string unquoted(const std::string& literal) {
  std::string text;
  for (std::size_t i = 1; i + 1 < literal.size(); ++i)
    text += literal[literal[i] == '\\' ? ++i : i];
  return text;
}

std::optional<TitledCall> titled_call(const std::string& text, SourceLanguage language) {
  static const LogPattern call(
      std::string("^(RSpec\\.)?([A-Za-z_]+)(\\.concurrent|\\.sequential)?") + "[ (] *" + kTitle +
      "(, *" + kTitle + ")? *(([,){]|do|$).*)"),
      interpolation("[#$][{]"), condition("[ ,]:?(if|unless)(:| )");
  const Names parts = call.groups(text);
  if (parts.empty() || interpolation.match(parts[4] + parts[9]) ||
      (language == SourceLanguage::ruby && condition.match(parts[13])))
    return std::nullopt;
  const auto is_constant = [](const std::string& title) {
    return title.find_first_of("\"'`") != 0;
  };
  if (is_constant(parts[4]) && language != SourceLanguage::ruby) return std::nullopt;
  TitledCall result{parts[2], {}, is_constant(parts[4])};
  result.titles.push_back(result.has_constant ? parts[4].substr(parts[4].find_first_not_of(':'))
                                              : unquoted(parts[4]));
  if (!parts[9].empty() && !is_constant(parts[9])) result.titles.push_back(unquoted(parts[9]));
  return result;
}

std::string last_component(const std::string& name) {
  return name.substr(name.find_last_of(".: ") + 1);
}

Suite nested_suite(const Suite& parent, Suite::Kind kind, const Names& titles) {
  Suite suite{kind, parent.path, parent.titles};
  suite.titles.insert(suite.titles.end(), titles.begin(), titles.end());
  return suite;
}

// Like read_statement(), for a call such as it() or describe().
std::optional<Suite> read_call(const std::string& text, SourceLanguage language, Suite& parent) {
  static const LogPattern test("^(it|specify|example|scenario|[a-z]*[tT]est)$"),
      group("^(describe|context|suite|feature)$"), spaces(" +");
  const std::optional<TitledCall> call = titled_call(text, language);
  if (!call) return std::nullopt;
  const std::string &function = call->function, &title = call->titles.front();
  if (function == "test" && parent.kind == Suite::Kind::type) {  // Active Support
    parent.tests.push_back("test_" + spaces.replace_all(title, "_"));
  } else if (test.match(function) && !call->has_constant) {
    parent.tests.push_back(title);
  } else if (function == "include" || function == "include_examples") {
    parent.bases.push_back(call->has_constant ? last_component(title) : title);
  } else if (function == "it_behaves_like") {
    Suite suite = nested_suite(parent, Suite::Kind::group, {"behaves like " + title});
    suite.bases = {title};
    return suite;
  } else if (function.starts_with("shared_examples")) {
    return Suite{Suite::Kind::shared, parent.path, {title}};
  } else if (group.match(function) && parent.kind != Suite::Kind::shared) {
    // A module qualifies only the name of a constant.
    if (parent.kind == Suite::Kind::module && !call->has_constant)
      return Suite{Suite::Kind::group, parent.path, call->titles};
    return nested_suite(parent, Suite::Kind::group, call->titles);
  }
  return std::nullopt;
}

// Adds the statement `text` to `parent`, or returns the suite that it begins.
std::optional<Suite> read_statement(const std::string& text, SourceLanguage language,
                                    Suite& parent) {
  static const LogPattern method("^(async +)?def +(test[^ (;]*)"),
      type("^(class|module) +([^ (<:]+(::[^ (<:]+)*) *([(<] *([^);]*))?");
  if (text == "if (import.meta.vitest) ")  // It encloses the tests in a file of the product.
    return nested_suite(parent, Suite::Kind::group, {});
  if (language == SourceLanguage::javascript) return read_call(text, language, parent);
  if (const Names parts = method.groups(text); !parts.empty()) parent.tests.push_back(parts[2]);
  const Names parts = type.groups(text);
  if (parts.empty())
    return language == SourceLanguage::ruby ? read_call(text, language, parent) : std::nullopt;
  Suite suite = nested_suite(parent, parts[1] == "class" ? Suite::Kind::type : Suite::Kind::module,
                             {parts[2]});
  for (std::string base : split_at(parts[5], ',')) {
    std::erase(base, ' ');
    suite.bases.push_back(last_component(base));
  }
  return suite;
}

bool is_focused(const std::string& text, SourceLanguage language) {
  static const LogPattern only("(^|[ (])(it|test|specify|describe|context|suite)\\.only[.(]"),
      focus("^focus( +(def|it|test) | *$)");  // The gem minitest-focus.
  if (language == SourceLanguage::ruby) return text.starts_with("focus") && focus.match(text);
  return text.find(".only") != text.npos && only.match(text);
}

// Notes the statements that change the meaning of a runner's output.
void read_modifiers(const std::string& text, SourceLanguage language, DeclaredTests& declared) {
  static const LogPattern generator(
      "^def (load_tests|pytest_generate_tests)\\(|(setattr|define_method).*[\"':]test|"
      "^@.*(parametri[zs]e|parameterized|ddt|params *=)"),
      failing(std::string("(^|[ ({])(it|test)(\\.[a-z]+)*\\.fail(ing|s)(\\( *") + kTitle +
              " *,|[.(])");
  declared.has_focus |= is_focused(text, language);
  declared.has_generator |= generator.match(text).has_value();
  if (language != SourceLanguage::javascript || text.find(".fail") == text.npos) return;
  if (const Names parts = failing.groups(text); !parts.empty()) {
    const bool is_constant = parts[6].starts_with('"') || parts[6].starts_with('\'');
    declared.expected_failures.push_back(is_constant ? unquoted(parts[6]) : "");
  }
}

// A statement whose body is being read.
struct OpenStatement {
  std::size_t depth;
  std::optional<std::size_t> suite = {};   // The index of the suite that it begins.
  std::optional<std::size_t> caller = {};  // The suite whose body a return in it would end.
  // The numbers of all suites, and of its parent's tests, before it.
  std::size_t suite_count = 0;
  std::size_t test_count = 0;
  bool is_in_macro = false;  // It implements the declaration `test "title"` of Ruby.
};

void add_suites(const std::string& path, const std::string& source, std::vector<Suite>& suites,
                DeclaredTests& declared) {
  static const LogPattern early_return("^(if ?\\(.*\\) *|else )?(return|next)( |$)"),
      control("^(if|els(e|if)|unless|try|catch|begin|rescue)([ (]|$)"), callback("=>|function"),
      macro("^def (self\\.)?test[ (]"), modifier("^(end|}) +(if|unless) "),
      test_call("(^|(=>|[|){]) +)(it|test|specify)[ (] *[\"'`]|^it\\(");
  constexpr std::size_t kHeadBytesMax = 1'000;  // The rest of a statement is data.
  const SourceLanguage language = path.ends_with(".py")   ? SourceLanguage::python
                                  : path.ends_with(".rb") ? SourceLanguage::ruby
                                                          : SourceLanguage::javascript;
  std::vector<OpenStatement> open = {{0, suites.size(), suites.size()}};
  suites.push_back({Suite::Kind::file, path});
  int calls = 0;  // The calls of it() and the like that declare no test.
  for (const auto& [depth, text] : split_statements(source, language)) {
    std::optional<OpenStatement> previous;
    for (; open.size() > 1 && open.back().depth >= depth; open.pop_back()) previous = open.back();
    const std::optional<std::size_t> parent = open.back().suite, caller = open.back().caller;
    const std::string head = text.substr(0, kHeadBytesMax);
    if (parent && previous && modifier.match(head)) {  // The previous statement is conditional.
      suites[*parent].tests.resize(previous->test_count);
      suites.erase(suites.begin() + std::ptrdiff_t(previous->suite_count), suites.end());
    }
    open.push_back({depth, {}, {}, suites.size(), parent ? suites[*parent].tests.size() : 0});
    open.back().is_in_macro = open.rbegin()[1].is_in_macro || macro.match(head);
    if (!open.back().is_in_macro) read_modifiers(head, language, declared);
    calls += language != SourceLanguage::python && test_call.match(head);
    if (!caller || suites[*caller].may_have_returned) continue;
    suites[*caller].may_have_returned = early_return.match(head).has_value();
    if (control.match(head) && !callback.match(head)) open.back().caller = caller;
    if (!parent) continue;
    std::optional<Suite> suite = read_statement(head, language, suites[*parent]);
    calls -= suites[*parent].tests.size() > open.back().test_count && test_call.match(head);
    if (suite) {
      open.back().suite = open.back().caller = suites.size();
      suites.push_back(std::move(*suite));
    }
  }
  declared.has_generator |= calls > 0;
}

// The suites that can be inherited or included, by the name in Suite::bases.
using BaseIndex = std::map<std::string, std::vector<const Suite*>>;

// Returns the suite other than `heir` with that `name`, preferably in the same file, or null.
const Suite* find_base(const BaseIndex& index, const Suite& heir, const std::string& name) {
  const auto entry = index.find(name);
  if (entry == index.end()) return nullptr;
  const Suite* found = nullptr;
  for (const Suite* suite : entry->second) {
    if (suite != &heir && (found == nullptr || suite->path == heir.path)) found = suite;
  }
  return found;
}

// Returns the tests that `suite` runs, with those that it inherits.
Names tests_of(const Suite& suite, const BaseIndex& index, bool is_pytest) {
  static const LogPattern test_class("Test|Spec"), pytest_file("/(test_[^/]*|[^/]*_test)\\.py$");
  bool is_run = suite.kind == Suite::Kind::group;
  if (suite.kind == Suite::Kind::file) is_run = !suite.path.ends_with(".py");
  if (is_pytest && pytest_file.match(suite.path))
    is_run = suite.titles.empty() || suite.titles.back().starts_with("Test");
  Names tests;
  std::vector lineage = {&suite};
  for (std::size_t i = 0; i < lineage.size(); ++i) {
    tests.insert(tests.end(), lineage[i]->tests.begin(), lineage[i]->tests.end());
    for (const std::string& name : lineage[i]->bases) {
      const Suite* base = find_base(index, *lineage[i], name);
      // Ruby may reopen the class of its runner.
      is_run |= (base == nullptr || suite.path.ends_with(".rb")) &&
                suite.kind == Suite::Kind::type && test_class.match(name);
      if (base != nullptr && std::ranges::count(lineage, base) == 0) lineage.push_back(base);
    }
  }
  if (suite.kind == Suite::Kind::type || suite.path.ends_with(".py")) {  // Methods are overridden.
    std::ranges::sort(tests);
    tests.erase(std::unique(tests.begin(), tests.end()), tests.end());
  }
  return is_run ? tests : Names{};
}

}  // namespace

DeclaredTests declared_tests(const std::map<std::string, std::string>& sources, bool is_pytest) {
  std::vector<Suite> suites;
  DeclaredTests declared;
  for (const auto& [path, source] : sources) add_suites(path, source, suites, declared);
  BaseIndex index;
  for (const Suite& suite : suites) {
    if (suite.kind == Suite::Kind::shared) index[suite.titles.back()].push_back(&suite);
    if (suite.kind == Suite::Kind::type || suite.kind == Suite::Kind::module)
      index[last_component(suite.titles.back())].push_back(&suite);
  }
  for (const Suite& suite : suites) {
    for (const std::string& title : tests_of(suite, index, is_pytest))
      declared.tests.push_back({suite.path, suite.titles, title});
  }
  return declared;
}

}  // namespace ordeal::tools
