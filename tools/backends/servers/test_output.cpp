#include "tools/backends/servers/test_output.hpp"

#include <algorithm>
#include <cstdlib>
#include <functional>
#include <optional>

#include "tools/backends/servers/assertion_sites.hpp"
#include "tools/backends/servers/javascript_runners.hpp"
#include "tools/backends/servers/prove_output.hpp"
#include "tools/backends/servers/pytest_outcomes.hpp"
#include "tools/backends/servers/ruby_runners.hpp"
#include "tools/backends/servers/test_endings.hpp"
#include "tools/backends/supervisor/log_pattern.hpp"
#include "tools/core/support/numbers.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

using Lines = std::vector<std::string>;

struct OutputPatterns {
  // The first group of each is the name of a test.
  LogPattern failed_tests[6] = {
      LogPattern("^[^ ]+ Error: Test \"([^\"]+)\" .*asynchronous activity"),  // Node.js
      LogPattern("^  ● (.* › .+)$"),                                          // Jest
      LogPattern("^ *✕ (.+) \\([0-9]+ ms\\)$"),                               // Jest
      LogPattern("^ FAIL  (.+ > .+)$"),                                       // Vitest
      LogPattern("^ FAIL  ([^>]+) \\[ .+ ]$"),                                // Vitest
      LogPattern("^rspec [^ ]+ # (.+)$")};                                    // RSpec
  // One of the first two groups begins with the id of a test, or with the path of a file.
  LogPattern pytest_failure{"^FAILED ([^ []+::.*)|^ERROR ([^ :]+\\.py(::| - |$).*)"};
  LogPattern pytest_subtest{"^SUBFAILED[[(].*[])] ([^ []+\\.py::.*)"};
  LogPattern cargo_failure{"^test ([^ ]+) \\.\\.\\. FAILED$"},
      cargo_output{"^running [0-9]+ tests?$|^test result: |^test [^ ]+::"};
  LogPattern pytest_heading{
      "^_+ (ERROR at (setup|teardown) of )?([A-Za-z0-9_.]*\\.)?(test[^ []*(\\[.*])?) _+$"};
  LogPattern pytest_section{"^=+ (.*) =+$"};
  LogPattern unittest_failure{
      "^(FAIL: ([^ ]+)|ERROR: (test[^ ]*|setUp[^ ]*|tearDown[^ ]*)) "
      "\\(([^) =]*[A-Za-z_][^) =]*|)(\\) ([[(].*)|\\)|$)"};
  LogPattern failure_details{
      "^=+ (FAILURES|ERRORS) =+$|^Failures:$|^ *(not ok|✖|✕|●|(--- )?FAIL(ED)?:?|ERROR:) "
      "|FAILED$|[0-9] failing$"};
  // A runner that has passed no test reports one of these, and nothing that `some_tests` matches.
  LogPattern no_tests{
      "^ *0 passing|^No tests (found|were found|executed|ran)|^No test configuration file found|"
      "^.doctest. test cases: +0 |^test "
      "result: ok\\. 0 passed|^Result: "
      "NOTESTS|"
      "^(=+ )?(no tests ran|[0-9]+ (skipped|deselected)).* in [0-9]|^ *Tests:? +[0-9]+ skipped|"
      "^s+ +\\[100%]$|tests? collected.* in [0-9]|"
      "\\[no test files]$|no tests to run]?$|^ok .*\\(cached\\)"};
  LogPattern empty_summary{
      "^(Ran )?0 (tests|checks|((tests|checks) )?passed), 0 fail(ed|ures)\\.?$"},
      other_results{"[1-9][0-9]* (test|check)|PASS|✓"};
  LogPattern some_tests{
      "[1-9][0-9]* pass(ed|ing)|^.  PASSED  . [1-9]|"
      "^[.sxX]*\\.[.sxX]* +\\[ *[0-9]+%]$"};
  // The first group of each counts all tests, and the last one those that were skipped.
  LogPattern totals[3] = {
      LogPattern("^([0-9]+) examples?, 0 failures(, ([0-9]+) pending)?"),  // RSpec
      LogPattern("^([0-9]+) runs, .* ([0-9]+) skips"),                     // Minitest
      LogPattern("Tests run: ([0-9]+), .* Skipped: ([0-9]+)")};            // Maven
  LogPattern go_skip{"^ *--- SKIP"};
  // Node.js reports an empty suite like a test, but does not count it.
  LogPattern node_none{"^(#|ℹ) pass 0$|<!-- pass 0 -->"}, node_some{"^(#|ℹ) pass [1-9]"};
  LogPattern node_dots{"^Failed tests:$"};  // This reporter lists no passed tests.
  LogPattern script_name{"\\.[cm]?[jt]s$"};
  LogPattern script_filler{"//[^\n]*|/\\*([^*]|\\*+[^*/])*\\*+/|.use strict.|[[:space:];]"};
  LogPattern uncaught_exception{"^[A-Za-z0-9_.]+(Error|Exception)(:|$)"};
  LogPattern unittest_count{"^Ran ([0-9]+) tests? in "};
  LogPattern unittest_skips{"^OK \\(skipped=([0-9]+)\\)"};
  LogPattern unittest_pass{"^[.sx]*\\.[.sx]*$| \\.\\.\\. ok$"};
};

