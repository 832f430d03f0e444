// Implements the part of TestRunner that decides whether a regression's test, check or target has
// passed.

#include <algorithm>
#include <functional>
#include <iterator>

#include "tools/backends/servers/observed_tests.hpp"
#include "tools/backends/servers/printed_errors.hpp"
#include "tools/backends/servers/script_failures.hpp"
#include "tools/backends/servers/test_runner.hpp"
#include "tools/core/run/evidence.hpp"
#include "tools/core/scenario/site_source.hpp"
#include "tools/core/support/text.hpp"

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

// Returns the results of GoogleTest that may belong to the test `name` of CTest: that with the same
// name, or else all. REQUIRES: not called from a fiber; see read_test_output().
std::vector<ReportedTest> inner_tests(const std::string& name, const std::set<std::string>& reports,
                                      const FileReader& read_file) {
  TestReport report;
  for (const std::string& path : reports) {
    if (path.starts_with(kGoogleTestReports)) read_junit(read_file(path).value_or(""), report);
  }
  const auto is_own = [&](const ReportedTest& test) {
    return name == test.suite + '.' + test.name;
  };
  if (std::ranges::any_of(report.cases, is_own)) std::erase_if(report.cases, std::not_fn(is_own));
  return report.cases;
}

// Compares a passed test with its description in the regression. Returns why it shows no fix.
std::optional<std::string> doubt_about_passed_test(const std::string& name, const GuardedTest& kept,
                                                   const GuardedTest& now, bool has_left_file) {
  const std::string test = "the test \"" + name + '"';
  if (kept.namesakes > 1 && now.namesakes < kept.namesakes) {
    return test + " was one of " + std::to_string(kept.namesakes) +
           " whose names differ at most in numbers, and there are now " +
           std::to_string(now.namesakes) +
           ". If the one that failed still runs, lower guards.tests";
  }
  if (has_left_file) {
    return test + " has not passed in " + kept.file +
           ", but only a test with its name. If it has moved, update guards.test_file";
  }
  if (now.is_inverted != kept.is_inverted) {
    return test + (now.is_inverted ? " is now" : " is no longer") +
           " declared to fail, so it passes if it behaves as before. If its program has been "
           "inverted too, set guards.will_fail to " +
           (now.is_inverted ? "true" : "false");
  }
  if (now.skipped <= kept.skipped) return std::nullopt;
  return test + " has passed, but " + std::to_string(now.skipped) +
         " of its subtests or of the tests whose names differ at most in numbers are skipped. If "
         "the assertion that failed still runs, set guards.skipped to that number";
}

// Returns true if a retry has revoked the failure of `test`. The fixtures and the imports of
// unittest report no success, so any later test in their scope counts.
bool has_passed_later(const ReportedTest& test, const std::vector<RunnerEvent>& events) {
  static const LogPattern fixture("^(setUp|tearDown)(Class|Module)$");
  const std::string scope = fixture.match(test.name)             ? test.suite
                            : test.suite.contains("_FailedTest") ? test.name
                                                                 : "";
  const auto later = std::ranges::find_last_if(events, [&](const RunnerEvent& each) {
    return each.test.result == ReportedTest::Result::failed && has_test({each.test}, test);
  });
  return std::ranges::any_of(later, [&](const RunnerEvent& each) {
    return each.kind == RunnerEvent::Kind::passed &&
           (each.concerns(without_teardown(test.name), test.suite) ||
            (!scope.empty() && (each.test.suite + '.').starts_with(scope + '.')));
  });
}

std::string doubt_about_unlisted_test(const std::string& name) {
  return "the results do not show that the test \"" + name +
         "\" has passed. If it was renamed, update guards.breaks. If it still runs, let the runner "
         "list its tests (-v, -test.v, --reporter=verbose) or write JUnit "
         "XML; after an edit of the scenario, `sim keep --adopt` updates this file";
}

}  // namespace

