#pragma once
// Reads the output of Perl's `prove` and of its test files. Unless it is verbose, prove lists only
// the failed tests, as "test NUMBER of FILE". All lines must be those of visible_lines().

#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "tools/backends/servers/test_reports.hpp"

namespace ordeal::tools {

/// A result in the TAP of a test file.
struct ProveResult {
  std::string position;  ///< "test NUMBER of FILE", or the file for its own entry.
  /// Named by its description, with the file as its suite, if no other test of the file has that
  /// description. Otherwise it is named by `position`, which any earlier insertion changes.
  ReportedTest test;
};

/// Adds the failed tests in the summary of prove, under their names in `results` if they have any.
void read_prove_summary(const std::vector<std::string>& lines, std::span<const ProveResult> results,
                        TestReport& report);

/// Returns the results in the `tap` of a test file that was run with `arguments`, and a skipped
/// entry with the name of the file.
std::vector<ProveResult> read_prove_file(const std::vector<std::string>& arguments,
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
