#pragma once
// Reads those parts of the output of Mocha, Jest and Vitest that span several lines. The
// lines must be those of visible_lines(). Failures with the same name get their `details`, by which
// their sites differ.

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "tools/backends/servers/test_reports.hpp"

namespace ordeal::tools {

/// Returns the failures that the text reporters of Mocha list after their summary.
std::vector<ReportedTest> mocha_failures(const std::vector<std::string>& lines);

/// Adds the tests of Mocha's reporters `json` and `json-stream`.
void read_mocha_json(const std::vector<std::string>& lines, TestReport& report);

/// Adds the failures of Jest outside any suite, and replaces those with the same name. A file
/// that cannot be run counts as a test.
void read_jest(const std::vector<std::string>& lines, TestReport& report);

/// Returns whether a text reporter of Mocha lists the test `name` of `suite` as passed. Returns
/// nullopt if it lists no test with that name in any suite, or if `suite` is empty.
/// `may_exist` decides if it is unclear whether a line is a title or the output of a test.
std::optional<bool> has_passed_in_mocha(const std::vector<std::string>& lines,
                                        const std::string& name, const std::string& suite,
                                        const std::function<bool()>& may_exist);

/// Returns true if Mocha or Jest lists a test with this name as skipped, in any suite, or if
/// Mocha's `json-stream`, which does not list them, counts any.
bool has_skipped_javascript_test(const std::vector<std::string>& lines, const std::string& name);

/// Returns true if `name` is that of a hook of Mocha in a suite without tests of its own, and the
/// `lines` or the `cases` show that the suite has run.
bool has_run_suite_of_hook(const std::string& name, const std::vector<std::string>& lines,
                           const std::vector<ReportedTest>& cases);

/// Returns the file whose result Jest or Vitest reports in `line`, if any.
std::optional<std::string> javascript_file(const std::string& line);

}  // namespace ordeal::tools
