// Implements read_googletest(). GoogleTest prints each failed assertion at once, so its text is
// more complete than its XML report, which a program that exits or crashes never writes.

#include <algorithm>
#include <cstdlib>
#include <utility>

#include "tools/backends/servers/test_reports.hpp"
#include "tools/backends/supervisor/log_pattern.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

class GoogleTestReader {
 public:
  explicit GoogleTestReader(TestReport& report) : report_(report) {}

  void read(const std::string& line) {
    static const LogPattern marker(
        "\\[(={10}|-{10}| RUN      |       OK |  FAILED  |  SKIPPED )] ?(.*)"),
        assertion("([^ ]:[0-9]+|^unknown file): Failure$");
    if (const std::vector<std::string> parts = marker.groups(line); !parts.empty())
      return parts[1][0] == ' ' ? read_test(parts[1], parts[2]) : read_heading(parts[2]);
    if (assertion.match(line)) messages_.emplace_back();
    if (!messages_.empty()) messages_.back() += line + '\n';
  }

  void finish() {
    if (unfinished_ <= 0 && !lacks_summary_) return;
    add_assertions();
    report_.is_incomplete = true;
  }

 private:
  void add_assertions() {
    for (std::string& message : std::exchange(messages_, {}))
      report_.cases.push_back({current_.name, current_.suite, current_.result, std::move(message)});
  }

  // The summary repeats the failures.
  void add_failure(const ReportedTest& test) {
    const auto is_listed = [&](const ReportedTest& each) {
      return each.result == test.result && has_test({each}, test);
    };
    if (std::ranges::none_of(report_.cases, is_listed)) report_.cases.push_back(test);
  }

  void read_heading(const std::string& text) {
    static const LogPattern suite("^[0-9]+ tests? from ([^ ,]+)($|,)");
    add_assertions();
    current_ = {kWholeSuite, suite.match(text).value_or("")};
    const bool is_end = text.contains(" test suite") && text.contains(" ran.");
    unfinished_ += int{text.starts_with("Running ") && text.contains(" test suite")} - int{is_end};
    report_.is_present |= is_end;
    lacks_summary_ &= !is_end;
  }

  // With --gtest_brief, no line announces a test.
  void read_test(const std::string& marker, const std::string& text) {
    static const LogPattern name("^([^ .:]+)\\.([^ ,]+)"), suite("^([^ ]+): SetUpTestSuite or");
    if (const auto failed = suite.match(text)) return add_failure({kWholeSuite, *failed});
    const std::vector<std::string> parts = name.groups(text);
    if (parts.empty()) return;
    ReportedTest test{parts[2], parts[1]};
    lacks_summary_ |= marker == "  FAILED  " && !messages_.empty();
    if (marker != " RUN      ") current_ = test;
    add_assertions();
    current_ = marker == " RUN      " ? test : ReportedTest{kWholeSuite, test.suite};
    if (marker == "  FAILED  ") return add_failure(test);
    test.result =
        marker == "       OK " ? ReportedTest::Result::passed : ReportedTest::Result::skipped;
    if (marker != " RUN      ") report_.cases.push_back(test);
  }

  TestReport& report_;
  ReportedTest current_{kWholeSuite};  // The owner of the next failed assertion.
  std::vector<std::string> messages_;  // One for each failed assertion since the last marker.
  int unfinished_ = 0;                 // The number of programs that have begun and not ended.
  bool lacks_summary_ = false;         // None has followed the last failed test.
};

}  // namespace

// Unlike GTEST_SKIP(), such a skip has no message, and the line of the test itself.
bool has_googletest_stopped(const std::string& report, const FileReader& read_source) {
  static const LogPattern test("<testcase .* file=\"([^\"]*)\" line=\"([0-9]+)\"");
  bool has_failed = false;
  std::size_t later_tests = 0, omitted = 0;
  std::vector<std::string> declaration(3);  // The groups of `test`.
  const auto is_omission = [&](const std::string& line) {
    if (!line.contains("<skipped ") || !line.contains(':' + declaration[2] + "&#x0A;\""))
      return false;
    const auto source = split_at(read_source(declaration[1]).value_or(""), '\n');
    const std::size_t index = std::strtoull(declaration[2].c_str(), nullptr, 10) - 1;
    return index >= source.size() || source[index].find("GTEST_SKIP") == std::string::npos;
  };
  for (const std::string& line : visible_lines(report)) {
    if (std::vector<std::string> parts = test.groups(line); !parts.empty()) {
      declaration = std::move(parts);
      later_tests += has_failed && !line.contains("\"notrun\"");
    }
    has_failed |= line.contains("<failure ");
    omitted += has_failed && is_omission(line);
  }
  return omitted > 0 && omitted == later_tests;
}

void read_googletest(const std::vector<std::string>& lines, TestReport& report) {
  GoogleTestReader reader(report);
  bool is_in_ctest = false;  // It quotes some of its tests, and may interleave their lines.
  for (const std::string& line : lines) {
    is_in_ctest =
        line.starts_with("Test project ") || (is_in_ctest && !line.starts_with("Total Test time"));
    if (!is_in_ctest) reader.read(line);
  }
  reader.finish();
}

}  // namespace ordeal::tools
