#pragma once
// Reads those parts of the output of Minitest that span several lines.

#include <string_view>

#include "tools/backends/servers/test_reports.hpp"
#include "tools/backends/servers/test_scope.hpp"

namespace ordeal::tools {

/// Adds the failures and errors of Minitest, named "CLASS#METHOD", also in the formats of the gem
/// minitest-reporters, and the other tests of its SpecReporter. `has_run` may be empty; see
/// TestFiles::has_run.
void read_minitest(std::string_view text, const TestPredicate& has_run, TestReport& report);

/// Adds the failed tests in the output of test-unit, as "METHOD(CLASS)".
void read_test_unit(const std::vector<std::string>& lines, TestReport& report);

}  // namespace ordeal::tools
