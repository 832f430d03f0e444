#pragma once
// Reads the lines with which a hand-written test program marks its checks, other than `FAIL:`
// lines. They have too many forms to decide whether a command has failed, so they only locate its
// failure.

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace ordeal::tools {

/// A failed check.
struct CheckMark {
  std::string name;  ///< Its constant words, e.g. "total" for the line "✗ total (90)".
  std::string line;
  std::string step = {};  ///< The request_name() of its program, unless that is the command itself.
};

/// Returns the checks that `output` marks as failed, as in "✗ total", "total: FAILED" or
/// `"total": false`. Summaries and errors of the network do not count, and nor do the lines of a
/// less certain form than the others.
std::vector<CheckMark> failed_marks(std::string_view output);

/// Returns the name of a check that `output` marks with a symbol, and does not report as passed
/// later. Its line must also have the word "FAIL" or a wrong value, or a summary must count it.
std::optional<std::string> unrepeated_failure(std::string_view output);

/// Returns true for a line such as "ERROR: API tests failed", which may follow any failed check.
bool is_summary(const std::string& line);

/// Returns true if the `cause` of a `FAIL:` line does not name its check, as in "FAIL expected
/// got".
bool is_anonymous_check(const std::string& cause);

/// Returns the constant words of the last line in `output` that begins a group of checks, such as
/// "=== total ===". Returns an empty string if there is none.
std::string last_heading(std::string_view output);

}  // namespace ordeal::tools
