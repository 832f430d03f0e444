// Implements the part of TestRunner that evaluates a command that has ended.

#include <algorithm>

#include "tools/backends/servers/check_marks.hpp"
#include "tools/backends/servers/script_failures.hpp"
#include "tools/backends/servers/test_endings.hpp"
#include "tools/backends/servers/test_runner.hpp"
#include "tools/backends/supervisor/message_pattern.hpp"
#include "tools/core/run/evidence.hpp"
#include "tools/core/run/node_errors.hpp"
#include "tools/core/scenario/site_source.hpp"
#include "tools/core/support/numbers.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {

using sim::process::ExitStatus;

namespace {

constexpr const char* kTimeoutCause = "timeout";
constexpr const char* kUnnamedFailureReason =
    " ended before its runner had reported a test that may have failed; skip the test that hangs "
    "or crashes, or let the runner list its tests, as with -v, and list them without `site`";

// A runner that has died has not printed the sites of its failed tests. It is then unknown whether
// an entry with a site covers such a test.
void drop_unlocated_failures(const ExpectedFailures& expected, const std::string& check,
                             TestOutput& output) {
  if (!output.is_incomplete) return;
  output.has_unnamed_failure |= 0 != std::erase_if(output.failed, [&](const ReportedTest& test) {
                                  const protocols::ViolationKey key = key_of_test(test);
                                  return test.site.empty() &&
                                         expected.is_known_at_any_site(check, key) &&
                                         !expected.is_known(check, key);
                                });
}

}  // namespace

bool TestRunner::follows_server_failure(const Execution& execution,
                                        const protocols::ViolationKey& key) const {
  const Test& test = *execution.test;
  return !outages_.empty() &&
         outages_.explain(property_failure(test.name, key), test.node->id(), execution.began);
}

// Returns e.g. `the test "pays once" failed (exit code 1)`. `test` is null for the whole command.
std::string TestRunner::failure_text(const ReportedTest* test,
                                     std::optional<ExitStatus> status) const {
  if (test != nullptr)
    return "the test \"" + test->name + "\" failed" + (status ? " (" + status->text() + ')' : "");
  return status ? "it failed with " + status->text()
                : "it did not end within " + sim::duration_text(plan_.timeout) + " (tests.timeout)";
}

FileReader TestRunner::file_reader(const Test& test) {
  return [host = sim::process::Host::of(*test.node)](const std::string& path) {
    return host != nullptr ? host->read_file(path) : std::nullopt;
  };
}

TestOutput TestRunner::read_output(const Execution& execution, std::string_view text,
                                   const std::set<std::string>& reports) const {
  const std::vector<std::string> no_lines;
  const TestSources sources(execution.sources, no_lines, file_reader(*execution.test));
  const std::vector<RunnerEvent>& events = execution.progress.test_events();
  const auto is_skip = [](const RunnerEvent& each) {
    return each.kind == RunnerEvent::Kind::skipped;
  };
  const auto has_run = [&](const TestScope& test) {
    return std::ranges::any_of(
        events, [&](const RunnerEvent& each) { return each.test.name == test.name; });
  };
  const TestFiles files{without_fixtures(execution, reports),
                        file_reader(*execution.test),
                        has_run,
                        std::bind_front(&TestSources::read_all, &sources),
                        !events.empty() && std::ranges::all_of(events, is_skip),
                        execution.progress.prove_results(),
                        execution.progress.site_events()};
  TestOutput output;
  world_.kernel().in_hub([&] { output = read_test_output(text, files); });
  return output;
}

