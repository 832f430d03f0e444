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

struct PytestTotals {
  std::uint64_t sessions;
  std::uint64_t passes;
};

// A session that is stopped prints the reason between exclamation marks before its summary. The
// quietest format has no summary, but ends its progress with 100%.
PytestTotals count_complete_sessions(const Lines& lines) {
  static const LogPattern progress("^(\\.+) +\\[ *[0-9]+%]$"), banner(" !+$");
  PytestTotals summaries{0, pytest_spec().count_tests(lines)}, dots{0, 0};
  bool follows_banner = false;
  for (const std::string& line : lines) {
    summaries.sessions += pytest_spec().count.match(line) && !follows_banner;
    follows_banner = banner.match(line).has_value();
    if (const std::optional<std::string> marks = progress.match(line)) {
      dots.sessions += line.ends_with("[100%]");
      dots.passes += marks->size();
    }
  }
  return {std::max(summaries.sessions, dots.sessions), std::max(summaries.passes, dots.passes)};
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

void UsedFiles::on_file_read(const std::string& path, int process) {
  static const LogPattern source("\\.(pyc?|rb|[cm]?[jt]sx?)$|_test\\.go$"),
      library("/(node_modules|lib/python[0-9.]*|lib/ruby|gems|rubygems-integration|share/nodejs)/"),
      compiled("^(.*/)__pycache__/([^./]+)\\.[^/]*$");
  if (!source.match(path) || library.match(path)) return;
  const std::vector<std::string> parts = compiled.groups(path);
  sources[parts.empty() ? path : parts[1] + parts[2] + ".py"].insert(process);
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
  for (const auto& source : files_.sources) {
    const std::string& path = source.first;
    const auto is_its_name = [&](const std::string& name) {
      return path.ends_with(name) || path.ends_with(' ' + name.substr(1));
    };
    if (path.ends_with(".go")) continue;
    if (named.empty() || path.ends_with(".py") || path.ends_with(".rb") ||
        std::ranges::any_of(named, is_its_name))
      sources[path] = read_file_(path).value_or("");
  }
  return declared_.emplace(declared_tests(sources, has_match(lines_, pytest_spec().count)));
}

std::vector<std::string> TestSources::read_all(const std::string& name) const {
  std::vector<std::string> texts;
  for (const auto& [path, readers] : files_.sources) {
    if (path.ends_with('/' + name)) texts.push_back(read_file_(path).value_or(""));
  }
  if (texts.empty()) texts.push_back(read_file_(name).value_or(""));
  return texts;
}

bool TestSources::declares(const TestScope& scope) const {
  const TestScope wanted = with_jest_suite(scope, lines_);
  return std::ranges::any_of(declared().tests,
                             [&](const TestPath& test) { return test.is_in(wanted); });
}

bool TestSources::expects_failure(const TestScope& scope) const {
  return std::ranges::any_of(declared().expected_failures, [&](const std::string& title) {
    return title.empty() ? !declares(scope) : scope.name.ends_with(title);
  });
}

// Returns true if the summaries show that all declared tests have run. Generated and repeated tests
// add to their numbers, and would make up for excluded ones if a runner does not report its filter.
bool TestSources::counts_all_tests() const {
  std::uint64_t total = 0;
  std::ptrdiff_t silent_runs = 0;
  for (const RunnerSpec* spec : runner_specs()) {
    total += spec->count_tests(lines_);
    const auto is_summary = [&](const std::string& line) { return !!spec->count.match(line); };
    if (!spec->reports_filter) silent_runs += std::ranges::count_if(lines_, is_summary);
  }
  const std::vector<TestPath>& tests = declared().tests;
  const auto may_repeat = [&](const TestPath& test) {
    return silent_runs > 1 && files_.sources.at(test.file).size() > 1;
  };
  if (silent_runs == 0) return total >= tests.size();
  return total == tests.size() && !declared().has_generator &&
         std::ranges::none_of(tests, may_repeat);
}

bool TestSources::has_selected(const TestScope& scope) const {
  static const LogPattern deselection("[1-9][0-9]* deselected");
  const std::string name = scope.is_nested ? scope.suite + "::" : scope.name;
  // pytest-xdist leaves the list empty.
  if (!collected_.empty() && name.find(".py::") != name.npos) {
    const auto is_wanted = [&](const std::string& each) {
      return scope.is_nested ? each.starts_with(name) : each == name;
    };
    if (std::ranges::none_of(collected_, is_wanted)) return false;
    const auto [sessions, passes] = count_complete_sessions(lines_);
    if (!files_.are_lists_shared && sessions >= files_.pytest_sessions &&
        passes >= collected_.size())
      return true;
  }
  return !has_match(lines_, deselection) && !declared().has_focus && declares(scope) &&
         counts_all_tests();
}

std::size_t TestSources::count_namesakes(const TestScope& scope) const {
  const TestScope wanted = with_jest_suite(scope, lines_);
  const auto declared_count = std::ranges::count_if(
      declared().tests, [&](const TestPath& test) { return test.is_in(wanted); });
  const auto collected_count =
      declared_count > 0
          ? std::ranges::count(collected_, scope.name)
          : std::ranges::count(collected_, unnumbered_name(scope.name), unnumbered_name);
  return static_cast<std::size_t>(collected_count > 0 ? collected_count : declared_count);
}

}  // namespace ordeal::tools
