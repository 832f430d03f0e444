#include "tools/backends/servers/ruby_runners.hpp"

#include <algorithm>
#include <set>
#include <utility>

#include "tools/backends/supervisor/log_pattern.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {

namespace {

// SpecReporter prints an empty line and the title of a suite before its tests, and a test may print
// the same. The events of the plugin decide between such lines.
class SpecSuites {
 public:
  explicit SpecSuites(const TestPredicate& has_run) : has_run_(has_run) {}

  void read(const std::string& line) {
    if (line.starts_with("Started with run options")) listed_.clear();
    if (std::exchange(follows_empty_line_, line.empty()) && !line.empty() && line[0] != ' ' &&
        !resembles_data(line))
      titles_.push_back(line);
  }

  // Returns "SUITE#METHOD" for the test that has been listed in the last line.
  std::string name_of(const std::string& method) {
    static const LogPattern constant("^[A-Z][A-Za-z0-9_:]*$"), spec("^test_[0-9]{4}_");
    const auto is_known = [&](const std::string& title) {
      return has_run_ && !listed_.contains(title + '#' + method) &&
             has_run_({title + '#' + method});
    };
    const auto is_possible = [&](const std::string& title) {
      return constant.match(title) || spec.match(method);
    };
    auto title = titles_.rend();
    if (titles_.size() > 1) title = std::find_if(titles_.rbegin(), titles_.rend(), is_known);
    if (title == titles_.rend()) title = std::find_if(titles_.rbegin(), title, is_possible);
    titles_ = {title != titles_.rend() ? *title : titles_.back()};
    return *listed_.insert(titles_.back() + '#' + method).first;
  }

 private:
  const TestPredicate& has_run_;
  std::vector<std::string> titles_ = {""};  // That of the last test, and the candidates since.
  std::set<std::string> listed_;
  bool follows_empty_line_ = false;
};

}  // namespace

void read_test_unit(const std::vector<std::string>& lines, TestReport& report) {
  static const LogPattern rule("^={60,}$"), heading("^(Failure|Error): (test.*\\(.*\\).*)");
  for (std::size_t i = 1; i < lines.size(); ++i) {
    const std::vector<std::string> parts = heading.groups(lines[i]);
    if (parts.empty() || !rule.match(lines[i - 1])) continue;
    const std::size_t end = (parts[2] + ' ').find("): ");
    report.cases.push_back({parts[2].substr(0, end == std::string::npos ? end : end + 1)});
  }
}

void read_minitest(std::string_view text, const TestPredicate& has_run, TestReport& report) {
  static const LogPattern heading("^ *([0-9]+\\) )?(Failure|Error|Skipped):$"),
      entry("^([^ ].*#test_.*[^:]):?$"), located("^[A-Z][^ #]*#test_.* \\[.*]:$"),
      spec_entry("^  (test_.*[^ ]) +(FAIL|ERROR|PASS|SKIP) \\([0-9.]+s\\)$"),
      progress_entry("(^|\r) ?(FAIL|ERROR) ([^ ].*#test_.*) \\([0-9.]+s\\)$");
  std::string next_kind;
  SpecSuites suites(has_run);
  for (const std::string& raw : split_at(text, '\n')) {
    const std::string line = without_colors(raw);
    suites.read(line);
    const std::vector<std::string> title = heading.groups(line);
    const std::string kind = std::exchange(next_kind, title.empty() ? "" : title[2]);
    if (!line.contains("test_")) continue;
    // A filter such as grep may have removed the heading.
    if (kind.empty() ? located.match(line).has_value() : kind != "Skipped") {
      const std::string name =
          line.ends_with("]:") || line.ends_with(']') ? line.substr(0, line.rfind(" [")) : line;
      if (const auto found = entry.match(name)) report.cases.push_back({*found});
    } else if (const auto test = spec_entry.groups(line); !test.empty()) {
      report.cases.push_back({suites.name_of(test[1])});
      if (test[2] == "PASS") report.cases.back().result = ReportedTest::Result::passed;
      if (test[2] == "SKIP") report.cases.back().result = ReportedTest::Result::skipped;
    } else if (const auto parts = progress_entry.groups(line); !parts.empty()) {
      report.cases.push_back({parts[3]});
    }
  }
}

}  // namespace ordeal::tools