// Handles a command that has succeeded although its report has a failed test or is incomplete.
void TestRunner::note_ignored_failure(const Execution& execution, TestOutput output,
                                      bool is_excused) {
  Test& test = *execution.test;
  const ReportedTest* failed = output.failed.empty() ? nullptr : &output.failed.front();
  const std::string text =
      test.name + " succeeded, but " +
      (failed != nullptr
           ? "reports that " + failed->name + " failed; it must exit with the test runner's status"
           : "its runner stopped early; no test may end its process, and the command must exit "
             "with the test runner's status");
  test.is_failing = is_excused;
  test.has_excused_failure |= is_excused;
  if (!is_excused) unmet_.insert(test.name + ", without a failed test");
  const bool follows_outage = follows_server_failure(execution);
  if (follows_outage && !is_excused) note_unnamed_failure(execution, output);
  if (follows_outage) output.failed = unexplained_failures(execution, output);
  if (is_excused || (follows_outage && output.failed.empty()) || are_known(test, output.failed))
    return void(caveats_.insert(text));
  suspicions_.emplace(text, kUnconfirmedFailureCode);
}

// Returns false if `failed` is empty.
bool TestRunner::are_known(const Test& test, const std::vector<ReportedTest>& failed) const {
  return !failed.empty() && std::ranges::all_of(failed, [&](const ReportedTest& each) {
    return control_.failures().is_known(test.name, key_of_test(each));
  });
}

TestOutput TestRunner::read_output_before_outage(const Execution& execution) const {
  TestOutput output =
      read_output(execution, execution.output_before_outage.value_or(execution.output), {});
  const std::optional<UnsummarizedFailures>& early = execution.progress_before_outage;
  output.add(early ? *early : execution.progress.failures());
  return output;
}

// Returns the failed tests that no outage of a server explains.
std::vector<ReportedTest> TestRunner::unexplained_failures(const Execution& execution,
                                                           const TestOutput& output) const {
  const std::vector<ReportedTest> early =
      output.failures_within(read_output_before_outage(execution));
  std::vector<ReportedTest> failed = output.failed;
  std::erase_if(failed, [&](const ReportedTest& test) {
    return !has_test(early, test) && !has_test(execution.unaffected, test) &&
           follows_server_failure(execution, key_of_test(test));
  });
  return failed;
}

// An outage does not explain an earlier failure that the runner has never named.
void TestRunner::note_unnamed_failure(const Execution& execution, const TestOutput& output) {
  if (!output.has_unnamed_failure || control_.failures().is_known(execution.test->name, {})) return;
  const TestOutput early = read_output_before_outage(execution);
  const auto is_listed = [&](const ReportedTest& test) { return has_test(output.failed, test); };
  if (early.has_unnamed_failure || !std::ranges::all_of(early.failed, is_listed))
    suspicions_.emplace(execution.test->name + kUnnamedFailureReason, kUnconfirmedFailureCode);
}

void TestRunner::excuse_by_outage(const Execution& execution, TestOutput output,
                                  std::optional<ExitStatus> status) {
  has_lost_result_ = true;
  note_unnamed_failure(execution, output);
  std::vector<ReportedTest> excused =
      std::exchange(output.failed, unexplained_failures(execution, output));
  std::erase_if(excused, [&](const ReportedTest& each) { return has_test(output.failed, each); });
  has_failed_ |= !report_failures(execution, output, status, {});
  if (excused.empty() || control_.failures().known.empty()) return;
  caveats_.insert("the failure of a server is taken to explain that of " + excused.front().name +
                  (excused.size() > 1 ? " and " + counted(excused.size() - 1, "other test") : "") +
                  "; list the tests that must survive it under `except`");
}

