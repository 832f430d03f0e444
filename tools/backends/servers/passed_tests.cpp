// Implements TestOutput::has_passed().

#include <algorithm>

#include "tools/backends/servers/javascript_runners.hpp"
#include "tools/backends/servers/prove_output.hpp"
#include "tools/backends/servers/ruby_runners.hpp"
#include "tools/backends/servers/test_output.hpp"

namespace ordeal::tools {
namespace {

using Lines = std::vector<std::string>;

struct PassPatterns {
  LogPattern skips{
      "[1-9][0-9]* (skipped|skips|pending|ignored|deselected|xfailed)|expected failures=|"
      "[Ss]kipped(=|: )[1-9]|[sx]\\.* +\\[ *[0-9]+%]$|"
      "^(    |\\[\"end\",.*)\"pending\": ?[1-9][0-9]*,"};
  // A test that is marked as an expected failure cannot show its bug, even if it passes now.
  LogPattern unexpected_pass{"[1-9][0-9]* xpassed|unexpected successes=[1-9]"};
  LogPattern passed_tests[5] = {LogPattern("^([^ ]+) \\(.*\\.\\.\\. ok$"),  // unittest
                                LogPattern("^test ([^ ]+) \\.\\.\\. ok$"),  // cargo test
                                LogPattern("^(.+::.+) PASSED"),             // pytest
                                LogPattern("^ *✓ (.+)$"),                   // Jest and Vitest
                                LogPattern("^ *✔ (.+)$")};                  // Mocha
  LogPattern duration{" \\(?[0-9]+ ?ms\\)?$"};
  LogPattern passed_file{"✓ .*\\([0-9]+ tests?[ )]"};  // Vitest
  LogPattern fixture_name{"^(setUp|tearDown|the suite$)|\\.py$|\\(teardown\\)$"};
  LogPattern mocha_hook{"^\"(before|after) (all|each)\" hook.* for \"(.*)\"$"};
};

// Returns true if `line` begins with "NAME (SUITE)" or "NAME (SUITE." for the test with `key`.
bool is_unittest_line_of(const protocols::ViolationKey& key, const std::string& line) {
  const std::string head = key.subject + " (";
  if (!line.starts_with(head)) return false;
  for (std::size_t end = head.size(); (end = line.find_first_of(".)", end)) != line.npos; ++end) {
    if (key_of_test({key.subject, line.substr(head.size(), end - head.size())}) == key) return true;
  }
  return false;
}

}  // namespace

bool TestOutput::has_passed(const protocols::ViolationKey& wanted, bool runs_all,
                            const std::function<bool()>& may_exist) const {
  const std::string& name = wanted.subject;
  static const PassPatterns patterns;
  if (has_match(lines, patterns.unexpected_pass)) return false;
  std::set<ReportedTest::Result> results;
  for (const ReportedTest& test : cases) {
    const bool is_namesake =
        !wanted.cause.empty() && !test.suite.empty() && key_of_test(test).cause != wanted.cause;
    if ((is_name_of(name, test.name) && !is_namesake) || name == test.suite)
      results.insert(test.result);
  }
  if (!results.contains(ReportedTest::Result::failed)) {
    if (const auto verdict = has_passed_in_mocha(lines, name, suite_of(wanted), may_exist))
      return *verdict;
    if (const auto verdict = has_passed_in_rspec(text, name, may_exist)) return *verdict;
  }
  if (has_skipped_javascript_test(lines, name)) return false;  // Another suite may have its name.
  if (!results.empty()) return results == std::set{ReportedTest::Result::passed};
  if (const Lines parts = patterns.mocha_hook.groups(name); !parts.empty())
    return failed.empty() &&  // A hook for each test also runs in nested suites.
           has_passed({parts[3], parts[2] == "all" ? wanted.cause : ""}, runs_all, may_exist);
  if (const auto verdict = has_passed_with_file(name, cases, lines)) return *verdict;
  // These are listed only if they fail.
  if (patterns.fixture_name.match(name) || has_run_suite_of_hook(name, lines, cases))
    return failed.empty() && !has_match(lines, patterns.skips);
  const auto is_plain_failure = [&](const ReportedTest& test) {
    return runs_all && test.result == ReportedTest::Result::failed && test.name.starts_with("test");
  };
  bool lists_tests = !std::ranges::all_of(cases, is_plain_failure);
  for (const std::string& line : lines) {
    if (javascript_file(line) == name) return true;  // It is in `cases` if it cannot run.
    if (line.starts_with(name + " = ") && line.ends_with(" s = .")) return true;  // Minitest
    if (patterns.passed_file.match(line)) continue;
    // The test's own output may separate the name from the result in unittest.
    const bool is_own_line = is_unittest_line_of(wanted, line);
    if (is_own_line && lines.back() == "OK") return true;
    for (const LogPattern& pattern : patterns.passed_tests) {
      const std::optional<std::string> passed =
          pattern.match(patterns.duration.replace_all(line, ""));
      if (passed && (wanted.cause.empty() || is_own_line) &&
          (is_name_of(name, *passed) || is_name_of(*passed, name)))
        return true;
      lists_tests |= passed.has_value();
    }
  }
  return !lists_tests && !is_incomplete && !has_match(lines, patterns.skips) &&
         !has_go_package_passed(lines) && !has_rspec_filter(lines) && may_exist();
}

}  // namespace ordeal::tools
