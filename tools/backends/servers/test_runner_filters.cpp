// Implements the part of TestRunner that drops the failures which a command has only quoted, or has
// retried with success, and prepares the control runs that remove its known failures.

#include <algorithm>

#include "tools/backends/servers/script_failures.hpp"
#include "tools/backends/servers/test_runner.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {

// Drops the copies of reports that are older than the command. The shell creates the target of
// `cat`, so only its contents identify such a copy.
std::set<std::string> TestRunner::without_fixtures(const Execution& execution,
                                                   std::set<std::string> reports) const {
  sim::process::Host* host = sim::process::Host::of(*execution.test->node);
  for (const std::string& source : execution.copied_reports) {
    const std::optional<sim::Duration> age = host->time_since_write(source);
    if (age && *age <= world_.now() - execution.began) continue;
    std::erase_if(reports, [&, fixture = host->read_file(source)](const std::string& path) {
      return fixture && host->read_file(path) == fixture;
    });
  }
  return reports;
}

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

// Handles a command whose failures are all known. Records how a control run can make them vanish.
// If a step simply succeeded there, it would hide its own checks. Edits therefore come first, and a
// doubt that has no edits must remain.
void TestRunner::note_known_checks(const Execution& execution, const TestOutput& output,
                                   std::optional<sim::process::ExitStatus> status) {
  const std::string& name = execution.test->name;
  if (!execution.steps || control_.failures().is_known(name, {})) return;
  const TestSteps& steps = *execution.steps;
  ForcedChecks forced = steps.hidden_checks().forced;
  const bool has_edits = !forced.edits.empty();
  if (status && !is_known(execution, {"", exit_cause(*status, "").cause}) &&
      (has_edits || !steps.has_unmarked_failure())) {
    if (!has_edits) forced.steps = steps.known_steps();
    for (const auto& [cause, step] : execution.failed_steps.exit_sites().steps) {
      const auto names_step = [&](const ExitCause& each) {
        return each.cause == cause || (each.site == step.failure.name && !each.is_step &&
                                       is_known_by_site(execution, each));
      };
      if (step.has_no_other_effect && std::ranges::any_of(output.script_causes, names_step))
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

}  // namespace ordeal::tools