const OutputPatterns& output_patterns() {
  static const OutputPatterns patterns;
  return patterns;
}

// `node --test` reports a file that declares no test as one that has passed. That is right only for
// a script that makes its own checks.
bool is_file_without_tests(const ReportedTest& test, const TestFiles& files) {
  if (!files.read || !output_patterns().script_name.match(test.name)) return false;
  const std::optional<std::string> source = files.read(test.name);
  return source && (source->find("node:test") != source->npos ||
                    output_patterns().script_filler.replace_all(*source, "").empty());
}

// Returns true if a test runner reports that it has run no test, and none that it has.
bool shows_no_test(const Lines& lines, const TestReport& report, const TestFiles& files) {
  const OutputPatterns& patterns = output_patterns();
  const auto has = std::bind_front(&has_match, std::cref(lines));
  if (has(patterns.some_tests) || (has_go_package_passed(lines) && !has(patterns.go_skip)))
    return false;
  const bool is_node_empty = has(patterns.node_none) && !has(patterns.node_some);
  const auto is_evidence = [&](const ReportedTest& test) {
    return test.result == ReportedTest::Result::passed && !is_file_without_tests(test, files);
  };
  if (!is_node_empty && std::ranges::any_of(report.cases, is_evidence)) return false;
  bool is_empty = (report.is_present && !has(patterns.node_dots)) || is_node_empty ||
                  has(patterns.no_tests) || files.has_only_skips ||
                  (has(patterns.empty_summary) && !has(patterns.other_results));
  std::uint64_t count = 0;  // The number of tests that unittest has found.
  for (const std::string& line : lines) {
    for (const LogPattern& pattern : patterns.totals) {
      const Lines counts = pattern.groups(line);
      if (!counts.empty() && counts[1] != "0" && counts[1] != counts.back()) return false;
      is_empty |= !counts.empty();
    }
    if (const auto found = patterns.unittest_count.match(line)) {
      count = std::strtoull(found->c_str(), nullptr, 10);
      is_empty |= count == 0;
    } else if (count > 0 && line.starts_with("OK")) {
      // A skipped class or subtest counts as skipped, but not as found.
      const std::string skips = patterns.unittest_skips.match(line).value_or("0");
      if (!files.has_only_skips &&
          (std::strtoull(skips.c_str(), nullptr, 10) < count || has(patterns.unittest_pass)))
        return false;
      is_empty = true;
    }
  }
  return is_empty;
}

