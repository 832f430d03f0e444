#include "tools/backends/servers/ruby_runners.hpp"

#include <utility>

#include "tools/backends/supervisor/log_pattern.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {

void read_minitest(std::string_view text, TestReport& report) {
  static const LogPattern heading("^ *([0-9]+\\) )?(Failure|Error|Skipped):$"),
      entry("^([^ ].*#test_.*[^:]):?$"), located("^[A-Z][^ #]*#test_.* \\[.*]:$"),
      spec_entry("^  (test_.*[^ ]) +(FAIL|ERROR|PASS|SKIP) \\([0-9.]+s\\)$"),
      progress_entry("(^|\r) ?(FAIL|ERROR) ([^ ].*#test_.*) \\([0-9.]+s\\)$");
  std::string next_kind, current_suite;
  bool follows_empty_line = false;
  for (const std::string& raw : split_at(text, '\n')) {
    const std::string line = without_colors(raw);
    // That distinguishes the title of a suite from the output of a test.
    if (std::exchange(follows_empty_line, line.empty()) && !line.empty() && line[0] != ' ' &&
        !resembles_data(line))
      current_suite = line;
    const std::vector<std::string> title = heading.groups(line);
    const std::string kind = std::exchange(next_kind, title.empty() ? "" : title[2]);
    if (line.find("test_") == line.npos) continue;
    // A filter such as grep may have removed the heading.
    if (kind.empty() ? located.match(line).has_value() : kind != "Skipped") {
      const std::string name =
          line.ends_with("]:") || line.ends_with(']') ? line.substr(0, line.rfind(" [")) : line;
      if (const auto found = entry.match(name)) report.cases.push_back({*found});
    } else if (const auto test = spec_entry.groups(line); !test.empty()) {
      report.cases.push_back({current_suite + '#' + test[1]});
      if (test[2] == "PASS") report.cases.back().result = ReportedTest::Result::passed;
      if (test[2] == "SKIP") report.cases.back().result = ReportedTest::Result::skipped;
    } else if (const auto parts = progress_entry.groups(line); !parts.empty()) {
      report.cases.push_back({parts[3]});
    }
  }
}

bool has_rspec_filter(const std::vector<std::string>& lines) {
  static const LogPattern filter("^(Run options:| ) (include|exclude) [{]");
  int count = 0;
  for (const std::string& line : lines)
    count += filter.match(line).has_value() -
             line.starts_with("All examples were filtered out; ignoring");
  return count > 0;
}

}  // namespace ordeal::tools