// Returns true if the scenario is a regression of one of this command's tests, checks, targets or
// exits.
bool TestRunner::is_guarded(const Test& test) const {
  const FailurePattern& guarded = control_.failures().guarded;
  return (!guarded.subject.empty() || is_target_cause(guarded.cause) ||
          is_check_cause(guarded.cause) || guarded.cause.starts_with("exit ") ||
          guarded.cause.starts_with("SIG")) &&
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
  if (key.subject.empty()) return check_guarded_script(execution, output);
  if (key.subject.ends_with(".t") || key.cause.ends_with(".t")) {
    for (const ProveResult& each : execution.progress.prove_results()) {
      if (each.test.result != ReportedTest::Result::failed) output.cases.push_back(each.test);
    }
  }
  const FileReader read_file = file_reader(*execution.test);
  const TestSources sources(execution.sources, output.lines, read_file);
  const TestScope own{key.subject, suite_of(key)};
  const TestCounter declared = std::bind_front(&TestSources::count_namesakes, &sources);
  const GuardedTest& kept = control_.failures().guarded_test;
  const std::string& file = kept.file;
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
  GuardedTest now{observed.count_namesakes(), count_skipped(own, output, events)};
  now.is_inverted = sources.expects_failure(own);
  if (now.namesakes == 0 && (output.has_failed(key) || kept.namesakes > 1))
    now.namesakes = output.count_namesakes(key, declared);
  const bool has_left_file =
      has_file && !std::ranges::contains(observed.files_of(ReportedTest::Result::passed), file);
  guard_doubt_ = observed.has_passed(output).value_or(is_in_text)
                     ? doubt_about_passed_test(own.name, kept, now, has_left_file)
                     : doubt_about_unlisted_test(own.name);
  std::set<std::string> steps;
  std::vector<ReportedTest> inner;
  if (own.suite.empty() && sources.has_ctest_file())
    world_.kernel().in_hub([&] { inner = inner_tests(own.name, execution.reports, read_file); });
  for (const ReportedTest& test : inner) {
    const std::string name = test.suite + '.' + test.name;
    if (test.result != ReportedTest::Result::skipped) steps.insert(name);
    if (test.result == ReportedTest::Result::failed && !std::ranges::contains(now.steps, name))
      now.steps.push_back(name);
  }
  check_guarded_steps([&](const std::string& step) { return steps.contains(step); });
  if (!output.has_failed(key) || now.namesakes == 0) return;
  const std::vector<std::string> files = observed.files_of(ReportedTest::Result::failed);
  std::optional<GuardedTest>& failed = control_.guarded_test();
  if (!failed) failed = now;
  failed->namesakes = std::max(failed->namesakes, now.namesakes);
  failed->skipped = std::max(failed->skipped, now.skipped);
  if (failed->file.empty() && !files.empty()) failed->file = files.front();
}

// Returns the programs that have led to the guarded failure, or nothing if that has not occurred.
std::optional<std::vector<std::string>> TestRunner::guarded_steps(const Execution& execution,
                                                                  const TestOutput& output) const {
  const FailurePattern& guarded = control_.failures().guarded;
  if (is_check_cause(guarded.cause)) return execution.checks->steps_of(guarded.literal_key().cause);
  const auto is_own = [&](const ExitCause& each) {
    return guarded.matches(property_failure(execution.test->name, {"", each.cause}));
  };
  if (std::ranges::none_of(output.script_causes, is_own) &&
      std::ranges::none_of(output.masked_causes, is_own))
    return std::nullopt;
  const std::string& site = control_.failures().guarded_site;
  // A utility that compares nothing only prepares a check, and a fix may well replace it.
  const sim::process::ExecutedProgram step{site.substr(0, site.find(' '))};
  if (!site.empty() && execution.checks->has_run(site) &&
      (!is_standard_utility(step) || compares(step)))
    return std::vector{site};
  std::vector steps(std::from_range, execution.failed_steps.exit_sites().programs);
  std::erase_if(steps, [&](const std::string& each) { return !execution.checks->has_run(each); });
  return steps;
}

// Handles a guarded target, exit or `FAIL:` line. A runner's skips concern its tests.
void TestRunner::check_guarded_script(const Execution& execution, const TestOutput& output) {
  const std::string cause = control_.failures().guarded.literal_key().cause;
  guard_doubt_.reset();
  if (is_target_cause(cause)) {
    if (!execution.steps->has_target_run(cause))
      guard_doubt_ = "make has not run the " + cause + "; if it was renamed, update guards.breaks";
    if (execution.steps->has_failed_prerequisite(cause))
      guard_doubt_ = "a prerequisite of the " + cause + " has failed, and may not have prepared it";
  }
  const ScriptChecks& checks = *execution.checks;
  const GuardedTest& kept = control_.failures().guarded_test;
  const auto skips = [&](const std::vector<std::string>& steps) {
    const std::string& site = control_.failures().guarded_site;
    if (is_check_cause(cause)) return checks.skips_of(cause, !steps.empty());
    if (!output.cases.empty()) return std::vector<std::string>();
    return checks.skips_about(cause + ' ' + (count_locations(site) == 0 ? site : ""), steps);
  };
  std::multiset allowed(std::from_range, kept.skips);
  for (const std::string& skip : skips(kept.steps)) {
    if (!allowed.extract(skip).empty()) continue;
    guard_doubt_ = "a script prints that it skips a check, which may be \"" + cause +
                   "\"; if that is another one, add \"" + skip + "\" to guards.skips";
  }
  check_guarded_steps(std::bind_front(&ScriptChecks::has_run, &checks));
  if (const auto steps = guarded_steps(execution, output); steps && !control_.guarded_test())
    control_.guarded_test() = {.steps = *steps, .skips = skips(*steps)};
}

// See GuardedTest::steps.
void TestRunner::check_guarded_steps(const std::function<bool(const std::string&)>& has_run) {
  for (const std::string& step : control_.failures().guarded_test.steps) {
    if (!guard_doubt_ && !has_run(step))
      guard_doubt_ = '"' + step +
                     "\" has not run, although it was a part of the guarded check; if that check "
                     "no longer needs it, update guards.steps";
  }
}