// Withholds the evidence of a command whose known failures may hide others. `has_failed_step` is
// true if the tests do not account for its status. A known entry for the whole command also covers
// the steps that have not run.
void TestRunner::note_hidden_steps(const Execution& execution, const TestOutput& output,
                                   bool is_undecided, bool has_failed_step) {
  const std::string& name = execution.test->name;
  const bool has_steps =
      execution.steps && has_failed_step && !control_.failures().is_known(name, {});
  ControlFacts::Command& facts = control_.control_facts().commands[name];
  const auto withhold = [&](const std::string& reason, const char* code = nullptr) {
    unmet_.insert(hidden_steps_property(name));
    facts.has_other_doubt |= !facts.doubts.contains(name + reason);
    if (code == nullptr) return void(caveats_.insert(name + reason));
    suspicions_.emplace(name + reason, code);
  };
  const auto shared = std::ranges::find_if(
      output.script_causes, [](const ExitCause& each) { return !each.suspects.empty(); });
  if (is_undecided && execution.steps->has_unexplained_exit()) {
    withhold(
        " fails although its runner has returned success for the known tests; let it rely on that "
        "result, or end a failed check of its own with a `FAIL:` line",
        kUnconfirmedFailureCode);
  } else if (is_undecided) {
    withhold(
        " has a step that reads the test results and fails, perhaps because of the known "
        "test; let that step print the failed tests, or rely on the runner's exit status");
  } else if (output.has_failed_fast || (has_steps && execution.steps->has_make_stopped())) {
    withhold(" stopped at a known failure; let it run the other tests");
  } else if (has_steps && output.has_unnamed_failure) {
    withhold(kUnnamedFailureReason);
  } else if (has_steps && output.may_withhold_failure) {
    withhold(
        " ended before its runner had shown whether other tests failed; skip the test that hangs "
        "or crashes, give it a timeout in the runner, or choose a reporter that prints each test "
        "as it ends");
  } else if (has_steps && output.cases.empty() && output.masked_causes.empty() &&
             std::ranges::none_of(output.script_causes, &ExitCause::is_step) &&
             std::max({counted_failures(output.lines), failed_marks(execution.output).size()}) >
                 std::max(output.script_causes.size(), 1UZ)) {
    withhold(
        " has several failed checks, which its known failure cannot distinguish; begin the line "
        "of each with `FAIL: `");
  } else if (has_steps && shared != output.script_causes.end()) {
    withhold(" may have failed at any of several checks without a message (" + shared->suspects[0] +
             "; " + shared->suspects[1] +
             "), which its known failure cannot distinguish; let each print a `FAIL:` line");
  } else if (has_steps && execution.steps->hidden_checks().program_without_source) {
    withhold(" runs " + *execution.steps->hidden_checks().program_without_source +
             ", whose known failure may hide a check without a `FAIL:` line; put its source into "
             "the project, or let it end with a summary such as `1 failed`");
  } else if (has_steps && execution.steps->has_unmarked_failure() &&
             (!output.script_causes.empty() || execution.steps->has_timed_out())) {
    const std::optional<std::string> check = execution.steps->hidden_checks().silent_check();
    const std::string reason =
        (check ? " has a check without a `FAIL:` line (" + *check + "),"
               : " has a step that fails") +
        " beside its known failure; end each failed check with a `FAIL:` line";
    if (!execution.steps->has_observed_failure()) facts.doubts.insert(name + reason);
    withhold(reason);
  }
}

// Completes `output` with the facts that only the plugins of the runners have reported.
void TestRunner::add_runner_events(const Execution& execution, TestOutput& output) const {
  const Test& test = *execution.test;
  const RunnerProgress& progress = execution.progress;
  if (printed_failures(execution.output, execution.make_folders, true).empty() ||
      !output.failed.empty()) {
    output.add_omitted(progress.failed_command());
    // Known tests account only for a step whose exit code TestSteps has masked.
    if (!are_known(test, progress.final_failures()))
      output.add_omitted({.failed = progress.final_failures()});
  }
  output.has_failed_fast |= progress.has_failed_fast();
  // A dry run may prepare other commands, or precede the command's own checks of a server.
  const bool has_other_purpose =
      (test.kind == Kind::first &&
       std::ranges::any_of(tests_, [](const Test& each) { return each.kind != Kind::first; })) ||
      (execution.dry_run_ended && execution.last_network_use > *execution.dry_run_ended &&
       contacts_.is_active(test.node->id(), *execution.dry_run_ended + sim::Duration{1}));
  if (progress.has_only_dry_runs() && output.failed.empty())
    output.has_run_nothing = !has_other_purpose;
  output.has_run_nothing |=
      test.kind != Kind::first && execution.has_run_only_make && is_idle_make(output.lines);
  output.has_run_nothing &=
      !std::ranges::contains(progress.test_events(), RunnerEvent::Kind::passed, &RunnerEvent::kind);
}

