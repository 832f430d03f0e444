#include "tools/backends/servers/test_endings.hpp"

#include <algorithm>
#include <cstdlib>
#include <iterator>
#include <set>
#include <utility>

#include "tools/backends/servers/pytest_outcomes.hpp"
#include "tools/backends/servers/unittest_progress.hpp"
#include "tools/backends/supervisor/log_pattern.hpp"

namespace ordeal::tools {
namespace {

// A hook of pytest that runs after the last test prints between the progress and the first section.
bool has_final_hook_error(const std::vector<std::string>& lines) {
  static const LogPattern last_test("^[^:]*[.FEsxX] +\\[100%]$|(PASSED|FAILED) +\\[100%]$"),
      section("^(===|---)"), error("^(ERROR|[Ee]rror|FATAL|[Ff]atal): ");
  bool follows_tests = false;
  for (const std::string& line : lines) {
    if (follows_tests && error.match(line)) return true;
    follows_tests = last_test.match(line) || (follows_tests && !section.match(line));
  }
  return false;
}

// CTest quotes the output of its tests, which may be that of other runners. It may repeat a test.
bool has_unsummarized_ctest_failure(const std::vector<std::string>& lines) {
  static const LogPattern start("(^| )Test project /"), summary("% tests passed"),
      failure("Test +#([0-9]+): .*\\*\\*\\*(Failed|Exception|Timeout|Not Run  )"),
      pass("Test +#([0-9]+): .*   Passed +[0-9.]+ sec");
  std::set<std::string> pending;
  for (const std::string& line : lines) {
    if (!pending.empty() && start.match(line)) return true;
    if (const auto number = failure.match(line)) pending.insert(*number);
    if (const auto number = pass.match(line)) pending.erase(*number);
    if (summary.match(line)) pending.clear();
  }
  return !pending.empty();
}

// CTest gives the number of its tests as in "2/3", except in the repetitions of a test.
bool has_ctest_stopped(const std::vector<std::string>& lines) {
  static const LogPattern result("^ *([0-9]+/([0-9]+) )?Test +#([0-9]+): "),
      summary("% tests passed, ");
  std::set<std::string> ended;
  std::size_t total = 0;
  for (const std::string& line : lines) {
    if (const auto parts = result.groups(line); !parts.empty()) {
      ended.insert(parts[3]);
      total = std::max<std::size_t>(total, std::strtoull(parts[2].c_str(), nullptr, 10));
    } else if (summary.match(line)) {
      if (std::exchange(ended, {}).size() < std::exchange(total, 0) && !line.starts_with("100%"))
        return true;
    }
  }
  return false;
}

// Go prints the outcomes of subtests only when their test ends. Until then, the message of an
// earlier subtest may be that of a failure.
bool has_unsummarized_go_message(const std::vector<std::string>& lines) {
  static const LogPattern start("^=== (RUN|CONT|NAME) +([^/]+)(/.*)?$"),
      message("^    [^ ]+\\.go:[0-9]+: "), outcome("^--- [A-Z]+: ([^ ]+)");
  std::set<std::string> pending;
  std::string parent;  // The name of the test whose subtest is running, or empty.
  bool has_message = false;
  for (const std::string& line : lines) {
    if (const std::vector<std::string> parts = start.groups(line); !parts.empty()) {
      if (std::exchange(has_message, false)) pending.insert(parent);
      parent = parts[3].empty() ? "" : parts[2];
    } else if (const auto name = outcome.match(line)) {
      pending.erase(*name);
      if (*name == parent) parent.clear();
    }
    has_message = !parent.empty() && (has_message || message.match(line));
  }
  return !pending.empty();
}

// Returns the test and the outcome in a verbose progress line of pytest or pytest-xdist.
std::optional<std::pair<std::string, std::string>> pytest_outcome(const std::string& line) {
  static const std::string outcome = "(PASSED|FAILED|ERROR)";
  static const LogPattern plain("^([^ ]+\\.[a-z]+::[^ []+(\\[.*])?)( <- [^ ]+)? " + outcome + '(' +
                                kPytestPosition + "|Fatal Python.*)?$"),
      xdist("^\\[gw[0-9]+] (\\[[ 0-9%/]+] |[0-9.]+[mu]?s +)?" + outcome +
            " ([^[]+::[^ []+(\\[.*])?)");
  if (const auto parts = plain.groups(line); !parts.empty()) return std::pair(parts[1], parts[4]);
  if (const auto parts = xdist.groups(line); !parts.empty()) return std::pair(parts[3], parts[2]);
  return std::nullopt;
}

}  // namespace

bool has_stopped_early(const std::vector<std::string>& lines) {
  static const LogPattern notice(
      "^!+ .*(Interrupt|stopping after [0-9]+ failure|[0-9]+ errors? during collection)|"  // pytest
      "^Test Suites: .*failed, ([0-9]+ passed, )?[0-9]+ of [0-9]+ total|"                  // Jest
      "^[.FES]*Interrupted\\. Exiting");  // Minitest
  static const LogPattern go_failure("(^|\"Output\":\")--- FAIL: .* \\([0-9]"),
      go_outcome("^FAIL$|^goos: |^fuzz: elapsed: |\"Output\":\"FAIL\\\\n"),
      go_package("(^|\"Output\":\")FAIL(\t|\\\\t)");
  std::set<std::string> seen;  // A script may repeat the failures.
  // A Go test binary prints its outcome or begins its benchmarks, unless it dies.
  bool lacks_outcome = false;
  for (const std::string& line : lines) {
    if (line.starts_with("panic: ") && !seen.empty()) lacks_outcome = true;
    if (notice.match(line) || (lacks_outcome && go_package.match(line))) return true;
    lacks_outcome = (go_failure.match(line) && seen.insert(line).second) ||
                    (lacks_outcome && !go_outcome.match(line));
  }
  return lacks_outcome || has_ctest_stopped(lines);
}

// Sessions may run in parallel, and a filter may remove either kind of ending.
bool has_unfinished_session(const std::vector<std::string>& lines) {
  static const LogPattern start("= test session starts =+$"), last_test("\\[100%]"),
      totals("= .* in [0-9.]+ ?s.* =|^Results \\("), jest_exit("^  ●  process.exit called with "),
      jest_totals("^Test Suites: "), pytest_exit(kPytestExit);
  const auto count = [&](const LogPattern& pattern) {
    return std::ranges::count_if(
        lines, [&](const std::string& line) { return pattern.match(line).has_value(); });
  };
  const auto sessions = count(start);
  return count(pytest_exit) > 0 ||
         (sessions > 0 && sessions > std::max(count(last_test), count(totals))) ||
         (count(jest_exit) > 0 && count(jest_totals) == 0);
}

bool ends_within_progress(const std::string& output, const std::string& command) {
  static const LogPattern runner("pytest|unittest");
  const std::string line = output.substr(output.rfind('\n') + 1);
  return !line.empty() && line.find_first_not_of(".FEsxX") == line.npos &&
         (line.find_first_of("FE") != line.npos || runner.match(command));
}

// A summary accounts only for the lines since the start of its own runner.
UnsummarizedFailures unsummarized_failures(const std::vector<std::string>& lines) {
  static const std::string position = kPytestPosition;
  static const LogPattern start("= test session starts =+$"),
      pytest_summary(
          "^=+ (FAILURES|ERRORS|short test summary)|^(FAILED|ERROR) [^ ]+\\.py|"
          "[0-9] (failed|errors?).* in [0-9.]+ ?s");
  static const LogPattern summary(
      "[0-9] passed.* in [0-9.]+ ?s|"                               // pytest
      "^Ran [0-9]+ tests? in |^(FAIL|ERROR): [^ ]+ \\(|"            // unittest
      "^Finished in |^ *[0-9]+ (passing|failing)|% tests passed");  // Ruby, Mocha, CTest
  static const LogPattern marks(
      "^([^ ]+\\.py )?[.sxXS*]*[FE][.FEsxXS*]*(" + position +
      "|(Fatal Python|Segmentation|Aborted|Killed|Terminated|=+ test session).*)?$");
  UnsummarizedFailures failures = read_unittest_progress(lines).unsummarized, pending;
  failures.has_unnamed |=
      has_unsummarized_ctest_failure(lines) || has_unsummarized_go_message(lines);
  std::set<std::string> started, finished;           // Tests of pytest.
  bool follows_failure = false, is_verbose = false;  // The verbose format has no marks.
  const auto keep_pending = [&] {
    started.clear();
    follows_failure = false;
    finished.clear();
    std::ranges::copy(pending.tests, std::back_inserter(failures.tests));
    failures.has_unnamed |= std::exchange(pending, {}).has_unnamed;
  };
  for (const std::string& line : lines) {
    // A test may print the word FAILED itself, and then pass.
    if (line.starts_with("PASSED") && std::exchange(follows_failure, false) &&
        !pending.tests.empty())
      pending.tests.pop_back();
    if (pytest_summary.match(line)) pending = {};
    const auto [name, outcome] = pytest_outcome(line).value_or(std::pair("", ""));
    const bool is_failure = !name.empty() && outcome != "PASSED";
    const std::optional<std::string> test = started_pytest_test(line);
    if (test || !name.empty()) follows_failure = is_failure;
    // A test is listed again if its tear-down fails.
    bool is_second = !name.empty() && !finished.insert(name).second;
    if (test && !line.contains(" RERUN")) is_second |= !started.insert(*test).second;
    if (is_failure)
      pending.tests.push_back({name + (is_second && outcome == "ERROR" ? kTeardownSuffix : "")});
    const bool is_summary = summary.match(line).has_value();
    is_verbose = (is_verbose || test) && !is_summary && !start.match(line);
    pending.has_unnamed =
        (!is_verbose && marks.match(line)) || (pending.has_unnamed && !is_summary);
    if (start.match(line)) keep_pending();
  }
  keep_pending();
  return failures;
}

bool has_unlisted_failure(const std::vector<std::string>& lines, std::size_t failed_count) {
  static const LogPattern notice(
      "^INTERNALERROR>|^FAIL Required test coverage|"                                   // pytest
      "^FAILED .*unexpected successes=|"                                                // unittest
      " errors? occurred outside of examples$|is below the expected minimum coverage|"  // RSpec
      "^(Jest|ERROR): .*[Cc]overage.*threshold|^Vitest caught [0-9]+ unhandled|"
      "^Error: Jest: Got error running globalTeardown|^\\[mocha] global teardown failed|"
      "^error during (close|global teardown) |"  // Vitest
      "^(#|ℹ) (Error: .* coverage does not meet|(Warning:|Error: A resource) .*asynchronous "
      "activity)|"                                  // Node.js
      "^ERROR: [0-9]+ leaked mock objects? found|"  // GoogleMock
      "^FAIL\t.*\\[(build|setup) failed]$");        // Go
  static const LogPattern pytest_totals("^(=+ )?([0-9]+) failed.*, ([0-9]+) errors? in [0-9]"),
      minitest_totals(
          "^[0-9]+ (runs|tests), [0-9]+ assertions, ([0-9]+) failures, ([0-9]+) errors($|, [0-9]+ "
          "skips)");
  return has_final_hook_error(lines) || std::ranges::any_of(lines, [&](const std::string& line) {
           std::vector<std::string> counts = pytest_totals.groups(line);
           if (counts.empty()) counts = minitest_totals.groups(line);
           const auto count = [&](std::size_t i) {
             return std::strtoull(counts[i].c_str(), nullptr, 10);
           };
           return notice.match(line) || (!counts.empty() && count(2) + count(3) > failed_count);
         });
}

}  // namespace ordeal::tools
