#pragma once
// Reads the messages of the tests of Go. A test fails if a subtest does, and its output is the same
// for t.Log() and t.Error(). Only the source of a message shows whether such a test also has a
// failure of its own.

#include <functional>
#include <string>
#include <vector>

#include "tools/backends/servers/test_reports.hpp"

namespace ordeal::tools {

/// Returns the contents of the files that may be meant by a name without folders, or of all test
/// files if it is empty.
using SourceReader = std::function<std::vector<std::string>(const std::string& name)>;

/// Gives each failed test one case for each of its failed assertions. If `read_sources`, which may
/// be empty, shows none, the site of the test lists the locations of all of its messages.
/// REQUIRES: `report` has the result of read_go_tests().
void locate_go_failures(const std::vector<std::string>& lines, const SourceReader& read_sources,
                        TestReport& report);

/// Adds the tests with a failed subtest whose own messages come from a call such as t.Error(), an
/// assertion, or a helper that does more than log.
/// REQUIRES: `report` has the result of read_go_tests().
void add_failed_go_parents(const std::vector<std::string>& lines, const SourceReader& read_sources,
                           TestReport& report);

}  // namespace ordeal::tools
