// Implements the part of TestRunner that drops the failures which a command has only quoted, or has
// retried with success, and adds those that it has not printed.

#include <algorithm>

#include "tools/backends/servers/script_failures.hpp"
#include "tools/backends/servers/test_runner.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {

TestOutput TestRunner::read_own_results(const Execution& execution, bool has_succeeded) {
  TestOutput output =
      read_output(execution,
                  has_succeeded ? execution.lost_checks.without_recovered_tests(execution.output)
                                : execution.output,
                  execution.reports);
  if (execution.passed_runners.has_unended_run()) {
    drop_quoted_progress(execution, output);
  } else if (has_succeeded) {
    drop_quoted_failures(execution, output);
    drop_retried_failures(execution, output);
  }
  return output;
}

// Handles a command that has succeeded. Drops the failures if only runners that have passed show
// any.
void TestRunner::drop_quoted_failures(const Execution& execution, TestOutput& output) const {
  if (output.failed.empty() && !output.is_incomplete) return;
  const auto [text, reports] = execution.passed_runners.other_output();
  const TestOutput other = read_output(execution, text, reports);
  if (!other.failed.empty() || other.is_incomplete) return;
  output.failed.clear();
  output.is_incomplete = false;
}

// Handles a runner that has hung or died. Drops the failures that only its text shows.
void TestRunner::drop_quoted_progress(const Execution& execution, TestOutput& output) const {
  const auto [text, reports] = execution.passed_runners.other_output();
  const TestOutput other = read_output(execution, text, reports);
  output.has_unnamed_failure = other.has_unnamed_failure;
  std::erase_if(output.failed, [&](const ReportedTest& printed) {
    const auto is_its_event = [&](const RunnerEvent& each) {
      return each.test.result == ReportedTest::Result::failed &&
             each.concerns(printed.name, printed.suite);
    };
    return !has_test(other.failed, printed) &&
           std::ranges::none_of(execution.progress.test_events(), is_its_event);
  });
}

// Handles a command that has succeeded. A retry counts as if the runner had made it itself.
void TestRunner::drop_retried_failures(const Execution& execution, TestOutput& output) {
  const RetriedSteps& steps = execution.retried_steps;
  if (steps.empty() || output.failed.empty() || execution.is_truncated) return;
  const auto [text, reports] = steps.other_output(execution.output);
  const TestOutput other = read_output(execution, text, reports);
  const std::vector<RunnerEvent>& events = execution.progress.test_events();
  const auto has_passed = [&](const ReportedTest& test) {
    const auto last = std::find_if(events.rbegin(), events.rend(), [&](const RunnerEvent& each) {
      return each.concerns(without_teardown(test.name), test.suite);
    });
    if (last != events.rend()) return last->kind == RunnerEvent::Kind::passed;
    if (has_test(other.cases, test)) return other.has_passed(key_of_test(test));
    return steps.have_succeeded() && !other.has_run_nothing;
  };
  const std::size_t count = std::erase_if(output.failed, [&](const ReportedTest& test) {
    if (has_test(other.failed, test) || !has_passed(test)) return false;
    caveats_.insert(execution.test->name + " has retried " + test.name + ", which then passed");
    return true;
  });
  output.has_retried_step = count > 0 && are_known(*execution.test, output.failed);
}

// Without a message, only its program separates one failure of a step from another.
// REQUIRES: the command has failed with `status`.
void TestRunner::add_failed_steps(const Execution& execution, sim::process::ExitStatus status,
                                  TestOutput& output) const {
  if (!output.cases.empty() || !execution.progress.test_events().empty()) return;
  if (execution.failed_steps.is_passed_on(status)) {
    std::erase_if(output.script_causes,
                  [](const ExitCause& each) { return !each.is_step && each.site.empty(); });
  }
  FailedSteps steps = execution.failed_steps.fatal(status);
  execution.failed_steps.locate_targets(output.script_causes);
  locate_exit(execution, steps, output.script_causes);
  // A step needs no key of its own if its message is known.
  for (const auto& [cause, step] : execution.failed_steps.recorded_steps()) {
    for (ExitCause message : {step.failure.message, step.announcement}) {
      message.cause = exit_cause(status, "").cause + message.suffix;
      if (steps.contains(cause) && !message.suffix.empty() &&
          control_.failures().is_known(execution.test->name, {"", message.cause, message.site}))
        steps.at(cause).exit = message;
    }
  }
  add_steps(output.script_causes, steps);
}

// Handles a command whose failures are all known. Records how a control run can make them vanish.
// If a step simply succeeded there, it would hide its own checks. Edits therefore come first, and a
// doubt that has no edits must remain.
void TestRunner::note_known_checks(const Execution& execution,
                                   std::optional<sim::process::ExitStatus> status) {
  const std::string& name = execution.test->name;
  if (!execution.steps || control_.failures().is_known(name, {})) return;
  const TestSteps& steps = *execution.steps;
  const auto is_known = [&](const std::string& cause, const std::string& site) {
    return control_.failures().is_known(name, {"", cause, site});
  };
  ForcedChecks forced = steps.hidden_checks().forced;
  const bool has_edits = !forced.edits.empty();
  const std::string exit = status ? exit_cause(*status, "").cause : "";
  if (status && !is_known(exit, "") && (has_edits || !steps.has_unmarked_failure())) {
    if (!has_edits) forced.steps = steps.known_steps();
    for (const auto& [cause, step] : execution.failed_steps.recorded_steps()) {
      if (step.has_no_other_effect && (is_known(exit, step.name) || is_known(cause, "")))
        forced.steps.insert(step.arguments);
    }
  }
  ControlFacts::Command& facts = control_.control_facts().commands[name];
  const bool has_known_error = steps.has_known_message() || !forced.steps.empty();
  facts.forced.add(forced);
  facts.has_known_check |= steps.has_known_check();
  facts.has_known_error |= has_known_error;
  if (!steps.has_known_check() && !has_known_error) return;
  for (const std::string& line : split_at(execution.output, '\n'))
    facts.lines.insert(last_line(line));
}

// An exit code says nothing about the steps that have failed, so each becomes a site of it, and
// leaves `steps`. If an entry covers all sites, several steps keep their own causes instead.
void TestRunner::locate_exit(const Execution& execution, FailedSteps& steps,
                             std::vector<ExitCause>& causes) const {
  const auto is_bare = [](const ExitCause& each) {
    return !each.is_step && each.site.empty() && each.suffix.empty();
  };
  const RecordedSteps recorded = execution.failed_steps.recorded_steps();
  const auto bare = std::ranges::find_if(causes, is_bare);
  if (bare == causes.end() || recorded.empty()) return;
  const std::string exit = bare->cause;
  if (recorded.size() > 1 && control_.failures().is_known(execution.test->name, {"", exit, ""}))
    return;
  causes.erase(bare);
  for (const auto& [cause, step] : recorded) {
    steps.erase(cause);
    causes.push_back({exit, step.name});
  }
}

}  // namespace ordeal::tools
