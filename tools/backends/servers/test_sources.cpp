#include "tools/backends/servers/test_sources.hpp"

#include <algorithm>
#include <cstdint>
#include <nlohmann/json.hpp>
#include <utility>

#include "tools/backends/servers/javascript_runners.hpp"
#include "tools/backends/servers/node_files.hpp"
#include "tools/backends/servers/runner_specs.hpp"
#include "tools/backends/supervisor/log_pattern.hpp"

namespace ordeal::tools {
namespace {

using Lines = std::vector<std::string>;

constexpr const char* kPytestList = "/v/cache/nodeids";

const RunnerSpec& pytest_spec() {
  return *std::ranges::find(runner_specs(), "pytest", &RunnerSpec::command);
}

// Returns true if the summaries show that `declared` tests have run. Generated tests add to their
// numbers, and would make up for excluded ones if the runner does not report its filter.
bool counts_all_tests(const Lines& lines, std::uint64_t declared) {
  std::uint64_t total = 0;
  bool may_be_filtered = false;
  for (const RunnerSpec& spec : runner_specs()) {
    const std::uint64_t count = spec.count_tests(lines);
    total += count;
    may_be_filtered |= count > 0 && !spec.reports_filter;
  }
  return may_be_filtered ? total == declared : total >= declared;
}

// The list has paths from the root of the project, and the output has them from the current folder.
Lines collected_tests(const UsedFiles& files, const FileReader& read_file) {
  Lines names;
  for (const auto& [path, folder] : files.pytest_lists) {
    const std::optional<std::string> text = read_file(path);
    const auto list = nlohmann::json::parse(text.value_or(""), nullptr, false);
    if (!list.is_array() || text != read_file(folder + '/' + kPytestCache + kPytestList)) return {};
    for (const nlohmann::json& name : list) {
      if (name.is_string()) names.push_back(name.get<std::string>());
    }
  }
  return names;
}

}  // namespace

bool is_pytest_list(const std::string& path) {
  return path.ends_with(kPytestList) && path.ends_with(std::string(kPytestCache) + kPytestList);
}

void UsedFiles::on_file_read(const std::string& path) {
  static const LogPattern source("\\.(pyc?|rb|[cm]?[jt]sx?)$"),
      library("/(node_modules|lib/python[0-9.]*|lib/ruby|gems|rubygems-integration|share/nodejs)/"),
      compiled("^(.*/)__pycache__/([^./]+)\\.[^/]*$");
  if (!source.match(path) || library.match(path)) return;
  const std::vector<std::string> parts = compiled.groups(path);
  sources.insert(parts.empty() ? path : parts[1] + parts[2] + ".py");
}

TestSources::TestSources(const UsedFiles& files, const Lines& lines, FileReader read_file)
    : files_(files),
      lines_(lines),
      read_file_(std::move(read_file)),
      collected_(collected_tests(files, read_file_)) {}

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
  for (const std::string& path : files_.sources) {
    const auto is_its_name = [&](const std::string& name) {
      return path.ends_with(name) || path.ends_with(' ' + name.substr(1));
    };
    if (named.empty() || path.ends_with(".py") || path.ends_with(".rb") ||
        std::ranges::any_of(named, is_its_name))
      sources[path] = read_file_(path).value_or("");
  }
  return declared_.emplace(declared_tests(sources, has_match(lines_, pytest_spec().count)));
}

bool TestSources::declares(const TestScope& scope) const {
  const TestScope wanted = with_jest_suite(scope, lines_);
  return std::ranges::any_of(declared().tests,
                             [&](const TestPath& test) { return test.is_in(wanted); });
}

bool TestSources::has_selected(const TestScope& scope) const {
  const std::string name = scope.is_nested ? scope.suite + "::" : scope.name;
  // pytest-xdist leaves the list empty.
  if (!collected_.empty() && name.find(".py::") != name.npos) {
    return std::ranges::any_of(collected_, [&](const std::string& each) {
      return scope.is_nested ? each.starts_with(name) : each == name;
    });
  }
  return !declared().has_focus && declares(scope) &&
         counts_all_tests(lines_, declared().tests.size());
}

std::size_t TestSources::count_namesakes(const TestScope& scope) const {
  const auto collected =
      std::ranges::count(collected_, unnumbered_name(scope.name), unnumbered_name);
  const auto is_namesake = [wanted = with_jest_suite(scope, lines_)](const TestPath& test) {
    return test.is_namesake_in(wanted);
  };
  return static_cast<std::size_t>(
      collected > 0 ? collected : std::ranges::count_if(declared().tests, is_namesake));
}

}  // namespace ordeal::tools
