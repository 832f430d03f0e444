// Implements the functions of test_output.hpp that find the guarded test in the text of a runner.

#include <algorithm>
#include <optional>
#include <set>
#include <utility>

#include "tools/backends/servers/deployment.hpp"
#include "tools/backends/servers/javascript_runners.hpp"
#include "tools/backends/servers/prove_output.hpp"
#include "tools/backends/servers/test_output.hpp"
#include "tools/backends/servers/unittest_progress.hpp"

namespace ordeal::tools {
namespace {

using Lines = std::vector<std::string>;
constexpr auto kPassed = ReportedTest::Result::passed, kSkipped = ReportedTest::Result::skipped;

// Returns the tests that the verbose text of a runner lists as passed, and the skipped ones of
// pytest.
std::vector<ReportedTest> results_in_text(const Lines& lines) {
  static const LogPattern duration(" \\(?[0-9]+ ?ms\\)?$"), vitest_file("✓ .*\\([0-9]+ tests?[ )]");
  static const LogPattern patterns[] = {LogPattern("^test ([^ ]+) \\.\\.\\. ok$"),  // cargo test
                                        LogPattern("^(.+::.+) PASSED"),             // pytest
                                        LogPattern("^\\[gw[0-9]+] .*PASSED (.+::.*[^ ])"),
                                        LogPattern("^ *✓ (.+ > .+)$")};  // Vitest
  static const LogPattern pytest_skip("^(.+::.+) (SKIPPED|XFAIL)");
  if (has_match(lines, vitest_file)) return {};  // This reporter lists only the slow tests.
  std::vector<ReportedTest> results = read_unittest_progress(lines).passed;
  for (const std::string& line : lines) {
    for (const LogPattern& pattern : patterns) {
      if (const auto name = pattern.match(duration.replace_all(line, "")))
        results.push_back({*name, "", kPassed});
    }
    if (const auto name = pytest_skip.match(line)) results.push_back({*name, "", kSkipped});
  }
  return results;
}

// Returns true if `test` is the one with the name and the suite of `scope`. The text of a runner
// has the file and the class in the name, whereas its report has them in the suite.
bool is_same_test(const TestScope& scope, const ReportedTest& test) {
  static const LogPattern separator("(\\.py)?(::|$)|/| > | › ");
  if (without_spec_ordinal(scope.name) == without_spec_ordinal(test.name))
    return scope.suite.empty() || scope.suite == test.suite;
  if (is_name_of(test.name, scope.name)) return scope.suite.empty();
  const auto dotted = [](const ReportedTest& each) {
    return '.' + separator.replace_all(each.suite + '/' + each.name, ".");
  };
  const std::string wanted = dotted({scope.name}).substr(1), own = dotted(test);
  return !test.suite.empty() && is_name_of(scope.name, test.name) &&
         (wanted.ends_with(own) || own.ends_with(wanted));
}

bool is_run_go_subtest(const ReportedTest& test, const std::string& parent) {
  return test.result != kSkipped && parent.starts_with("Test") &&
         test.name.starts_with(parent + '/');
}

// Returns nullopt if `cases` has no test of `scope`. A report names the failure to load a file
// after the suite of its tests.
std::optional<bool> has_passed_in_cases(const std::vector<ReportedTest>& cases,
                                        const TestScope& scope, const TestCounter& declared) {
  std::set<ReportedTest::Result> results;
  for (const ReportedTest& test : cases) {
    if (is_in_scope(test, scope, declared) ||
        (!scope.is_nested && (scope.name == test.suite || is_run_go_subtest(test, scope.name))))
      results.insert(test.result);
  }
  if (results.empty()) return std::nullopt;
  return scope.name.empty() ? results.contains(kPassed) : results == std::set{kPassed};
}

bool is_listed_as_passed(const TestOutput& output, const TestScope& scope,
                         const TestCounter& declared) {
  const Lines& lines = output.lines;
  const auto is_wanted = [&](const ReportedTest& test) {
    return is_in_scope(test, scope, declared);
  };
  if (std::ranges::any_of(output.failed, is_wanted)) return false;
  if (const auto verdict = has_passed_in_cases(output.cases, scope, declared)) return *verdict;
  if (const auto verdict = has_passed_with_file(scope.name, output.cases, lines)) return *verdict;
  // A file that cannot run is in `failed`.
  if (std::ranges::contains(lines, scope.name, javascript_file)) return true;
  return has_passed_in_cases(results_in_text(lines), scope, declared).value_or(false);
}

// Node.js names a file only if it fails, and does not list the tests by their files. Its newer
// versions use a relative path.
bool has_node_file_passed(const TestOutput& output, const std::string& name,
                          const TestCounter& declared) {
  static const LogPattern file("^/(.*\\.[cm]?[jt]s)$"), summary("^(#|ℹ) pass ");
  const bool is_relative = !name.starts_with('/') && has_match(output.lines, summary);
  const std::optional<std::string> path =
      file.match(is_relative ? kProjectFolder + ('/' + name) : name);
  bool has_pass = false;
  for (const ReportedTest& test : output.cases) {
    if (!path || declared({test.name, *path, true}) == 0) continue;
    if (test.result != kPassed) return false;
    has_pass = true;
  }
  return has_pass && output.failed.empty() && !output.is_incomplete;
}

}  // namespace

std::string without_teardown(const std::string& name) {
  return name.ends_with(kTeardownSuffix) ? name.substr(0, name.rfind(kTeardownSuffix)) : name;
}

std::optional<TestScope> dependent_tests(const TestScope& failure) {
  static const LogPattern fixture("^(setUp|tearDown)(Class|Module)?$"),
      hook("^\"(before|after) (all|each)\" hook(: .*)? (for|in) \"(.*)\"$");
  const auto& [name, suite, is_nested] = failure;
  if (const Lines parts = hook.groups(name); !parts.empty()) {
    if (parts[4] == "for") return TestScope{parts[5], suite, true};
    return TestScope{"", suite.empty() && parts[5] != "{root}" ? parts[5] : suite, true};
  }
  if (fixture.match(name) || name == kWholeSuite) return TestScope{"", suite, true};
  if (name.ends_with(".py") || suite.starts_with("unittest.loader._FailedTest"))
    return TestScope{"", name, true};
  if (!name.ends_with(kTeardownSuffix)) return std::nullopt;
  return TestScope{without_teardown(name), suite};
}

// Mocha joins the titles of suites with spaces, so the sources decide whether one is nested.
bool is_in_scope(const ReportedTest& test, const TestScope& scope, const TestCounter& declared) {
  if (!scope.is_nested) return is_same_test(scope, test);
  if (!scope.name.empty() && scope.name != test.name) return false;
  const std::string& suite = scope.suite;
  return suite.empty() || suite == kRootSuite || suite == test.suite ||
         test.name.starts_with(suite + "::") || test.suite.starts_with(suite + '.') ||
         test.suite.starts_with(suite + " > ") ||
         (test.suite.starts_with(suite + ' ') && declared(scope) > 0);
}

bool TestOutput::has_ignored_body(const std::string& name) const {
  static const LogPattern warning("coroutine '.*' was never awaited|deprecated to return a value");
  return std::ranges::any_of(
      lines, [&](const std::string& line) { return has_word(line, name) && warning.match(line); });
}

bool TestOutput::has_passed(const protocols::ViolationKey& wanted,
                            const TestCounter& declared) const {
  // A test that is marked as an expected failure cannot show its bug, even if it passes now.
  static const LogPattern unexpected_pass("[1-9][0-9]* xpassed|unexpected successes=[1-9]");
  const TestScope own{wanted.subject, suite_of(wanted)};
  const std::optional<TestScope> dependents = dependent_tests(own);
  if (has_match(lines, unexpected_pass) || has_ignored_body(own.name)) return false;
  // The name of a test may resemble that of a file.
  if (dependents && is_listed_as_passed(*this, own, declared)) return true;
  if (dependents && !failed.empty()) return false;
  if (has_node_file_passed(*this, own.name, declared)) return true;
  return is_listed_as_passed(*this, dependents.value_or(own), declared);
}

// A test may be listed in several formats, may have several failures, and may pass before its
// tear-down fails.
std::size_t TestOutput::count_namesakes(const protocols::ViolationKey& wanted,
                                        const TestCounter& declared) const {
  const TestScope own{without_teardown(wanted.subject), suite_of(wanted)};
  if (dependent_tests(own)) return 0;
  const std::size_t in_sources = declared(own);
  const bool is_generated = in_sources == 0;
  const auto plain = [&](const std::string& name) {
    return is_generated ? unnumbered_name(without_teardown(name)) : without_teardown(name);
  };
  const auto is_namesake = [&](const ReportedTest& test) {
    return is_same_test({plain(own.name), plain(own.suite)}, {plain(test.name), plain(test.suite)});
  };
  std::set<std::pair<std::string, std::string>> failures;
  for (const ReportedTest& test : failed) {
    if (is_namesake(test)) failures.emplace(test.suite, without_teardown(test.name));
  }
  const std::vector<ReportedTest> in_text = results_in_text(lines);
  const auto count = [&](ReportedTest::Result result) {
    const auto counts = [&](const ReportedTest& test) {
      return test.result == result && is_namesake(test) &&
             !has_test(failed, {test.name + kTeardownSuffix, test.suite});
    };
    return static_cast<std::size_t>(
        std::max(std::ranges::count_if(cases, counts), std::ranges::count_if(in_text, counts)));
  };
  const std::size_t listed = failures.size() + count(kPassed);
  if (failures.empty()) return listed;  // Otherwise, a failure may have stopped the runner.
  return std::max(listed, in_sources - std::min(in_sources, count(kSkipped)));
}

}  // namespace ordeal::tools
