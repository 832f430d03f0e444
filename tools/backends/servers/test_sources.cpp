#include "tools/backends/servers/test_sources.hpp"

#include <algorithm>
#include <map>
#include <utility>

#include "tools/backends/servers/javascript_runners.hpp"
#include "tools/backends/supervisor/log_pattern.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

using Lines = std::vector<std::string>;

}  // namespace

bool is_javascript_source(const std::string& path) {
  static const LogPattern source("\\.[cm]?[jt]sx?$"), library("/(node_modules|share/nodejs)/");
  return source.match(path) && !library.match(path);
}

TestSources::TestSources(const std::set<std::string>& paths, const Lines& lines,
                         FileReader read_file)
    : paths_(paths), lines_(lines), read_file_(std::move(read_file)) {}

// Jest reads all files of the project, but names those that it runs.
const DeclaredTests& TestSources::declared() const {
  static const LogPattern prefix("^(.* )?(\\.\\.?/)*");  // Jest's project, and relative folders.
  if (declared_) return *declared_;
  Lines named;
  for (const std::string& line : lines_) {
    if (const auto file = javascript_file(line))
      named.push_back('/' + file->substr(prefix.groups(*file).front().size()));
  }
  std::map<std::string, std::string> sources;
  for (const std::string& path : paths_) {
    const auto is_its_name = [&](const std::string& name) {
      return path.ends_with(name) || path.ends_with(' ' + name.substr(1));
    };
    if (is_javascript_source(path) && (named.empty() || std::ranges::any_of(named, is_its_name)))
      sources[path] = read_file_(path).value_or("");
  }
  return declared_.emplace(declared_tests(sources));
}

std::vector<std::string> TestSources::read_all(const std::string& name) const {
  std::vector<std::string> texts;
  for (const std::string& path : paths_) {
    if (path.ends_with(name.empty() ? "_test.go" : '/' + name))
      texts.push_back(read_file_(path).value_or(""));
  }
  if (texts.empty()) texts.push_back(read_file_(name).value_or(""));
  return texts;
}

std::size_t TestSources::count_namesakes(const TestScope& scope) const {
  const TestScope wanted = with_jest_suite(scope, lines_);
  return static_cast<std::size_t>(std::ranges::count_if(
      declared().tests, [&](const TestPath& test) { return test.is_in(wanted); }));
}

bool TestSources::has_ctest_file() const {
  return std::ranges::any_of(paths_,
                             [](const std::string& path) { return path.ends_with(kCTestFile); });
}

bool TestSources::expects_failure(const TestScope& scope) const {
  static const LogPattern will_fail(
      "^ *set_tests_properties\\((.*) PROPERTIES.* WILL_FAIL +\"?([1-9]|[TtYy]|[Oo][Nn])"),
      quote("\\[=*\\[|]=*]|\"");
  for (const std::string& path : paths_) {
    if (!path.ends_with(kCTestFile)) continue;
    for (const std::string& line : split_at(read_file_(path).value_or(""), '\n')) {
      const std::string names = quote.replace_all(will_fail.match(line).value_or(""), "");
      if ((' ' + names + ' ').find(' ' + scope.name + ' ') != names.npos) return true;
    }
  }
  return std::ranges::any_of(declared().expected_failures, [&](const std::string& title) {
    return title.empty() ? count_namesakes(scope) == 0 : scope.name.ends_with(title);
  });
}

}  // namespace ordeal::tools