Lines excerpt_of(const Lines& lines, std::size_t first_failure) {
  constexpr std::size_t kLinesMax = 60, kContextLines = 3, kLastLines = 12;
  if (lines.size() <= kLinesMax) return lines;
  const std::size_t begin =
      std::min(first_failure - std::min(first_failure, kContextLines), lines.size() - kLinesMax);
  Lines excerpt;
  std::size_t next = 0;
  const auto quote = [&](std::size_t from, std::size_t count) {
    if (from > next) excerpt.push_back('(' + counted(from - next, "line") + " omitted)");
    for (next = from; next < from + count; ++next) excerpt.push_back(lines[next]);
  };
  quote(begin, kLinesMax - kLastLines);
  quote(lines.size() - kLastLines, kLastLines);
  return excerpt;
}

// The summary of pytest may omit failures (-r), and does not distinguish a tear-down from its test.
// Adds the suffix to the tear-downs in `failed`, and returns the failures that it lacks.
std::vector<ReportedTest> read_pytest_headings(const Lines& lines,
                                               std::vector<ReportedTest>& failed) {
  std::vector<ReportedTest> unlisted;
  std::string section;
  for (const std::string& line : lines) {
    section = output_patterns().pytest_section.match(line).value_or(section);
    if (section != "FAILURES" && section != "ERRORS") continue;
    const Lines parts = output_patterns().pytest_heading.groups(line);
    if (parts.empty()) continue;
    const std::string suffix = parts[2] == "teardown" ? kTeardownSuffix : "";
    const std::string path = parts[3].substr(0, parts[3].size() - !parts[3].empty());
    const std::string owner = path.substr(path.rfind('.') + 1);
    const auto listed = std::find_if(failed.rbegin(), failed.rend(), [&](const ReportedTest& test) {
      return test.suite.empty() &&
             test.name.ends_with((owner.empty() ? ".py" : "::" + owner) + "::" + parts[4]);
    });
    if (listed != failed.rend()) {
      listed->name += suffix;
    } else {
      unlisted.push_back({(owner.empty() ? "" : owner + "::") + parts[4] + suffix});
    }
  }
  return unlisted;
}

std::vector<ReportedTest> failures_in_text(const Lines& lines) {
  const OutputPatterns& patterns = output_patterns();
  std::vector<ReportedTest> failed = mocha_failures(lines);
  const bool has_cargo = has_match(lines, patterns.cargo_output);
  for (const std::string& line : lines) {
    const auto add_failure = [&](const LogPattern& pattern) {
      const std::optional<std::string> name = pattern.match(line);
      if (!name) return;
      // Jest names a test twice, at first without its suite.
      std::erase_if(failed,
                    [&](const ReportedTest& each) { return name->ends_with("› " + each.name); });
      failed.push_back({*name});
    };
    if (const Lines parts = patterns.pytest_failure.groups(line); !parts.empty())
      failed.push_back({.name = leading_pytest_id(parts[1] + parts[2]), .progress_mark = line[0]});
    std::ranges::for_each(patterns.failed_tests, add_failure);
    if (has_cargo) add_failure(patterns.cargo_failure);
    if (const Lines parts = patterns.unittest_failure.groups(line); !parts.empty()) {
      failed.push_back(unittest_case(parts[2] + parts[3], parts[4]));
      failed.back().subtest = parts[6];
    }
  }
  // pytest counts a test of unittest as passed if only its subtests have failed.
  for (const std::string& line : lines) {
    const std::optional<std::string> rest = patterns.pytest_subtest.match(line);
    if (rest && !has_test(failed, {leading_pytest_id(*rest)}))
      failed.push_back({leading_pytest_id(*rest)});
  }
  return failed;
}

// A command may run one test several times, and fail at another assertion each time.
bool has_same_failure(const std::vector<ReportedTest>& failed, const ReportedTest& test) {
  return std::ranges::any_of(failed, [&](const ReportedTest& each) {
    if (each.name != test.name || each.suite != test.suite || each.subtest != test.subtest)
      return false;
    std::vector both = {each, test};
    locate_assertions({}, both);
    return both[0].site == both[1].site;
  });
}

