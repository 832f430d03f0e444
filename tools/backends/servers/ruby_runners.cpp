#include "tools/backends/servers/ruby_runners.hpp"

#include <algorithm>
#include <utility>

#include "tools/backends/supervisor/log_pattern.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

// Each level of groups is indented by two spaces. An empty line precedes each outermost group,
// which distinguishes it from the output of an example. Unless `is_strict` is set, an indented line
// that resembles data and is no part of `name` is taken for such output too.
std::optional<bool> find_in_documentation(const std::string& text, const std::string& name,
                                          bool is_strict) {
  static const LogPattern outcome(" \\((FAILED - [0-9]+|PENDING: .*)\\)$");
  // RSpec omits the space before descriptions such as "#total".
  const auto without_spaces = [](std::string words) {
    std::erase(words, ' ');
    return words;
  };
  std::vector<std::string> path;
  std::optional<bool> verdict;
  bool follows_empty_line = false;
  for (const std::string& line : split_at(text, '\n')) {
    const std::size_t indent = line.find_first_not_of(' ');
    const bool may_be_outermost = std::exchange(follows_empty_line, line.empty());
    if (indent == line.npos || indent % 2 != 0 || (indent == 0 && !may_be_outermost) ||
        indent / 2 > path.size())
      continue;
    const std::string title = outcome.replace_all(line.substr(indent), "");
    if (!is_strict && indent > 0 && resembles_data(title) && name.find(title) == name.npos)
      continue;
    path.resize(indent / 2);
    path.push_back(title);
    if (indent == 0 || !name.ends_with(' ' + path.back())) continue;
    const bool is_wanted = without_spaces(joined(path, "")) == without_spaces(name);
    if (is_wanted && outcome.match(line)) return false;
    verdict = verdict.value_or(false) || is_wanted;
  }
  return verdict;
}

}  // namespace

void read_minitest(std::string_view text, TestReport& report) {
  static const LogPattern heading("^ *([0-9]+\\) )?(Failure|Error|Skipped):$"),
      entry("^([^ ].*#test_.*[^:]):?$"), located("^[A-Z][^ #]*#test_.* \\[.*]:$"),
      spec_entry("^  (test_.*[^ ]) +(FAIL|ERROR) \\([0-9.]+s\\)$"),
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
    } else if (const auto method = spec_entry.match(line)) {
      report.cases.push_back({current_suite + '#' + *method});
    } else if (const auto parts = progress_entry.groups(line); !parts.empty()) {
      report.cases.push_back({parts[3]});
    }
  }
}

std::optional<bool> has_passed_in_rspec(std::string_view text, const std::string& name,
                                        const std::function<bool()>& may_exist) {
  static const LogPattern totals("(^|\n)[0-9]+ examples?, [0-9]+ failure");
  const std::string plain = without_colors(std::string(text));
  if (!totals.match(plain)) return std::nullopt;
  const std::optional<bool> verdict = find_in_documentation(plain, name, true);
  if (verdict != false) return verdict;
  return find_in_documentation(plain, name, false) == true &&
         !has_rspec_filter(visible_lines(text)) && may_exist();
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
