#pragma once
// Reads the output of Perl's `prove` and of its test files. Unless it is verbose, prove lists only
// the failed tests, as "test NUMBER of FILE". All lines must be those of visible_lines().

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "tools/backends/servers/test_reports.hpp"

namespace ordeal::tools {

/// Adds the failed tests in the summary of prove.
void read_prove_summary(const std::vector<std::string>& lines, TestReport& report);

/// Returns the passed and the skipped tests in the `tap` of a test file that was run with
/// `arguments`, and a skipped entry with the name of the file.
std::vector<ReportedTest> unlisted_prove_results(const std::vector<std::string>& arguments,
                                                 std::string_view tap);

/// Returns whether the test `name`, which `cases` lacks, has passed with its whole file. Returns
/// nullopt if it is not a name that prove gives.
std::optional<bool> has_passed_with_file(const std::string& name,
                                         const std::vector<ReportedTest>& cases,
                                         const std::vector<std::string>& lines);

/// Returns the failed tests in the output streams of a test file, with their names in TAP.
std::vector<ReportedTest> failed_perl_tests(const std::vector<std::vector<std::string>>& streams);

/// Returns true if `bytes` are the mark of `prove -v` for a file whose TAP names each failure. That
/// file is the last in `earlier_text`.
bool is_explained_by_tap(std::string_view bytes, std::string_view earlier_text);

}  // namespace ordeal::tools
