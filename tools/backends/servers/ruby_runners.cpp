#include "tools/backends/servers/ruby_runners.hpp"

#include <algorithm>
#include <set>
#include <utility>

#include "tools/backends/supervisor/log_pattern.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {

namespace {

// SpecReporter prints an empty line and the title of a suite before its tests, and a test may print
// the same. The sources decide between such lines.
class SpecSuites {
 public:
  explicit SpecSuites(const TestPredicate& declares) : declares_(declares) {}

  void read(const std::string& line) {
    if (line.starts_with("Started with run options")) listed_.clear();
    if (std::exchange(follows_empty_line_, line.empty()) && !line.empty() && line[0] != ' ' &&
        !resembles_data(line))
      titles_.push_back(line);
  }

  // Returns "SUITE#METHOD" for the test that has been listed in the last line.
  std::string name_of(const std::string& method) {
    static const LogPattern constant("^[A-Z][A-Za-z0-9_:]*$"), spec("^test_[0-9]{4}_");
    const auto is_declared = [&](const std::string& title) {
      return declares_ && !listed_.contains(title + '#' + method) &&
             declares_({title + '#' + method});
    };
    const auto is_possible = [&](const std::string& title) {
      return constant.match(title) || spec.match(method);
    };
    auto title = titles_.rend();
    if (titles_.size() > 1) title = std::find_if(titles_.rbegin(), titles_.rend(), is_declared);
    if (title == titles_.rend()) title = std::find_if(titles_.rbegin(), title, is_possible);
    titles_ = {title != titles_.rend() ? *title : titles_.back()};
    return *listed_.insert(titles_.back() + '#' + method).first;
  }

 private:
  const TestPredicate& declares_;
  std::vector<std::string> titles_ = {""};  // That of the last test, and the candidates since.
  std::set<std::string> listed_;
  bool follows_empty_line_ = false;
};

}  // namespace

void read_minitest(std::string_view text, const TestPredicate& declares, TestReport& report) {
  static const LogPattern heading("^ *([0-9]+\\) )?(Failure|Error|Skipped):$"),
      entry("^([^ ].*#test_.*[^:]):?$"), located("^[A-Z][^ #]*#test_.* \\[.*]:$"),
      spec_entry("^  (test_.*[^ ]) +(FAIL|ERROR|PASS|SKIP) \\([0-9.]+s\\)$"),
      progress_entry("(^|\r) ?(FAIL|ERROR) ([^ ].*#test_.*) \\([0-9.]+s\\)$");
  std::string next_kind;
  SpecSuites suites(declares);
  for (const std::string& raw : split_at(text, '\n')) {
    const std::string line = without_colors(raw);
    suites.read(line);
    const std::vector<std::string> title = heading.groups(line);
    const std::string kind = std::exchange(next_kind, title.empty() ? "" : title[2]);
    if (line.find("test_") == line.npos) continue;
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

// A line that a deeper one follows is a group, unless the output of an example has displaced it.
std::size_t count_possible_examples(const std::string& text) {
  const std::size_t end = std::min(
      {text.find("\n\nFailures:\n\n"), text.find("\n\nPending: ("), text.rfind("\nFinished in ")});
  std::size_t count = 0, last_indent = 0;
  for (const std::string& line : split_at(text.substr(0, end), '\n')) {
    const std::size_t indent = std::min(line.find_first_not_of(' '), line.size());
    const bool is_displaced = line.find("  ", indent) != line.npos;
    count += is_displaced || (indent > 0 && (last_indent == 0 || indent <= last_indent));
    last_indent = is_displaced ? 0 : indent;
  }
  return count;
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
