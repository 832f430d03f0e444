#include "tools/backends/servers/ruby_runners.hpp"

#include <algorithm>
#include <utility>

#include "tools/backends/supervisor/log_pattern.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {

void read_minitest(const std::vector<std::string>& lines, TestReport& report) {
  static const LogPattern heading("^ *([0-9]+\\) )?(Failure|Error|Skipped):$"),
      entry("^([^ ].*#test_.*[^:]):?$"), located("^[A-Z][^ #]*#test_.* \\[.*]:$"),
      spec_entry("^  (test_.*[^ ]) +(FAIL|ERROR) \\([0-9.]+s\\)$"), suite("^[A-Z][A-Za-z0-9_:]*$"),
      progress_entry("(^|\r) ?(FAIL|ERROR) ([^ ].*#test_.*) \\([0-9.]+s\\)$");
  std::string next_kind, current_suite;
  for (const std::string& line : lines) {
    const std::vector<std::string> title = heading.groups(line);
    const std::string kind = std::exchange(next_kind, title.empty() ? "" : title[2]);
    if (suite.match(line)) current_suite = line;
    if (line.find("test_") == line.npos) continue;
    // A filter such as grep may have removed the heading.
    if (kind.empty() ? located.match(line).has_value() : kind != "Skipped") {
      const std::string name = line.substr(0, line.rfind(" ["));
      if (const auto found = entry.match(name)) report.cases.push_back({*found});
    } else if (const auto method = spec_entry.match(line)) {
      report.cases.push_back({current_suite + '#' + *method});
    } else if (const auto parts = progress_entry.groups(line); !parts.empty()) {
      report.cases.push_back({parts[3]});
    }
  }
}

// Each level of groups is indented by two spaces. An empty line precedes each outermost group,
// which distinguishes it from the output of an example.
std::optional<bool> has_passed_in_rspec(std::string_view text, const std::string& name) {
  static const LogPattern totals("(^|\n)[0-9]+ examples?, [0-9]+ failure"),
      outcome(" \\((FAILED - [0-9]+|PENDING: .*)\\)$");
  const std::string plain = without_colors(std::string(text));
  if (!totals.match(plain)) return std::nullopt;
  // RSpec omits the space before descriptions such as "#total".
  const auto without_spaces = [](std::string words) {
    std::erase(words, ' ');
    return words;
  };
  std::vector<std::string> path;
  std::optional<bool> verdict;
  bool follows_empty_line = false;
  for (const std::string& line : split_at(plain, '\n')) {
    const std::size_t indent = line.find_first_not_of(' ');
    const bool may_be_outermost = std::exchange(follows_empty_line, line.empty());
    if (indent == line.npos || indent % 2 != 0 || (indent == 0 && !may_be_outermost) ||
        indent / 2 > path.size())
      continue;
    path.resize(indent / 2);
    path.push_back(outcome.replace_all(line.substr(indent), ""));
    if (indent == 0 || !name.ends_with(' ' + path.back())) continue;
    const bool is_wanted = without_spaces(joined(path, "")) == without_spaces(name);
    if (is_wanted && outcome.match(line)) return false;
    verdict = verdict.value_or(false) || is_wanted;
  }
  return verdict;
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
