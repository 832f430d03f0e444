#include <algorithm>

#include "tools/core/report/test_case.hpp"
#include "tools/core/support/markup.hpp"
#include "tools/core/support/numbers.hpp"

namespace ordeal::tools {
namespace {

std::string decimal_seconds(std::int64_t nanoseconds) {
  const std::string thousandths = std::to_string(1000 + nanoseconds / 1'000'000 % 1000);
  return std::to_string(nanoseconds / 1'000'000'000) + '.' + thousandths.substr(1);
}

// Fills in both the text and the attributes: GitLab shows only the text, while other viewers show
// the attributes first.
std::string verdict_element(const TestCase& test) {
  if (test.status == TestCase::Status::passed) return {};
  if (test.status == TestCase::Status::skipped)
    return "<skipped>" +
           (test.report_text.empty() ? "stopped before this scenario ran"
                                     : escaped(test.report_text)) +
           "</skipped>";
  const std::string element = test.status == TestCase::Status::failed ? "failure" : "error";
  const SweepSummary::Kind& first = test.failures.front().kind;
  return '<' + element + attribute("message", first.title) + attribute("type", first.label()) +
         '>' + escaped(test.report_text) + "</" + element + '>';
}

// Lists the outcome of each check, with its evidence.
std::string output_element(const TestCase& test) {
  std::string text;
  for (const auto& [name, tally] : test.checks) {
    text += name + ": " + evaluation_text(tally.evaluation());
    if (tally.evaluation() == Evaluation::held) {
      text += " in " + std::to_string(tally.held) + " of " + counted(test.seeds, "run") + " (" +
              counted(tally.evidence, "observation") + ')';
    }
    text += '\n';
  }
  return text.empty() ? text : "<system-out>" + escaped(text) + "</system-out>";
}

std::string testcase_element(const TestCase& test) {
  const std::string warnings =
      test.warnings.empty() ? "" : "<system-err>" + escaped(test.warnings) + "</system-err>";
  return "<testcase" + attribute("classname", test.folder) + attribute("name", test.name) +
         attribute("time", decimal_seconds(test.wall_ns)) + '>' + verdict_element(test) +
         output_element(test) + warnings + "</testcase>\n";
}

// Consumers show one failure per test case, and merge the test cases that have one name.
TestCases with_one_failure_each(const TestCases& scenarios) {
  TestCases cases;
  for (const TestCase& scenario : scenarios) {
    cases.push_back(scenario);
    cases.back().known_failures.clear();
    std::map<std::string, int> names;
    const auto add = [&](const TestCase::Failure& failure) {
      using enum TestCase::Status;
      const FailureGroup& kind = failure.kind;
      TestCase& test = cases.emplace_back();
      test.folder = scenario.folder;
      test.name = scenario.name + ": " + kind.label() + ' ' + kind.key.name() + kind.needs_text();
      if (const int count = ++names[test.name]; count > 1)
        test.name += " #" + std::to_string(count);
      test.status = kind.is_known                           ? skipped
                    : kind.verdict == RunVerdict::violation ? failed
                                                            : error;
      (kind.is_known ? test.known_failures : test.failures) = {failure};
      test.report_text = kind.title + "\nin " + grouped(kind.seeds) + " of " +
                         counted(scenario.seeds, "seed") + "\nagain: " + failure.rerun_command +
                         '\n';
    };
    for (std::size_t i = 1; i < scenario.failures.size(); ++i) add(scenario.failures[i]);
    std::ranges::for_each(scenario.known_failures, add);
  }
  return cases;
}

}  // namespace

TestCase unchecked_case(const std::string& path, const std::string& reason,
                        const std::string& command) {
  TestCase test;
  test.folder = test.name = test.file = path;
  test.status = TestCase::Status::error;
  test.report_text = reason;
  const SweepSummary::Kind kind = {RunVerdict::inconclusive, {}, reason};
  test.failures.push_back({kind, command});
  return test;
}

std::string junit_xml(const TestCases& scenarios) {
  const TestCases cases = with_one_failure_each(scenarios);
  const auto with = [&](TestCase::Status status) {
    return std::ranges::count(cases, status, &TestCase::status);
  };
  std::int64_t wall_ns = 0;
  std::string elements;
  for (const TestCase& test : cases) {
    wall_ns += test.wall_ns;
    elements += testcase_element(test);
  }
  return "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<testsuites>\n<testsuite" +
         attribute("name", "sim run") + attribute("tests", std::ssize(cases)) +
         attribute("failures", with(TestCase::Status::failed)) +
         attribute("errors", with(TestCase::Status::error)) +
         attribute("skipped", with(TestCase::Status::skipped)) +
         attribute("time", decimal_seconds(wall_ns)) + ">\n" + elements +
         "</testsuite>\n</testsuites>\n";
}

}  // namespace ordeal::tools
