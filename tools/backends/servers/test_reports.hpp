#pragma once
// Reads the formats in which test runners list the result of each test. A test with subtests counts
// only through them, unless it has failed although none of them has.

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "tools/backends/supervisor/file_reader.hpp"
#include "tools/backends/supervisor/log_pattern.hpp"

namespace ordeal::tools {

/// Appended to a test's name for an error in a fixture's tear-down. pytest blames the last test
/// that used the fixture.
inline constexpr const char* kTeardownSuffix = " (teardown)";

/// The name of a failure in the set-up or tear-down of a suite.
inline constexpr const char* kWholeSuite = "the suite";

/// The beginnings of the paths at which pytest and GoogleTest are asked to write their reports.
inline constexpr const char* kPytestReports = "/dev/shm/pytest";
inline constexpr const char* kGoogleTestReports = "/dev/shm/gtest";

struct ReportedTest {
  enum class Result : std::uint8_t { passed, failed, skipped };

  std::string name;
  std::string suite = {};  ///< Its class, or the tests that contain it. May be empty.
  Result result = Result::failed;
  std::string details = {};  ///< The message of a failure, if only the report has it.
  std::string site = {};     ///< The failed assertion, e.g. "test_a.py:12". May be empty.
  std::string subtest = {};  ///< Of unittest, e.g. "[banner]". It becomes a part of `site`.
  char progress_mark = 0;    ///< 'F' or 'E' if the summary of pytest lists the test.
};

/// Returns true if `tests` has one with the name and the suite of `wanted`.
bool has_test(const std::vector<ReportedTest>& tests, const ReportedTest& wanted);

/// Returns true if `name` is `part`, alone or after the name of a file or a suite.
bool is_name_of(const std::string& name, const std::string& part);

/// Returns true if `pattern` matches any of `lines`.
bool has_match(const std::vector<std::string>& lines, const LogPattern& pattern);

/// Returns the failed test that unittest prints as "NAME (PATH)".
ReportedTest unittest_case(const std::string& name, const std::string& path);

bool is_report_name(const std::string& path);

/// Removes the escape sequences of a terminal, and a final carriage return.
std::string without_colors(std::string line);

/// Decodes the contents of a JSON string. Returns `text` itself if they are invalid, or have a
/// control character.
std::string without_json_escapes(const std::string& text);

/// Returns the lines of `text` that are not empty, without colors.
std::vector<std::string> visible_lines(std::string_view text);

/// Appends `bytes` to the `output` of a process. Drops the older half once it exceeds 16 MiB.
void append_output(std::string& output, std::string_view bytes);

/// Returns true if `text` looks more like a line of a log, a printed object or a stack trace than
/// like the title of a suite.
bool resembles_data(const std::string& text);

/// Returns true if `line` contains `word`, and not only as a part of an identifier.
bool has_word(const std::string& line, const std::string& word);

/// The functions below add to a report, and ignore text in other formats.
struct TestReport {
  std::vector<ReportedTest> cases;
  bool is_present = false;     ///< A runner has reported its results, even if there are none.
  bool is_incomplete = false;  ///< It has bailed out, or has run fewer tests than it planned.
};

/// Reads JUnit XML. Other text may precede and follow the document.
void read_junit(const std::string& text, TestReport& report);
/// Reads the Test Anything Protocol, versions 12 to 14, and the similar `spec` format of Node.js.
void read_tap(const std::vector<std::string>& lines, TestReport& report);
/// Reads the output of GoogleTest. A test has one case for each of its failed assertions.
void read_googletest(const std::vector<std::string>& lines, TestReport& report);
/// Returns true if the XML `report` of GoogleTest shows that fail-fast has skipped its last tests.
bool has_googletest_stopped(const std::string& report, const FileReader& read_source);
/// Reads the output of CTest.
void read_ctest(const std::vector<std::string>& lines, TestReport& report);
/// Returns true if CTest has run, and has passed all tests each time.
bool has_ctest_passed(const std::vector<std::string>& lines);
/// Returns true if `go test` reports a package as passed, which it also does if all tests were
/// skipped.
bool has_go_package_passed(const std::vector<std::string>& lines);
/// Reads the output of `go test`, also with -v or -json.
void read_go_tests(const std::vector<std::string>& lines, TestReport& report);

}  // namespace ordeal::tools
