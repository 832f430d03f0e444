#include "tools/backends/servers/javascript_runners.hpp"

#include <cstdlib>

#include "tools/backends/supervisor/log_pattern.hpp"

namespace ordeal::tools {

// An entry has a line for each suite, and then the test's name and a colon.
std::vector<ReportedTest> mocha_failures(const std::vector<std::string>& lines) {
  static const LogPattern failure("^  [0-9]+\\) (.+)$"), summary("^ *[1-9][0-9]* failing$");
  std::vector<ReportedTest> failed;
  long unlisted = 0;
  std::optional<std::string> title;
  for (const std::string& line : lines) {
    if (summary.match(line)) unlisted = std::atol(line.c_str());
    if (unlisted == 0) continue;
    title = title ? line.substr(line.find_first_not_of(' ')) : failure.match(line);
    if (!title || !title->ends_with(':')) continue;
    failed.push_back({title->substr(0, title->size() - 1)});
    title.reset();
    --unlisted;
  }
  return failed;
}

void read_mocha_json(const std::vector<std::string>& lines, TestReport& report) {
  using enum ReportedTest::Result;
  static const LogPattern event(R"re(^\["(pass|fail)",[{]"title":"(([^"\]|\\.)*)")re"),
      list(R"re(^  "(passes|failures)": \[$)re"), title(R"re(^      "title": "(.*)",$)re");
  std::optional<std::string> kind;  // Of the list that contains the line.
  bool has_stats = false;
  for (const std::string& line : lines) {
    if (const std::vector<std::string> parts = event.groups(line); !parts.empty())
      report.cases.push_back({parts[2], "", parts[1] == "pass" ? passed : failed});
    has_stats |= line == "  \"stats\": {";
    if (has_stats && !line.starts_with("    ")) kind = list.match(line);
    if (const auto name = kind ? title.match(line) : std::nullopt)
      report.cases.push_back({*name, "", kind == "passes" ? passed : failed});
  }
}

void read_top_level_jest(const std::vector<std::string>& lines, TestReport& report) {
  static const LogPattern heading("^  ● ([^ ].*)$"), failed_file("^ ?FAIL ");
  std::optional<std::string> file;  // Empty unless it has failed.
  for (const std::string& line : lines) {
    if (const auto next = javascript_file(line))
      file = failed_file.match(line) ? next : std::nullopt;
    const auto name = file ? heading.match(line) : std::nullopt;
    if (!name || *name == "Console" || name->find(" › ") != name->npos) continue;
    report.cases.push_back({*name == "Test suite failed to run" ? *file : *name});
  }
}

std::optional<std::string> javascript_file(const std::string& line) {
  static const LogPattern jest("^ ?(PASS|FAIL) +([^ ].*\\.[a-z]+)( \\([0-9].*\\))*$"),
      vitest("^ (✓|❯) ([^ ]+) +\\([1-9][0-9]* tests?[ )]");
  std::vector<std::string> parts = jest.groups(line);
  if (parts.empty()) parts = vitest.groups(line);
  return parts.empty() ? std::nullopt : std::optional(parts[2]);
}

}  // namespace ordeal::tools
