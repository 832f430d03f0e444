#include "tools/backends/servers/test_sources.hpp"

#include <algorithm>
#include <cstdint>
#include <cstdlib>
#include <nlohmann/json.hpp>

#include "tools/backends/servers/javascript_runners.hpp"
#include "tools/backends/servers/node_files.hpp"
#include "tools/backends/supervisor/log_pattern.hpp"

namespace ordeal::tools {
namespace {

using Lines = std::vector<std::string>;

constexpr const char* kPytestList = "/v/cache/nodeids";

const LogPattern& pytest_summary() {
  static const LogPattern pattern("([0-9]+) passed.* in [0-9.]+ ?s");
  return pattern;
}

// Returns true if the summaries show that `declared` tests have run. Generated tests add to their
// numbers, and would make up for excluded ones if the runner does not report its filter.
bool counts_all_tests(const Lines& lines, std::uint64_t declared) {
  // The first group of each is a number of tests.
  static const LogPattern with_silent_filter[] = {
      LogPattern("^Ran ([0-9]+) tests? in "),                   // unittest
      LogPattern("^([0-9]+) (runs|tests), [0-9]+ assertions"),  // Minitest
      LogPattern("^  ([0-9]+) passing( \\(|$)")};               // Mocha
  static const LogPattern others[] = {LogPattern("^([0-9]+) examples?, [0-9]+ failure"),  // RSpec
                                      LogPattern("^Tests: .* ([0-9]+) total$"),           // Jest
                                      LogPattern("^ +Tests  .*\\(([0-9]+)\\)$")};         // Vitest
  const auto count = [&](const LogPattern& pattern) {
    std::uint64_t sum = 0;
    for (const std::string& line : lines)
      sum += std::strtoull(pattern.match(line).value_or("0").c_str(), nullptr, 10);
    return sum;
  };
  std::uint64_t maybe_filtered = 0, total = count(pytest_summary());
  for (const LogPattern& pattern : with_silent_filter) maybe_filtered += count(pattern);
  for (const LogPattern& pattern : others) total += count(pattern);
  total += maybe_filtered;
  return maybe_filtered > 0 ? total == declared : total >= declared;
}

bool has_test_in(const TestScope& scope, const std::vector<TestPath>& tests) {
  return std::ranges::any_of(tests, [&](const TestPath& test) { return test.is_in(scope); });
}

}  // namespace

void TestSources::on_file_read(const std::string& path) {
  static const LogPattern source("\\.(pyc?|rb|[cm]?[jt]sx?)$"),
      library("/(node_modules|lib/python[0-9.]*|lib/ruby|gems|rubygems-integration|share/nodejs)/"),
      compiled("^(.*/)__pycache__/([^./]+)\\.[^/]*$");
  if (!source.match(path) || library.match(path)) return;
  const std::vector<std::string> parts = compiled.groups(path);
  paths_.insert(parts.empty() ? path : parts[1] + parts[2] + ".py");
}

void TestSources::on_file_created(const std::string& path, const std::string& folder) {
  if (path.ends_with(std::string(kPytestCache) + kPytestList)) pytest_lists_[path] = folder;
}

// Jest reads all files of the project, but names those that it runs.
const DeclaredTests& TestSources::read_tests(const Lines& lines,
                                             const FileReader& read_file) const {
  static const LogPattern prefix("^(.* )?(\\.\\.?/)*");  // Jest's project, and relative folders.
  if (tests_) return *tests_;
  Lines named;
  for (const std::string& line : lines) {
    if (const auto file = javascript_file(line))
      named.push_back('/' + file->substr(prefix.groups(*file).front().size()));
  }
  std::map<std::string, std::string> sources;
  for (const std::string& path : paths_) {
    const auto is_its_name = [&](const std::string& name) {
      return path.ends_with(name) || path.ends_with(' ' + name.substr(1));
    };
    if (named.empty() || path.ends_with(".py") || path.ends_with(".rb") ||
        std::ranges::any_of(named, is_its_name))
      sources[path] = read_file(path).value_or("");
  }
  return tests_.emplace(declared_tests(sources, has_match(lines, pytest_summary())));
}

// The list has paths from the root of the project, and the output has them from the current folder.
Lines TestSources::collected_tests(const FileReader& read_file) const {
  Lines names;
  for (const auto& [path, folder] : pytest_lists_) {
    const std::optional<std::string> text = read_file(path);
    const auto list = nlohmann::json::parse(text.value_or(""), nullptr, false);
    if (!list.is_array() || text != read_file(folder + '/' + kPytestCache + kPytestList)) return {};
    for (const nlohmann::json& name : list) {
      if (name.is_string()) names.push_back(name.get<std::string>());
    }
  }
  return names;
}

bool TestSources::declares(const TestScope& scope, const Lines& lines,
                           const FileReader& read_file) const {
  return has_test_in(with_jest_suite(scope, lines), read_tests(lines, read_file).tests);
}

bool TestSources::has_selected(const TestScope& scope, const Lines& lines,
                               const FileReader& read_file) const {
  const Lines collected = collected_tests(read_file);  // pytest-xdist leaves the list empty.
  const std::string name = scope.is_nested ? scope.suite + "::" : scope.name;
  if (!collected.empty() && name.find(".py::") != name.npos) {
    return std::ranges::any_of(collected, [&](const std::string& each) {
      return scope.is_nested ? each.starts_with(name) : each == name;
    });
  }
  const auto& [tests, has_focus] = read_tests(lines, read_file);
  return !has_focus && has_test_in(with_jest_suite(scope, lines), tests) &&
         counts_all_tests(lines, tests.size());
}

std::size_t TestSources::count_namesakes(const TestScope& scope, const Lines& lines,
                                         const FileReader& read_file) const {
  const auto collected =
      std::ranges::count(collected_tests(read_file), unnumbered_name(scope.name), unnumbered_name);
  const auto is_namesake = [wanted = with_jest_suite(scope, lines)](const TestPath& test) {
    return test.is_namesake_in(wanted);
  };
  return static_cast<std::size_t>(
      collected > 0 ? collected
                    : std::ranges::count_if(read_tests(lines, read_file).tests, is_namesake));
}

}  // namespace ordeal::tools