void TestRunner::evaluate(const Execution& execution, std::optional<ExitStatus> status) {
  Test& test = *execution.test;
  const bool is_under_faults = test.kind < Kind::eventually && has_faults_begun();
  TestOutput output = read_own_results(execution, status && status->is_success());
  const UnsummarizedFailures progress = execution.progress.failures();
  output.add(progress);
  add_runner_events(execution, output);
  note_contact(execution, output);
  if (status && !output.has_run_nothing) note_missing_events(execution);
  const bool has_dead_runner =
      progress.has_unnamed && (!follows_server_failure(execution) ||
                               read_output_before_outage(execution).has_unnamed_failure);
  drop_unlocated_failures(control_.failures(), test.name, output);
  add_script_causes(execution, status, output);
  if (status && status->is_success() && !(is_under_faults && plan_.may_fail))
    note_ignored_step(execution, output);
  std::vector<ExitCause> other_failures;
  bool is_undecided = false;
  if (execution.steps && status) {
    execution.steps->complete(output);
    is_undecided = execution.steps->is_undecided(*status);
    other_failures = execution.steps->other_failures(*status, output);
    output.has_succeeded = status->is_success();
    if (status->is_success()) status = execution.steps->masked_status().value_or(*status);
  }
  if (status && status->is_success() && (!output.masked_causes.empty() || output.has_retried_step))
    status = ExitStatus{1};
  output.is_incomplete |= ends_within_progress(execution.output, joined(test.arguments, " "));
  output.is_incomplete &= !execution.is_truncated;
  const ReportedTest* first = output.failed.empty() || !status ? nullptr : &output.failed.front();
  const bool has_passed =
      status && status->is_success() && !(is_guarded(test) && output.has_failed(guarded_key()));
  if (is_guarded(test)) check_guarded_test(execution, output, has_passed);
  control_.announce(*test.node,
                    test.name + ": " + (has_passed ? "it passed" : failure_text(first, status)));
  if (has_passed && output.has_run_nothing) {
    if (is_under_faults) return void(caveats_.insert(test.name + " ran no test after a fault"));
    world_.kernel().fail(
        sim::FailureKind::program,
        node_error_text(NodeError::no_tests, test.name + " ran no test", output.excerpt(), {}));
  } else if (has_passed && (first != nullptr || output.is_incomplete || has_dead_runner)) {
    note_ignored_failure(execution, output, is_under_faults && plan_.may_fail);
  } else if (!has_passed && is_under_faults && plan_.may_fail) {
    caveats_.insert(test.name + " failed under faults, which tests.may_fail allows");
    test.has_excused_failure = true;
    test.is_failing = !status || !other_failures.empty() || !output.explains_exit(status->code) ||
                      !are_known(test, output.failed);
  } else if (!has_passed && follows_server_failure(execution)) {
    excuse_by_outage(execution, output, status);
  } else if (has_passed || report_failures(execution, output, status, other_failures)) {
    test.has_passed = control_.control_facts().commands[test.name].has_passed = true;
    test.has_passed_since_fault |= has_faults_begun();
    test.is_failing = false;
    if (!has_passed) {
      note_known_checks(execution, output, status);
      note_hidden_steps(execution, output, is_undecided,
                        !status || status->signal != 0 || !output.explains_exit(status->code) ||
                            !other_failures.empty() || has_dead_runner);
      if (status && !output.failed.empty()) note_ambiguous_exit(execution, *status);
    }
    if (has_passed) properties_.held(test.property);
  } else {
    has_failed_ = true;
  }
}

