#include "tools/backends/servers/unittest_progress.hpp"

#include <algorithm>
#include <cstdlib>
#include <optional>
#include <utility>

#include "tools/backends/supervisor/log_pattern.hpp"

namespace ordeal::tools {
namespace {

struct BegunTest {
  ReportedTest test;
  std::optional<ReportedTest::Result> outcome = {};
  bool has_ended = false;  // A line has had nothing but an outcome after the name.
  // The last outcome is FAIL or ERROR, but follows another one or the test's own output.
  bool may_have_failed = false;

  bool has_outcome() const { return outcome || may_have_failed; }

  void read(const std::string& line) {
    using enum ReportedTest::Result;
    static const LogPattern skip("(skipped ['\"].*|expected failure|unexpected success)$"),
        alone("(^|\\.\\.\\. )(FAIL|ERROR|ok|skipped ['\"].*|expected failure|unexpected success)$");
    const bool is_alone = alone.match(line).has_value();
    const bool is_failure = line.ends_with("FAIL") || line.ends_with("ERROR");
    if (outcome == failed) return;
    if (is_failure && is_alone && !has_ended) {
      outcome = failed;
    } else if (skip.match(line)) {
      outcome = skipped;
    } else if (line.ends_with("ok") && !outcome) {
      outcome = passed;
    }
    may_have_failed = outcome != failed && (is_failure || (may_have_failed && !is_alone));
    has_ended |= is_alone;
  }
};

}  // namespace

// unittest does not announce its start. A summary therefore accounts for as many tests as it
// counts, but not for those up to a test without an outcome, in which an earlier runner may have
// died.
UnittestProgress read_unittest_progress(const std::vector<std::string>& lines) {
  using enum ReportedTest::Result;
  static const LogPattern start("^([^ ]+) \\(([^ )]*)\\)"), count("^Ran ([0-9]+) tests? in "),
      fixture("^(setUp|tearDown)(Class|Module) \\("),
      details("^(FAIL|ERROR|UNEXPECTED SUCCESS): [^ ]+ \\(");
  UnittestProgress progress;
  std::vector<BegunTest> tests;
  bool is_in_test = false, precedes_docstring = false;
  for (const std::string& line : lines) {
    std::vector<std::string> parts = start.groups(line);
    if (std::exchange(precedes_docstring, !parts.empty() && parts[0] == line) && is_in_test)
      parts.clear();
    if (fixture.match(line) || details.match(line)) {
      is_in_test = false;
    } else if (!parts.empty() && (line.starts_with("test") || line.contains(") ... "))) {
      const ReportedTest test = unittest_case(parts[1], parts[2]);
      // A test is listed again if its tear-down also fails.
      if (!is_in_test || !has_test({tests.back().test}, test)) tests.push_back({test});
      tests.back().has_ended = false;
      is_in_test = true;
    } else if (const auto ran = count.match(line)) {
      const bool is_ok = &line != &lines.back() && (&line)[1] == "OK";
      for (auto left = std::strtoull(ran->c_str(), nullptr, 10);
           left > 0 && !tests.empty() && tests.back().has_outcome(); --left, tests.pop_back()) {
        tests.back().test.result = passed;
        if (is_ok || (tests.back().outcome == passed && !tests.back().may_have_failed))
          progress.passed.push_back(tests.back().test);
      }
      is_in_test = false;
    }
    if (is_in_test) tests.back().read(line);
  }
  UnsummarizedFailures& failures = progress.unsummarized;
  for (const BegunTest& each : tests) {
    if (each.outcome == failed) failures.tests.push_back(each.test);
    failures.has_unnamed |= each.may_have_failed;
  }
  failures.has_died = is_in_test && !tests.back().has_ended && !failures.tests.empty();
  return progress;
}

}  // namespace ordeal::tools
