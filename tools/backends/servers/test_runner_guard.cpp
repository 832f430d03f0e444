// Implements the part of TestRunner that decides whether a regression's test or target has passed.

#include <algorithm>
#include <functional>
#include <iterator>

#include "tools/backends/servers/observed_tests.hpp"
#include "tools/backends/servers/script_failures.hpp"
#include "tools/backends/servers/test_runner.hpp"
#include "tools/core/run/evidence.hpp"

namespace ordeal::tools {

using sim::process::ExitStatus;

namespace {

// Returns `path` relative to the project, if it is inside.
std::string project_path(const std::string& path) {
  const std::string project = kProjectFolder + std::string("/");
  return path.starts_with(project) ? path.substr(project.size()) : path;
}

// See GuardedTest::skipped. The text and the events may list the same tests.
std::size_t count_skipped(const TestScope& own, const TestOutput& output,
                          const std::vector<RunnerEvent>& events) {
  const ReportedTest wanted{unnumbered_name(own.name), unnumbered_name(own.suite)};
  const auto counts = [&](const ReportedTest& test) {
    return test.result == ReportedTest::Result::skipped &&
           (test.name.starts_with(own.name + '/') ||
            is_printed_as({unnumbered_name(test.name), unnumbered_name(test.suite)}, wanted));
  };
  const auto is_counted = [&](const RunnerEvent& event) {
    return event.kind == RunnerEvent::Kind::skipped && counts(event.test);
  };
  return static_cast<std::size_t>(events.empty() ? std::ranges::count_if(output.cases, counts)
                                                 : std::ranges::count_if(events, is_counted));
}

}  // namespace

// Returns true if the scenario is a regression of one of this command's tests or targets.
bool TestRunner::is_guarded(const Test& test) const {
  const FailurePattern& guarded = control_.failures().guarded;
  return (!guarded.subject.empty() || is_target_cause(guarded.cause)) &&
         guarded.check == FailurePattern::of({.check = test.name}).check;
}

// Returns the key of the guarded test. A cause that no suite can have, such as "*", is omitted.
protocols::ViolationKey TestRunner::guarded_key() const {
  const FailureKey guarded = control_.failures().guarded.literal_key();
  const FailurePattern any_suite{.cause = key_of_test({.name = "", .suite = "*"}).cause};
  return {guarded.subject, any_suite.matches(guarded) ? guarded.cause : ""};
}

// `has_passed` is the outcome of the whole command.
void TestRunner::check_guarded_test(const Execution& execution, TestOutput output,
                                    bool has_passed) {
  const protocols::ViolationKey key = guarded_key();
  if (key.subject.empty()) {
    has_guarded_test_passed_ =
        execution.steps->has_target_run(control_.failures().guarded.literal_key().cause);
    return;
  }
  if (key.subject.ends_with(".t") || key.cause.ends_with(".t")) {
    for (const ProveResult& each : execution.progress.prove_results()) {
      if (each.test.result != ReportedTest::Result::failed) output.cases.push_back(each.test);
    }
  }
  const FileReader read_file = file_reader(*execution.test);
  const TestSources sources(execution.sources, output.lines, read_file);
  const TestScope own{key.subject, suite_of(key)};
  const TestCounter declared = std::bind_front(&TestSources::count_namesakes, &sources);
  const std::string& file = control_.failures().guarded_test.file;
  const bool has_file = !file.empty() && read_file(file);
  std::vector<RunnerEvent> events = execution.progress.test_events();
  for (RunnerEvent& event : events) event.file = project_path(event.file);
  std::erase_if(events, [&](const RunnerEvent& event) {
    return has_file && event.kind == RunnerEvent::Kind::skipped && !event.file.empty() &&
           event.file != file;
  });
  const ObservedTests observed(events, key, declared);
  const bool is_in_text = output.has_passed(key, declared) &&
                          (has_passed || !output.cases.empty()) &&
                          !execution.progress.has_dry_run();
  has_guarded_test_passed_ =
      observed.has_passed(output).value_or(is_in_text) && !sources.expects_failure(own);
  namesakes_ = observed.count_namesakes();
  if (namesakes_ == 0 && (output.has_failed(key) || control_.failures().guarded_test.namesakes > 1))
    namesakes_ = output.count_namesakes(key, declared);
  skipped_ = count_skipped(own, output, events);
  has_left_test_file_ =
      has_file && std::ranges::count(observed.files_of(ReportedTest::Result::passed), file) == 0;
  if (!output.has_failed(key) || namesakes_ == 0) return;
  const std::vector<std::string> files = observed.files_of(ReportedTest::Result::failed);
  std::optional<GuardedTest>& failed = control_.guarded_test();
  if (!failed) failed.emplace();
  failed->namesakes = std::max<std::uint64_t>(failed->namesakes, namesakes_);
  failed->skipped = std::max<std::uint64_t>(failed->skipped, skipped_);
  if (failed->file.empty() && !files.empty()) failed->file = files.front();
}

// Returns why the latest execution does not show that the guarded test has passed.
std::optional<std::string> TestRunner::doubt_about_guarded_test() const {
  const FailureKey guarded = control_.failures().guarded.literal_key();
  const std::uint64_t needed = control_.failures().guarded_test.namesakes;
  const bool has_namesakes = needed == 1 || namesakes_ >= needed;
  const bool has_passed = has_guarded_test_passed_ && has_namesakes && !has_left_test_file_;
  if (has_passed && skipped_ <= control_.failures().guarded_test.skipped) return std::nullopt;
  if (guarded.subject.empty())
    return "make has not run the " + guarded.cause + "; if it was renamed, update guards.breaks";
  const std::string test = "the test \"" + guarded.subject + '"';
  if (has_passed) {
    return test + " has passed, but " + std::to_string(skipped_) +
           " of its subtests or of the tests whose names differ at most in numbers are skipped. If "
           "the assertion that failed still runs, set guards.skipped to that number";
  }
  if (has_guarded_test_passed_ && has_namesakes) {
    return test + " has not passed in " + control_.failures().guarded_test.file +
           ", but only a test with its name. If it has moved, update guards.test_file";
  }
  if (has_guarded_test_passed_) {
    return test + " was one of " + std::to_string(needed) +
           " whose names differ at most in numbers, and there are now " +
           std::to_string(namesakes_) + ". If the one that failed still runs, lower guards.tests";
  }
  return "the results do not show that " + test +
         " has passed. If it was renamed, update guards.breaks. If it still runs, let the runner "
         "list its tests (-v, -test.v, --reporter=verbose) or write JUnit "
         "XML; after an edit of the scenario, `sim keep --adopt` updates this file";
}

// Handles a command that has succeeded. If the guarded check or target has failed nevertheless, the
// script may ignore it, or may have repeated it with success. That shows neither the bug nor a fix.
void TestRunner::note_ignored_step(const Execution& execution) {
  const FailurePattern& guarded = control_.failures().guarded;
  const std::string& name = execution.test->name;
  const std::string cause = guarded.literal_key().cause;
  if (cause.empty() || !guarded.matches(property_failure(name, {"", cause})) ||
      control_.failures().is_known(name, {"", cause}))
    return;
  if ((execution.steps && execution.steps->has_target_failed(cause)) ||
      std::ranges::count(printed_failures(execution.output, execution.make_folders, true), cause,
                         &ExitCause::cause) != 0)
    suspicions_.emplace(name + " succeeded although a step failed (" + cause + ')',
                        kUnconfirmedFailureCode);
}

// Handles a runner that is the command itself, and whose known tests explain its `status`. The
// guarded bug has had the same status without a failed test, and may still be present.
void TestRunner::note_ambiguous_exit(const Execution& execution, ExitStatus status) {
  const FailurePattern& guarded = control_.failures().guarded;
  const std::string& name = execution.test->name;
  if (guarded.cause.empty() || !execution.steps || execution.steps->has_masked_runner() ||
      !guarded.matches(property_failure(name, {"", exit_cause(status, execution.output).cause})))
    return;
  suspicions_.emplace(name + " has a known failure with the exit code of the guarded one",
                      kUnrunTestCode);
}

}  // namespace ordeal::tools
