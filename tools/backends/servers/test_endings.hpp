#pragma once
// Recognizes in a test runner's text that its list of failed tests is not the complete result.

#include <cstddef>
#include <string>
#include <vector>

#include "tools/backends/servers/test_reports.hpp"

namespace ordeal::tools {

/// The pattern of the percentage, count or duration at the end of a progress line of pytest.
inline constexpr const char* kPytestPosition = " +\\[[ 0-9%/]+]| +[0-9.]+[mu]?s";

/// The pattern of the line with which pytest reports a call of pytest.exit().
inline constexpr const char* kPytestExit = "^!+ _pytest.outcomes.Exit";

/// Returns true if the runner has stopped at a failure, as with `pytest -x` or a panic in Go.
bool has_stopped_early(const std::vector<std::string>& lines);

/// Returns true if a session of pytest has begun, and has neither reached its last test nor printed
/// its totals, as when a test calls os._exit(); or if a test has called pytest.exit(), or has
/// ended Jest with process.exit().
bool has_unfinished_session(const std::vector<std::string>& lines);

/// Returns true if `output` breaks off in the progress marks of pytest or unittest. Other programs
/// print dots too, so these count only if `command` names such a runner.
bool ends_within_progress(const std::string& output, const std::string& command);

/// Returns true if the runner reports more than its `failed_count` failed tests, such as an error
/// in a hook or insufficient coverage.
bool has_unlisted_failure(const std::vector<std::string>& lines, std::size_t failed_count);

/// The failures in the progress lines of a runner that has hung or died before its summary.
struct UnsummarizedFailures {
  std::vector<ReportedTest> tests;  ///< From the formats that name each test as it ends.
  bool has_unnamed = false;         ///< Another format has shown a failure.
  /// A runner has ended within a test with the exit code 0, or the output ends within a test of
  /// unittest that follows one of `tests`.
  bool has_died = false;
  /// The failures in the TAP of Perl. They count as unnamed unless the visible output has them too.
  std::vector<ReportedTest> tap = {};
  /// The runner does not show each test as it ends, so one may have failed unseen.
  bool may_withhold_failure = false;
};
UnsummarizedFailures unsummarized_failures(const std::vector<std::string>& lines);

}  // namespace ordeal::tools