// Returns a letter for each test in the progress lines of pytest, such as "test_a.py ..F.  [ 50%]".
std::string progress_marks(const TestOutput& output) {
  static const std::string end = '(' + std::string(kPytestPosition) + ")?$";
  static const LogPattern brief("^([^ ]+\\.py )?([.FEsxX]+)" + end),
      verbose("^([^ ]+\\.py::.*) ([FE])(AILED|RROR)" + end);
  std::string marks;
  for (const std::string& line : output.lines) {
    std::vector<std::string> parts = brief.groups(line);
    if (parts.empty()) parts = verbose.groups(line);
    if (!parts.empty()) marks += parts[2];
  }
  return marks;
}

bool has_printed_test(const std::vector<ReportedTest>& printed, const ReportedTest& test) {
  return std::ranges::any_of(printed, [&](const ReportedTest& each) {
    return each.name == test.name ? each.suite == test.suite || test.suite.empty()
                                  : is_printed_as(test, each);
  });
}

bool is_summary_title(const std::string& line) {
  return line.contains("= short test summary info =");
}

}  // namespace

// The summary of pytest lists failures and errors separately, and a report file lists them
// together. Both follow the order of the progress marks.
std::vector<ReportedTest> TestOutput::failures_within(const TestOutput& prefix) const {
  const auto summaries = std::ranges::count_if(lines, &is_summary_title);
  std::string marks = progress_marks(prefix);
  // A test that the prefix names must not leave its mark to a test of a later runner's report.
  std::vector<ReportedTest> ordered = failed, found;
  std::stable_partition(ordered.begin(), ordered.end(),
                        [&](const ReportedTest& test) { return has_test(prefix.failed, test); });
  for (const ReportedTest& test : ordered) {
    std::size_t mark = marks.npos;
    if (summaries == 1) mark = marks.find(test.progress_mark);
    if (summaries == 0 && report_files == 1) mark = marks.find_first_of("FE");
    if (mark != marks.npos) marks.erase(mark, 1);
    if (mark != marks.npos || has_test(prefix.failed, test)) found.push_back(test);
  }
  return found;
}

Lines TestOutput::excerpt(const ReportedTest* test) const {
  const auto first = std::ranges::find_if(lines, [](const std::string& line) {
    return !!output_patterns().failure_details.match(line);
  });
  if (test != nullptr && !test->details.empty()) return excerpt_of(visible_lines(test->details), 0);
  const std::string name = test != nullptr ? test->name.substr(test->name.rfind(':') + 1) : "";
  const auto own = std::find_if(first, lines.end(),
                                [&](const std::string& line) { return line.contains(name); });
  return excerpt_of(lines,
                    static_cast<std::size_t>((own != lines.end() ? own : first) - lines.begin()));
}

// Mocha and Test::More exit with the number of failures; make, CTest, Catch2, nextest, Cargo and
// xargs have codes of their own.
bool TestOutput::explains_exit(int code) const {
  constexpr int kUsualCodes[] = {1, 2, 8, 42, 100, 101, 123};
  const bool is_usual =
      std::ranges::contains(kUsualCodes, code) ||
      code <= std::ranges::count(cases, ReportedTest::Result::failed, &ReportedTest::result);
  const bool ends_with_exception = !lines.empty() &&
                                   output_patterns().uncaught_exception.match(lines.back()) &&
                                   !lines.back().starts_with("subprocess.");
  if (failed.empty() || is_incomplete) return false;
  return has_succeeded ||
         (is_usual && !ends_with_exception && !has_unlisted_failure(lines, failed.size()));
}

bool TestOutput::has_failed(const protocols::ViolationKey& wanted) const {
  return std::ranges::any_of(failed, [&](const ReportedTest& test) {
    return test.name == wanted.subject && key_of_test(test).cause == wanted.cause;
  });
}

void TestOutput::add(const UnsummarizedFailures& unsummarized) {
  has_unnamed_failure |= unsummarized.has_unnamed;
  is_incomplete |= unsummarized.has_died;
  may_withhold_failure |= unsummarized.may_withhold_failure;
  for (const ReportedTest& test : unsummarized.tests) {
    if (has_printed_test(failed, test)) continue;
    failed.push_back(test);
    is_incomplete = true;
    has_run_nothing = false;
  }
  for (const ReportedTest& test : unsummarized.tap) has_unnamed_failure |= !has_test(failed, test);
}

