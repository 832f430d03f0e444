#pragma once
// Reads those parts of the output of Mocha, Jest and Vitest that span several lines. The
// lines must be those of visible_lines(). Failures with the same name get their `details`, by which
// their sites differ.

#include <optional>
#include <string>
#include <vector>

#include "tools/backends/servers/test_reports.hpp"
#include "tools/backends/servers/test_scope.hpp"

namespace ordeal::tools {

/// Returns the failures that the text reporters of Mocha list after their summary.
std::vector<ReportedTest> mocha_failures(const std::vector<std::string>& lines);

/// Adds the tests of Mocha's reporters `json` and `json-stream`.
void read_mocha_json(const std::vector<std::string>& lines, TestReport& report);

/// Adds the failures of Jest outside any suite, and replaces those with the same name. A file
/// that cannot be run counts as a test.
void read_jest(const std::vector<std::string>& lines, TestReport& report);

/// The names of Jest's tests include their suites. If Jest has run, limits a `scope` without a
/// suite to the root suite.
TestScope with_jest_suite(TestScope scope, const std::vector<std::string>& lines);

/// Returns the file whose result Jest or Vitest reports in `line`, if any.
std::optional<std::string> javascript_file(const std::string& line);

}  // namespace ordeal::tools
