#include "tools/backends/servers/test_endings.hpp"

#include <algorithm>
#include <cstdlib>
#include <set>
#include <utility>

#include "tools/backends/supervisor/log_pattern.hpp"

namespace ordeal::tools {
namespace {

// A hook that runs after the last test prints outside the report of any test: in pytest between the
// progress and the first section, and in Go after the outcome.
bool has_final_hook_error(const std::vector<std::string>& lines) {
  static const LogPattern last_test("^[^:]*[.FEsxX] +\\[100%]$|(PASSED|FAILED) +\\[100%]$"),
      section("^(===|---|FAIL\t|ok )"), error("^(ERROR|[Ee]rror|FATAL|[Ff]atal|goleak): ");
  bool follows_tests = false, is_go_running = false;
  for (const std::string& line : lines) {
    if (follows_tests && error.match(line)) return true;
    is_go_running |= line.starts_with("--- FAIL: ");
    follows_tests = (line == "FAIL" && std::exchange(is_go_running, false)) ||
                    last_test.match(line) || (follows_tests && !section.match(line));
  }
  return false;
}

}  // namespace

bool has_stopped_early(const std::vector<std::string>& lines) {
  static const LogPattern notice(
      "^!+ .*(Interrupt|stopping after [0-9]+ failure|[0-9]+ errors? during collection)|"  // pytest
      "^Test Suites: .*failed, ([0-9]+ passed, )?[0-9]+ of [0-9]+ total|"                  // Jest
      "^Interrupted\\. Exiting");  // Minitest
  static const LogPattern go_failure("(^|\"Output\":\")--- FAIL: "),
      go_outcome("^FAIL$|\"Output\":\"FAIL\\\\n"), go_package("(^|\"Output\":\")FAIL(\t|\\\\t)");
  std::set<std::string> seen;  // A script may repeat the failures.
  bool lacks_outcome = false;  // A Go test binary prints its outcome unless it dies.
  for (const std::string& line : lines) {
    if (line.starts_with("panic: ") && !seen.empty()) lacks_outcome = true;
    if (notice.match(line) || (lacks_outcome && go_package.match(line))) return true;
    lacks_outcome = (go_failure.match(line) && seen.insert(line).second) ||
                    (lacks_outcome && !go_outcome.match(line));
  }
  return lacks_outcome;
}

// Sessions may run in parallel, and a filter may remove either kind of ending.
bool has_unfinished_session(const std::vector<std::string>& lines) {
  static const LogPattern start("= test session starts =+$"), last_test("\\[100%]"),
      totals("= .* in [0-9.]+ ?s.* =|^Results \\(");
  const auto count = [&](const LogPattern& pattern) {
    return std::ranges::count_if(
        lines, [&](const std::string& line) { return pattern.match(line).has_value(); });
  };
  const auto sessions = count(start);
  return sessions > 0 && sessions > std::max(count(last_test), count(totals));
}

bool ends_within_progress(const std::string& output, const std::string& command) {
  static const LogPattern runner("pytest|unittest");
  const std::string line = output.substr(output.rfind('\n') + 1);
  return !line.empty() && line.find_first_not_of(".FEsxX") == line.npos &&
         (line.find_first_of("FE") != line.npos || runner.match(command));
}

UnsummarizedFailures unsummarized_failures(const std::vector<std::string>& lines) {
  static const LogPattern summary(
      "^Ran [0-9]+ tests? in |^(FAIL|ERROR): [^ ]+ \\(|"                      // unittest
      "^=+ (FAILURES|ERRORS|short test summary)|^(FAILED|ERROR) [^ ]+\\.py|"  // pytest
      "[0-9] (passed|failed|errors?).* in [0-9.]+ ?s|"
      "^Finished in |^ *[0-9]+ (passing|failing)|% tests passed");  // Ruby, Mocha, CTest
  static const LogPattern marks(
      "^([^ ]+\\.py )?[.sxXS*]*[FE][.FEsxXS*]*"
      "( +\\[ *[0-9]+%]|(Fatal Python|Segmentation|Aborted|Killed|Terminated).*)?$|"
      "^\\[gw[0-9]+] .*(FAILED|ERROR) |"                                  // pytest-xdist
      "^    +[0-9]+\\) [^ ]|"                                             // Mocha
      "Test +#[0-9]+: .*\\*\\*\\*(Failed|Exception|Timeout|Not Run  )");  // CTest
  static const LogPattern pytest(
      "^([^ ]+\\.py::[^ []+(\\[.*])?) (FAILED|ERROR)( +\\[ *[0-9]+%])?$"),
      unittest("^(test[^ ]*) \\(([^ )]*)\\)"), unittest_failure("(^|\\.\\.\\. )(FAIL|ERROR)$");
  UnsummarizedFailures failures;
  std::optional<ReportedTest> running;
  for (const std::string& line : lines) {
    if (summary.match(line)) {
      failures = {};
      running.reset();
    } else if (const auto name = pytest.match(line)) {
      failures.tests.push_back({*name});
    } else if (const std::vector<std::string> parts = unittest.groups(line); !parts.empty()) {
      running = unittest_case(parts[1], parts[2]);
    }
    if (running && unittest_failure.match(line))
      failures.tests.push_back(*std::exchange(running, {}));
    failures.has_unnamed |= marks.match(line).has_value();
  }
  return failures;
}

bool has_unlisted_failure(const std::vector<std::string>& lines, std::size_t failed_count) {
  static const LogPattern notice(
      "^!+ _pytest.outcomes.Exit|^INTERNALERROR>|^FAIL Required test coverage|"         // pytest
      "^FAILED .*unexpected successes=|"                                                // unittest
      " errors? occurred outside of examples$|is below the expected minimum coverage|"  // RSpec
      "^(Jest|ERROR): .*[Cc]overage.*threshold|^Vitest caught [0-9]+ unhandled|"
      "^ERROR: [0-9]+ leaked mock objects? found|"  // GoogleMock
      "^FAIL\t.*\\[(build|setup) failed]$");        // Go
  static const LogPattern pytest_totals("^(=+ )?([0-9]+) failed.*, ([0-9]+) errors? in [0-9]");
  return has_final_hook_error(lines) || std::ranges::any_of(lines, [&](const std::string& line) {
           const std::vector<std::string> counts = pytest_totals.groups(line);
           const auto count = [&](std::size_t i) {
             return std::strtoull(counts[i].c_str(), nullptr, 10);
           };
           return notice.match(line) || (!counts.empty() && count(2) + count(3) > failed_count);
         });
}

}  // namespace ordeal::tools