// Records an exit that no named step explains, in case this is a control run.
void TestRunner::note_exit(const Execution& execution, const ExitCause& exit, ExitStatus status) {
  const std::string& name = execution.test->name;
  ControlFacts::Command& facts = control_.control_facts().commands[name];
  const bool has_message = !exit.suffix.empty() || count_locations(exit.site) > 0;
  facts.exit_messages.insert(has_message ? last_line(execution.output) : "");
  facts.has_known_exit |= control_.failures().is_known(
      name, {"", exit_cause(status, "").cause, has_message ? "" : exit.site});
}

// Reports each failed test, and the command itself unless they explain its end. Returns true if all
// of these failures are known.
bool TestRunner::report_failures(const Execution& execution, const TestOutput& output,
                                 std::optional<ExitStatus> status,
                                 const std::vector<ExitCause>& other_failures) {
  const Test& test = *execution.test;
  const char* phase = test.kind == Kind::first        ? ", in the set-up"
                      : test.kind >= Kind::eventually ? ", in the final phase"
                                                      : "";
  ControlFacts::Actions& actions = control_.control_facts().commands[test.name].actions;
  for (const auto& [action, count] : execution.actions)
    actions[action] = std::max(actions[action], count);
  bool are_known = true, follows_known_test = false;
  const auto report = [&](const ReportedTest* failed, const protocols::ViolationKey& key,
                          const std::string& text) {
    if (failed == nullptr && follows_server_failure(execution, key)) return;
    const Arguments excerpt = output.excerpt(failed);
    std::vector<protocols::Diagnostic> sections = {
        {"The output of " + test.name + ", which began at " + instant_text(execution.began),
         excerpt.empty() ? Arguments{"(none)"} : excerpt, SectionKind::test_output}};
    if (key.cause == kTimeoutCause) {
      sections.push_back({"If its tests have ended",
                          {"It may be watching files or holding connections. Try --watchAll=false "
                           "and --forceExit for Jest, --run for Vitest, or --exit for Mocha."}});
    }
    if (test.kind < Kind::eventually && has_faults_begun()) {
      sections.push_back(
          {"If this test is not written to survive an outage",
           {"Let it retry, or set tests.may_fail to true and check the outcome under "
            "tests.finally."}});
    }
    if (failed != nullptr && follows_known_test && !control_.failures().is_known(test.name, key)) {
      sections.push_back({"If this test depends on a known one",
                          {"A known test does not cause others to be skipped. List this test under "
                           "known_failures too."}});
    }
    if (failed == nullptr) std::ranges::copy(execution.diagnosis, std::back_inserter(sections));
    const char* beyond =
        failed == nullptr && !other_failures.empty() ? ", beyond its known tests" : "";
    properties_.report(test.property, key, text + phase + beyond, std::move(sections));
    const bool is_listed = control_.failures().is_known(test.name, key);
    are_known &= is_listed;
    follows_known_test |= is_listed;
  };
  const auto report_all = [&](const std::vector<ExitCause>& causes) {
    for (const ExitCause& exit : causes) {
      if (status && (!exit.is_step || exit.cause == "FAIL")) note_exit(execution, exit, *status);
      report(nullptr, {"", exit.cause, exit.site},
             exit.is_step ? "a step failed: " + exit.cause
                          : failure_text(nullptr, status) + exit.suffix);
    }
  };
  for (const ReportedTest& failed : output.failed)
    report(&failed, key_of_test(failed), failure_text(&failed, status));
  report_all(output.masked_causes);
  if (!status && (output.failed.empty() || (execution.steps && execution.steps->masked_status())))
    report_all(output.script_causes);
  if (status && status->is_success()) return are_known;
  if (!status) {
    report(nullptr, {"", kTimeoutCause, ""}, failure_text(nullptr, status));
  } else if (!other_failures.empty()) {
    report_all(other_failures);
  } else if (output.failed.empty()) {
    report_all(output.script_causes);
  } else if (!output.explains_exit(status->code) || status->signal != 0) {
    report_all({exit_cause(*status, execution.output)});
  }
  return are_known;
}

}  // namespace ordeal::tools