// Handles a command that has succeeded. If the guarded check or target has failed nevertheless, the
// script may ignore it, or may have repeated it with success. That shows neither the bug nor a fix.
// The same holds for any check whose status a script has lost, unless a runner has reported it.
void TestRunner::note_ignored_step(const Execution& execution, const TestOutput& output) {
  const std::string& name = execution.test->name;
  const auto note_lost_check = [&](const std::string& check) {
    suspicions_.emplace(name + " succeeded, but ignores a check that failed (" + check +
                            "); it must fail with that check, or discard its output",
                        kUnconfirmedFailureCode);
  };
  std::set<std::string> lost = execution.retried_steps.lost_checks();
  lost.merge(execution.lost_checks.causes());
  const std::vector<ExitCause> printed =
      printed_failures(lost.empty() ? std::string_view() : execution.output);
  for (const std::string& check : lost) {
    const bool is_visible = std::ranges::contains(printed, check, &ExitCause::cause);
    if (!is_visible || !output.cases.empty() || is_known(execution, {"", check}) ||
        follows_server_failure(execution, {"", check}))
      continue;
    note_lost_check(check);
  }
  const bool is_excused =
      follows_server_failure(execution) || control_.failures().is_known(name, {});
  if (!is_excused && (execution.has_lost_assertion ||
                      has_failed_thread(execution.output, !execution.tests_exit_of_process))) {
    suspicions_.emplace(
        name +
            " succeeded despite a failed assertion in a thread, a task or a process; it must pass "
            "their exceptions on",
        kUnconfirmedFailureCode);
  }
  const bool has_runner = !output.cases.empty() || !execution.progress.test_events().empty();
  if (!is_excused && !has_runner &&
      !execution.failed_steps.ends_with_expected_failure(execution.output) &&
      ends_with_failed_assertion(execution.output)) {
    suspicions_.emplace(name +
                            " succeeded, but its output ends with a failed assertion; it must "
                            "exit with an error after that",
                        kUnconfirmedFailureCode);
  }
  if (const auto check = unrepeated_failure(execution.output);
      check && !is_excused && !has_runner && !is_known(execution, {"", "exit 1", *check})) {
    note_lost_check(*check);
  }
  for (const ReportedTest& failed : execution.progress.ignored_failures()) {
    if (!is_excused && output.failed.empty() && !is_listed(*execution.test, failed) &&
        !has_passed_later(failed, execution.progress.test_events()))
      note_lost_check(failed.name);
  }
  for (const auto& [cause, step] : execution.failed_steps.lost()) {
    if (is_excused || (has_runner && step.status.signal == 0)) continue;
    suspicions_.emplace(name + " succeeded despite the " + cause +
                            "; it must fail with that step, or test its status",
                        kUnconfirmedFailureCode);
  }
  note_ignored_guarded_step(execution, has_runner);
}

// Handles a command that has succeeded although the failure that a regression guards may be
// present.
void TestRunner::note_ignored_guarded_step(const Execution& execution, bool has_runner) {
  const FailurePattern& guarded = control_.failures().guarded;
  const std::string& name = execution.test->name;
  const std::string cause = guarded.literal_key().cause;
  if (cause.empty() || !guarded.matches(property_failure(name, {"", cause})) ||
      control_.failures().is_known(name, {"", cause}))
    return;
  if ((execution.steps && execution.steps->has_target_failed(cause)) ||
      execution.failed_steps.contains(cause) ||
      std::ranges::contains(printed_failures(execution.output, execution.make_folders, true), cause,
                            &ExitCause::cause))
    suspicions_.emplace(name + " succeeded although a step failed (" + cause + ')',
                        kUnconfirmedFailureCode);
  if (has_runner || is_check_cause(cause)) return;
  // Such a key does not show which step has failed.
  for (const std::string& step : execution.failed_steps.failed_tests())
    suspicions_.emplace(name + " succeeded although " + step + " failed", kUnrunTestCode);
  if (const std::string& site = control_.failures().guarded_site;
      execution.failed_steps.has_failed_at(site))
    suspicions_.emplace(name + " succeeded although the guarded check still fails (" + site + ')',
                        kUnrunTestCode);
  if (execution.failed_steps.has_failed_with(cause))
    suspicions_.emplace(name + " succeeded although a step failed (" + cause + ')', kUnrunTestCode);
  static const LogPattern unawaited("coroutine '([A-Za-z0-9_]+)' was never awaited");
  if (const auto function = unawaited.match(execution.output);
      function && has_word(cause, *function))
    suspicions_.emplace(name + " succeeded, but has not awaited " + *function, kUnrunTestCode);
  const auto is_guarded_message = [&](const std::string& line) {
    return cause.ends_with(')') && cause.ends_with('(' + exit_message_pattern(line) + ')');
  };
  if (std::ranges::any_of(split_at(execution.output, '\n'), is_guarded_message) ||
      std::ranges::contains(failed_marks(execution.output), control_.failures().guarded_site,
                            &CheckMark::name))
    suspicions_.emplace(name + " succeeded, but still prints the message of the guarded failure",
                        kUnrunTestCode);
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