void TestOutput::add_omitted(const RunnerState& run) {
  if (run.failed.size() <= failed.size()) return;
  is_incomplete |= run.has_unnamed_error;
  for (const ReportedTest& test : run.failed) {
    if (has_printed_test(failed, test)) continue;
    std::vector<ReportedTest> located = {test};
    add_reported_sites(site_events, located);
    failed.insert(failed.end(), located.begin(), located.end());
    cases.push_back(test);
    has_run_nothing = false;
  }
}

std::string suite_of(const protocols::ViolationKey& key) {
  return key.cause.starts_with("in ") ? key.cause.substr(3) : "";
}

protocols::ViolationKey key_of_test(const ReportedTest& test) {
  return {test.name, test.suite.empty() ? "" : "in " + test.suite, test.site};
}

// A script may call several runners, so a report does not replace the text. A test that appears in
// both keeps the name that the user sees.
TestOutput read_test_output(std::string_view text, const TestFiles& files) {
  TestOutput output;
  output.text = text;
  output.lines = visible_lines(text);
  TestReport report{failures_in_text(output.lines)};
  const std::vector<ReportedTest> unlisted = read_pytest_headings(output.lines, report.cases);
  read_mocha_json(output.lines, report);
  read_jest(output.lines, report);
  read_minitest(text, files.has_run, report);
  read_test_unit(output.lines, report);
  read_tap(output.lines, report);
  read_prove_summary(output.lines, files.prove_results, report);
  read_ctest(output.lines, report);
  read_googletest(output.lines, report);
  read_go_tests(output.lines, report);
  locate_go_failures(output.lines, files.read_sources, report);
  if (files.read_sources) add_failed_go_parents(output.lines, files.read_sources, report);
  const auto add_failures = [&] {
    const std::vector<ReportedTest> printed = output.failed;
    for (const ReportedTest& test : report.cases) {
      const auto is_printed = [&](const ReportedTest& each) {
        return is_name_of(each.name, test.name) || each.name == test.suite + '.' + test.name;
      };
      if (test.result == ReportedTest::Result::failed &&
          std::ranges::none_of(printed, is_printed) && !has_same_failure(output.failed, test))
        output.failed.push_back(test);
    }
  };
  add_failures();
  read_junit(std::string(text), report);
  for (const std::string& path : files.reports) {
    const std::string contents = files.read(path).value_or("");
    if (path.starts_with(kGoogleTestReports) && contents.contains("<failure") &&
        has_ctest_passed(output.lines))
      continue;  // CTest has repeated that program, or has expected its failure.
    output.has_failed_fast |=
        path.starts_with(kGoogleTestReports) && has_googletest_stopped(contents, files.read);
    path.ends_with(".xml") ? read_junit(contents, report)
                           : read_tap(visible_lines(contents), report);
  }
  add_failures();
  output.add(unsummarized_failures(output.lines));
  const std::vector<ReportedTest> reported = output.failed;
  for (const ReportedTest& test : unlisted) {
    const auto is_same = [&](const ReportedTest& each) {
      return each.name == test.name ||
             ('.' + each.suite + "::" + each.name).ends_with('.' + test.name);
    };
    if (std::ranges::any_of(reported, is_same)) continue;
    output.failed.push_back(test);
    report.cases.push_back(test);
  }
  locate_assertions(output.lines, output.failed, files.read);
  output.site_events.assign(files.site_events.begin(), files.site_events.end());
  add_reported_sites(output.site_events, output.failed);
  output.report_files = files.reports.size();
  output.is_incomplete |= report.is_incomplete || has_unfinished_session(output.lines);
  output.has_failed_fast |= has_stopped_early(output.lines);
  output.is_incomplete |= output.has_failed_fast && output.failed.empty();
  output.cases = report.cases;
  output.has_run_nothing = output.failed.empty() && shows_no_test(output.lines, report, files);
  return output;
}

}  // namespace ordeal::tools
