#include "tools/backends/servers/test_outlines.hpp"

#include <algorithm>
#include <utility>

#include "tools/backends/servers/javascript_runners.hpp"
#include "tools/backends/servers/ruby_runners.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

struct OutlineEntry {
  TestPath test;
  bool is_pass;
};

// Returns true if a line is the output of a test, and not the title of a suite.
using NoiseFilter = std::function<bool(const std::string& text)>;

// Marks distinguish the tests from the suites.
void read_javascript_outline(const std::vector<std::string>& lines, const NoiseFilter& is_noise,
                             std::vector<OutlineEntry>& entries) {
  static const LogPattern totals("^  [0-9]+ passing( \\(|$)|^Test Suites: "),
      test("^((✔|✓|√)|-|[0-9]+\\)|✕|○ skipped|✎ todo) (.*)$"),
      duration("( \\([0-9]+ ?ms\\)|: [0-9]+ms)$");
  if (!has_match(lines, totals)) return;
  std::vector<std::string> suites;
  bool is_in_object = false;  // A test is printing one.
  for (const std::string& raw : lines) {
    const std::string line = raw.substr(raw.rfind('\r') + 1);
    const std::size_t indent = line.find_first_not_of(' '), depth = indent / 2 - 1;
    if (indent == 0) is_in_object = line.ends_with('{') || line.ends_with('[');
    if (indent == line.npos || indent == 0 || indent % 2 != 0) continue;
    const std::string content = line.substr(indent);
    if (const std::vector<std::string> parts = test.groups(content); !parts.empty()) {
      entries.push_back({{"", suites, duration.replace_all(parts[3], "")}, !parts[2].empty()});
      entries.back().test.suites.resize(std::min(depth, suites.size()));
      is_in_object = false;
    } else if (depth <= suites.size() && !is_in_object && !is_noise(content)) {
      suites.resize(depth);
      suites.push_back(content);
    }
  }
}

// An empty line precedes each outermost group, which distinguishes it from the output of an
// example. Nothing distinguishes an inner group from an example.
void read_rspec_outline(const TestOutput& output, const NoiseFilter& is_noise,
                        std::vector<OutlineEntry>& entries) {
  static const LogPattern totals("^[0-9]+ examples?, [0-9]+ failure"),
      outcome(" \\((FAILED - [0-9]+|PENDING: .*)\\)$");
  if (!has_match(output.lines, totals)) return;
  std::vector<std::string> groups;
  bool follows_empty_line = false;
  for (const std::string& line : split_at(without_colors(output.text), '\n')) {
    const std::size_t indent = line.find_first_not_of(' ');
    const bool may_be_outermost = std::exchange(follows_empty_line, line.empty());
    if (indent == line.npos || indent % 2 != 0 || (indent == 0 && !may_be_outermost) ||
        indent / 2 > groups.size())
      continue;
    const std::string title = outcome.replace_all(line.substr(indent), "");
    if (indent > 0 && is_noise(title)) continue;
    groups.resize(indent / 2);
    if (indent > 0) entries.push_back({{"", groups, title}, !outcome.match(line)});
    groups.push_back(title);
  }
}

// Unless `is_strict` is set, a line that resembles data and is no part of the names of `scope` is
// taken for the output of a test.
std::vector<OutlineEntry> read_outlines(const TestOutput& output, const TestScope& scope,
                                        bool is_strict) {
  const auto is_noise = [&, names = scope.suite + ' ' + scope.name](const std::string& text) {
    return !is_strict && resembles_data(text) && names.find(text) == names.npos;
  };
  std::vector<OutlineEntry> entries;
  read_javascript_outline(output.lines, is_noise, entries);
  read_rspec_outline(output, is_noise, entries);
  return entries;
}

std::optional<bool> has_passed_in(const std::vector<OutlineEntry>& entries,
                                  const TestScope& scope) {
  std::optional<bool> verdict;
  for (const auto& [test, is_pass] : entries) {
    // The reporter `list` prints the suites as a part of the title.
    const bool is_wanted =
        test.is_in(scope) || (!scope.name.empty() && test.is_in({scope.name, scope.suite}));
    if (is_wanted && !is_pass && !scope.name.empty()) return false;
    if (is_wanted || (' ' + scope.name).ends_with(' ' + test.title))
      verdict = verdict.value_or(false) || (is_wanted && is_pass);
  }
  return verdict;
}

}  // namespace

std::optional<bool> has_passed_in_outline(const TestOutput& output, const TestScope& scope,
                                          const std::function<bool()>& is_declared) {
  const TestScope wanted = with_jest_suite(scope, output.lines);
  const std::optional<bool> verdict = has_passed_in(read_outlines(output, wanted, true), wanted);
  if (verdict != false) return verdict;
  return has_passed_in(read_outlines(output, wanted, false), wanted) == true &&
         !has_rspec_filter(output.lines) && is_declared();
}

std::size_t count_passes_in_outline(const TestOutput& output, const TestScope& scope,
                                    bool is_generated) {
  const TestScope wanted = with_jest_suite(scope, output.lines);
  const auto count = [&](bool is_strict) {
    return std::ranges::count_if(read_outlines(output, wanted, is_strict), [&](const auto& entry) {
      return entry.is_pass &&
             (is_generated ? entry.test.is_namesake_in(wanted) : entry.test.is_in(wanted));
    });
  };
  return static_cast<std::size_t>(std::max(count(true), count(false)));
}

}  // namespace ordeal::tools
