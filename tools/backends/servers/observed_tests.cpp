#include "tools/backends/servers/observed_tests.hpp"

#include <algorithm>
#include <set>
#include <utility>

namespace ordeal::tools {

ObservedTests::ObservedTests(const std::vector<RunnerEvent>& events,
                             const protocols::ViolationKey& key, TestCounter declared)
    : events_(events), own_{key.subject, suite_of(key)}, declared_(std::move(declared)) {}

bool ObservedTests::depends_on_fixture(const RunnerEvent& event, const TestScope& dependents) {
  if (!dependents.is_nested) return event.concerns(dependents.name, dependents.suite);
  const auto is_in = [&](const std::string& suite) {
    return is_in_scope({event.test.name, suite}, dependents, [](const TestScope&) { return 0; });
  };
  return is_in(event.test.suite) || std::ranges::any_of(event.outer_suites, is_in);
}

// The name of a test may resemble that of a file, so the test itself comes first.
std::optional<bool> ObservedTests::has_passed(const TestOutput& output) const {
  using enum ReportedTest::Result;
  const std::optional<TestScope> dependents = dependent_tests(own_);
  std::set<ReportedTest::Result> own, others;
  for (const RunnerEvent& event : events_) {
    if (event.concerns(own_.name, own_.suite)) own.insert(event.test.result);
    if (dependents && depends_on_fixture(event, *dependents)) others.insert(event.test.result);
  }
  if (!own.empty()) return own == std::set{passed} && !output.has_ignored_body(own_.name);
  if (others.empty()) return std::nullopt;
  return output.failed.empty() && !others.contains(failed) &&
         (dependents->name.empty() ? others.contains(passed) : others == std::set{passed});
}

std::size_t ObservedTests::count_namesakes() const {
  const ReportedTest wanted{without_teardown(own_.name), own_.suite};
  const auto counts = [](const RunnerEvent& event) {
    return event.kind != RunnerEvent::Kind::skipped && event.kind != RunnerEvent::Kind::error;
  };
  std::set<std::string> origins;
  for (const RunnerEvent& event : events_) {
    if (counts(event) && event.concerns(wanted.name, wanted.suite)) origins.insert(event.origin);
  }
  if (origins.contains("") && declared_(own_) > 0) origins.erase("");
  const auto unnumbered = [](const ReportedTest& test) {
    return ReportedTest{unnumbered_name(test.name), unnumbered_name(test.suite)};
  };
  return static_cast<std::size_t>(std::ranges::count_if(events_, [&](const RunnerEvent& event) {
    return counts(event) && (event.concerns(wanted.name, wanted.suite) ||
                             (origins.contains(event.origin) &&
                              is_printed_as(unnumbered(event.test), unnumbered(wanted))));
  }));
}

std::vector<std::string> ObservedTests::files_of(ReportedTest::Result result) const {
  std::vector<std::string> files;
  for (const RunnerEvent& event : events_) {
    if (event.test.result == result && !event.file.empty() && !dependent_tests(own_) &&
        event.concerns(own_.name, own_.suite))
      files.push_back(event.file);
  }
  return files;
}

}  // namespace ordeal::tools
