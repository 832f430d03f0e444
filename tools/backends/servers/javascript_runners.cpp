#include "tools/backends/servers/javascript_runners.hpp"

#include <algorithm>
#include <cstdlib>
#include <utility>

#include "tools/backends/supervisor/log_pattern.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

void keep_details_of_namesakes(std::vector<ReportedTest>& failed) {
  for (ReportedTest& test : failed) {
    if (std::ranges::count(failed, test.name, &ReportedTest::name) == 1) test.details.clear();
  }
}

// Returns the test of Mocha's JSON with these titles. The full one begins with those of its suites.
ReportedTest mocha_case(const std::string& title, const std::string& full_title,
                        const std::string& list) {
  using enum ReportedTest::Result;
  const std::size_t suite_size = full_title.size() - std::min(full_title.size(), title.size() + 1);
  const std::string suite = suite_size == 0 ? kRootSuite : full_title.substr(0, suite_size);
  return {without_json_escapes(title), without_json_escapes(suite),
          list == "pending"          ? skipped
          : list.starts_with("pass") ? passed
                                     : failed};
}

}  // namespace

// An entry has a line for each suite, and then the test's name and a colon.
std::vector<ReportedTest> mocha_failures(const std::vector<std::string>& lines) {
  static const LogPattern failure("^  [0-9]+\\) (.+)$"), summary("^ *[1-9][0-9]* failing$");
  std::vector<ReportedTest> failed;
  long unlisted = 0;
  std::optional<std::string> title;
  std::vector<std::string> suites;
  bool is_in_details = false;
  for (const std::string& line : lines) {
    is_in_details = is_in_details && line.starts_with("  ") && !failure.match(line);
    if (is_in_details) failed.back().details += line + '\n';
    if (summary.match(line)) unlisted = std::atol(line.c_str());
    if (unlisted == 0) continue;
    title = title ? line.substr(line.find_first_not_of(' ')) : failure.match(line);
    if (!title) continue;
    if (!title->ends_with(':')) {
      suites.push_back(*title);
      continue;
    }
    failed.push_back({title->substr(0, title->size() - 1),
                      suites.empty() ? kRootSuite : joined(std::exchange(suites, {}), " ")});
    title.reset();
    is_in_details = true;
    --unlisted;
  }
  keep_details_of_namesakes(failed);
  return failed;
}

void read_mocha_json(const std::vector<std::string>& lines, TestReport& report) {
  static const LogPattern event(
      R"re(^\["(pass|fail)",[{]"title":"(([^"\]|\\.)*)","fullTitle":"(([^"\]|\\.)*)")re"),
      list(R"re(^  "(passes|failures|pending)": \[$)re"),
      field(R"re(^      "(title|fullTitle)": "(.*)",$)re");
  std::optional<std::string> current_list;
  std::string title;
  bool has_stats = false;
  for (const std::string& line : lines) {
    if (const std::vector<std::string> parts = event.groups(line); !parts.empty())
      report.cases.push_back(mocha_case(parts[2], parts[4], parts[1]));
    has_stats |= line == "  \"stats\": {";
    report.is_present |= line.starts_with("[\"end\",{\"suites\":") ||
                         (has_stats && line.starts_with("    \"suites\": "));
    if (has_stats && !line.starts_with("    ")) current_list = list.match(line);
    if (!current_list) continue;
    const std::vector<std::string> parts = field.groups(line);
    if (parts.empty()) continue;
    if (parts[1] == "fullTitle") report.cases.push_back(mocha_case(title, parts[2], *current_list));
    title = parts[2];
  }
}

void read_jest(const std::vector<std::string>& lines, TestReport& report) {
  static const LogPattern heading("^  ● ([^ ].*)$"), failed_file("^ ?FAIL ");
  std::optional<std::string> file;  // The current file, if that has failed.
  std::vector<ReportedTest> failed;
  bool is_in_details = false;
  for (const std::string& line : lines) {
    if (const auto next = javascript_file(line))
      file = failed_file.match(line) ? next : std::nullopt;
    const auto name = file ? heading.match(line) : std::nullopt;
    is_in_details = is_in_details && !name && line.starts_with("  ");
    if (is_in_details) failed.back().details += line + '\n';
    if (!name || *name == "Console") continue;
    failed.push_back({*name == "Test suite failed to run" ? *file : *name});
    is_in_details = true;
  }
  keep_details_of_namesakes(failed);
  for (const ReportedTest& test : failed) {
    std::erase_if(report.cases, [&](const ReportedTest& each) {
      return !test.details.empty() && each.name == test.name && each.details.empty();
    });
    if (!test.details.empty() || !test.name.contains(" › ")) report.cases.push_back(test);
  }
}

TestScope with_jest_suite(TestScope scope, const std::vector<std::string>& lines) {
  static const LogPattern totals("^Test Suites: ");
  if (scope.suite.empty() && has_match(lines, totals)) scope.suite = kRootSuite;
  return scope;
}

std::optional<std::string> javascript_file(const std::string& line) {
  static const LogPattern jest("^ ?(PASS|FAIL) +([^ ].*\\.[a-z]+)( \\([0-9].*\\))*$"),
      vitest("^ (✓|❯|×) ([^>]*[^ >])( +\\([1-9][0-9]* tests?[ )]| > )");
  std::vector<std::string> parts = jest.groups(line);
  if (parts.empty()) parts = vitest.groups(line);
  return parts.empty() ? std::nullopt : std::optional(parts[2]);
}

}  // namespace ordeal::tools
