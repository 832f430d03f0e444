#include "tools/backends/servers/step_failures.hpp"

#include <algorithm>
#include <csignal>

#include "tools/backends/servers/printed_errors.hpp"
#include "tools/backends/servers/runner_specs.hpp"
#include "tools/backends/servers/script_source_patterns.hpp"
#include "tools/backends/supervisor/shell_utilities.hpp"
#include "tools/core/scenario/parsers.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

using sim::process::ExitStatus;

void append_tail(std::string& text, std::string_view bytes) {
  constexpr std::size_t kTailBytes = 64 << 10;
  if (text.size() > 2 * kTailBytes) text.erase(0, text.size() - kTailBytes);
  text += bytes;
}

// Returns true if the script of `process` has assertions, and neither retries nor expects their
// failures.
bool logs_assertions(const CommandPrograms& programs, int process) {
  static const LogPattern assertion("(^|[^A-Za-z_])assert[ .(]"),
      tolerance(
          "sleep|delay|setTimeout|setInterval|[Rr]etr[yi]|[Aa]ttempt|[Ee]xpect|exitcode|while|"
          "except AssertionError|throws|rejects");
  const CommandPrograms::Process& own = *programs.find(process);
  const std::string text = own.program.name.starts_with("node")
                               ? joined(programs.own_texts(process), "\n")
                               : programs.source_of(own).text();
  return assertion.match(text) && !tolerance.match(text);
}

// Returns true if `program` starts a test runner.
bool runs_tests(const sim::process::ExecutedProgram& program) {
  static const LogPattern command(
      "^([^ ]*/)?((npx |python[0-9.]* -m |bundle exec "
      ")?(py\\.?test|unittest|jest|mocha|vitest|rspec|"
      "prove|ctest|bats|tox)|(npm|yarn|pnpm|go|cargo|mvn|gradle|make|rake)( run)? test)( |$)");
  return runner_of_command(program) != nullptr || command.match(joined(program.arguments, " "));
}

}  // namespace

bool is_standard_utility(const sim::process::ExecutedProgram& program) {
  return is_shell_utility(program.name) &&
         (program.arguments.empty() || !program.arguments.front().starts_with("./"));
}

bool compares(const sim::process::ExecutedProgram& program) {
  return contains({"diff", "cmp", "grep"}, program.name);
}

FailedStep step_named(const std::string& cause, ExitStatus status, const std::string& output) {
  const bool may_have_message = status.signal == 0 || status.signal == SIGABRT;
  return {status,
          {cause, "", " after the " + cause},
          may_have_message ? exit_cause(ExitStatus{1}, output, {}, true) : ExitCause()};
}

bool is_test_step(const sim::process::ExecutedProgram& program) {
  static const LogPattern test("(^|[-_.])(tests?|spec|smoke|e2e)([-_.0-9]|$)"),
      folder("(^|/)(tests?|checks|specs?|e2e|smoke)/[^/ ]+$"),
      helper(
          "(set|clean|tear).?(up|down)|(^|[-_])(wait|start|stop|drop|reset|seed|create|init|load|"
          "fetch|build)|client|server|helper|lib|common|util");
  const std::string name = first_word(step_name(program));
  const auto is_in_folder = [&](const std::string& each) {
    return each.ends_with(name) && folder.match(each);
  };
  const bool has_prefix = name.starts_with("test_");
  return has_prefix || (!helper.match(name) &&
                        (test.match(name) || std::ranges::any_of(program.arguments, is_in_folder)));
}

bool StepFailures::Process::passes_on(ExitStatus status) const {
  constexpr int kSignalOffset = 128;
  return (exits_at_failure && ends_with_failure && !failures.empty()) ||
         std::ranges::any_of(failures, [&](const auto& each) {
           return status.code == kSignalOffset + each.second.status.signal;
         });
}

FailedSteps StepFailures::fatal(const Process& process, int id, ExitStatus status) const {
  if (status.is_success()) return {};
  FailedSteps steps;
  if (process.ends_with_failure || process.has_recorded_failure || process.passes_on(status))
    steps = process.failures;
  if (steps.size() + process.recorded.size() > 1) {
    for (const auto& [cause, step] : process.recorded) steps.emplace(cause, step.failure);
  }
  steps.insert_range(process.unnoticed_crashes);
  if (process.has_failed_check) return steps;
  const auto is_recorded = [&](const std::string& line) {
    const CommandPrograms::Process* own = programs_.find(id);
    return own != nullptr && programs_.source_of(*own).has_unmarked_failure(line);
  };
  for (const ExitCause& error : printed_errors(status, process.visible_output, is_recorded))
    steps.emplace(error.cause + ' ' + error.site, FailedStep{status, error});
  return steps;
}

FailedSteps StepFailures::fatal(ExitStatus status) const {
  FailedSteps steps;
  for (const auto& [id, process] : running_) steps.merge(fatal(process, id, status));
  return steps;
}

bool StepFailures::is_passed_on(ExitStatus status) const {
  return std::ranges::any_of(running_, [&](auto& each) { return each.second.passes_on(status); });
}

FailedSteps StepFailures::lost() const {
  FailedSteps steps = lost_;
  for (const auto& [id, process] : running_) steps.insert_range(process.lost);
  return steps;
}

void StepFailures::on_program_start(const sim::process::ExecutedProgram& program, int process) {
  if (is_standard_utility(program) && !runs_scripts(program.name)) return;
  Process& parent = running_[programs_.find(process)->parent];
  parent.latest.clear();
  parent.step_end.reset();
  if (parent.has_stopped || program.ignores_interrupt) return;
  constexpr std::size_t kRecentStepsMax = 8;
  if (parent.recent_steps.size() == kRecentStepsMax)
    parent.recent_steps.erase(parent.recent_steps.begin());
  parent.recent_steps.push_back({program, site_after(program)});
}

void StepFailures::on_output(std::string_view bytes, int process, bool is_visible) {
  Process& writer = running_[programs_.owner_of(process)];
  append_tail(writer.output, bytes);
  if (is_visible) append_tail(writer.visible_output, bytes);
  if (const std::string& text = writer.visible_output;
      writer.step_end && is_visible && bytes.contains('\n')) {
    const std::string lines =
        text.substr(std::min(*std::exchange(writer.step_end, {}), text.size()));
    writer.announcements.insert(lines.substr(0, lines.find('\n')));
  }
  writer.has_redirected_output |= !is_visible;
  if (bytes.contains("*** [") && writer.last_failure &&
      !is_make(first_word(writer.last_failure->name))) {
    for (const ExitCause& target : printed_failures(bytes))
      target_lines_.emplace(target.cause, writer.last_failure->name);
  }
  for (auto& [cause, step] : writer.recorded) {
    if (is_visible && writer.latest.contains(cause) && step.announcement.suffix.empty())
      step.announcement = exit_cause(ExitStatus{1}, bytes, {}, true);
  }
  note_message(bytes, programs_.owner_of(process), is_visible);
  if (!bytes.contains("FAIL")) return;
  for (const std::string& line : split_at(bytes, '\n')) {
    if (is_failed_check(line)) note_check(line, programs_.owner_of(process));
  }
}

FailedSteps StepFailures::on_child_exit(const sim::process::ChildExit& child) {
  const CommandPrograms::Process* program = programs_.find(child.id);
  if (program == nullptr) return {};
  const Process step = std::move(running_[child.id]);
  running_.erase(child.id);
  if (child.status.is_success()) lost_.insert_range(step.lost);
  const int script = programs_.owner_of(child.parent);
  if (script == 0) return {};
  if (!child.status.is_success()) note_failure(child, step, script);
  running_[script].has_failed_child_check |= step.has_failed_check;
  const std::string& caller = programs_.find(script)->program.name;
  FailedSteps steps = fatal(step, child.id, child.status);
  if (!is_make(caller) && !is_shell_utility(caller))  // It interprets the errors itself.
    std::erase_if(steps, [](const auto& each) { return each.second.status.signal == 0; });
  if (child.status.is_crash() && !child.was_terminated) {
    if (const auto cause = note_crash(child, step, script))
      steps.emplace(*cause, step_named(*cause, child.status, step.output));
  } else if (child.status.signal == 0) {
    note_exit(child, step, script);
    note_outcome(child, step, script);
    note_sites(child, step, script);
  }
  if (child.program.ignores_interrupt) return steps;
  Process& parent = running_[script];
  parent.ends_with_failure =
      !steps.empty() ||
      (parent.ends_with_failure && is_standard_utility(child.program) && child.status.is_success());
  if (steps.empty()) return steps;
  const ScriptSource& source = programs_.source_of(*programs_.find(script));
  // A script that records the failure without a message prints its next line for another check.
  if (!source.fails_silently_with(program->first_program)) parent.latest = steps;
  parent.failures.insert_range(steps);
  parent.exits_at_failure = (child.status.is_crash() || step.passes_on(child.status)) &&
                            source.exits_after(program->first_program);
  // If `make` ignores a crash and its other failures are known, it succeeds.
  parent.has_recorded_failure |= is_make(child.program.name) || is_make(caller);
  return steps;
}

// Neither a program that a shell cannot find, nor a logged assertion or `doctest.testmod()`, gives
// an exit status.
void StepFailures::note_message(std::string_view message, int id, bool is_visible) {
  static const LogPattern missing(
      "(^|: )([^ :]+): ((command )?not found|No such file or directory)\n?$");
  static const LogPattern console_assert("^ *Assertion failed(\n|: )");
  const CommandPrograms::Process* writer = programs_.find(id);
  if (writer == nullptr) return;
  const auto lose = [&](const std::string& cause) {
    running_[id].lost.emplace(cause, step_named(cause, ExitStatus{1}, ""));
  };
  const std::string& name = writer->program.name;
  if ((name.starts_with("node") && console_assert.match(std::string(message))) ||
      (name.starts_with("python") && message.contains("***Test Failed***")))
    lose("failed assertion of " + step_name(writer->program));
  if (is_visible && message.contains("AssertionError") && !is_shell(name) &&
      logs_assertions(programs_, id))
    lose("failed assertion of " + step_name(writer->program));
  const auto parts = missing.groups(is_shell(name) ? std::string(message) : "");
  if (parts.empty()) return;
  const ScriptSource& source = programs_.source_of(*writer);
  const sim::process::ExecutedProgram step{parts[2], source.command_of(parts[2])};
  if (!step.arguments.empty() && (is_test_step(step) || runs_tests(step)) &&
      (is_visible || source.only_logs_output_of(step)) && source.overlooks_failure_of(step))
    lose("exit 127 of " + step_name({step.name, {step.name}}));
}

// Make passes a line to a shell if it has several commands.
void StepFailures::note_failure(const sim::process::ChildExit& child, const Process& step,
                                int script) {
  const bool is_of_make = is_make(programs_.find(script)->program.name);
  if (!is_of_make && is_standard_utility(child.program) && !runs_scripts(child.program.name))
    return;
  sim::process::ExecutedProgram program = child.program;
  const std::vector<std::string>& arguments = child.program.arguments;
  const bool is_line =
      arguments.size() == 3 && arguments[1].starts_with('-') && arguments[1].ends_with('c');
  if (is_line) program.arguments = split_at(arguments[2], ' ');
  const RecipeLine line = is_line && step.last_failure
                              ? *step.last_failure
                              : RecipeLine{request_name(program), is_test_step(program)};
  running_[script].last_failure = line;
  if (is_of_make) last_line_ = line;
}

void StepFailures::locate_targets(std::vector<ExitCause>& causes) const {
  auto lines = target_lines_;
  for (ExitCause& each : causes) {
    const std::string target = each.cause.substr(0, each.cause.find(" in "));
    if (each.is_step && lines.contains(target))
      each.site = lines.extract(lines.lower_bound(target)).mapped();
  }
}

// Returns the cause of the crash if that is a failure of its own. Any parent other than a shell or
// `make` interprets the crash itself.
std::optional<std::string> StepFailures::note_crash(const sim::process::ChildExit& child,
                                                    const Process& step, int script) {
  const sim::process::ExecutedProgram& called = programs_.find(child.id)->first_program;
  const CommandPrograms::Process& caller = *programs_.find(script);
  const ScriptSource& source = programs_.source_of(caller);
  if (source.expects_failure_of(called)) return std::nullopt;
  const std::string cause = sim::process::signal_name(child.status.signal) + " of " +
                            first_word(step_name(child.program));
  all_.insert(cause);
  if (child.program.ignores_interrupt) return std::nullopt;
  if (source.overlooks_failure_of(called)) {
    const FailedStep failure = step_named(cause, child.status, step.output);
    running_[script].lost.emplace(cause, failure);
    if (!step.has_redirected_output && !step.has_failed_check)
      running_[script].unnoticed_crashes.emplace(cause, failure);
  }
  running_[script].has_recorded_failure |= source.count_records_of(called).records > 0;
  const bool is_step = !is_standard_utility(child.program) &&
                       (is_make(caller.program.name) || is_shell_utility(caller.program.name));
  // A program that goes on after a `FAIL:` line, and then crashes, has a second bug.
  const bool is_named =
      child.status.signal == SIGABRT && is_failed_check(tools::last_line(step.output));
  return is_step && !is_named ? std::optional(cause) : std::nullopt;
}

// A script may examine the output of a step instead of its status.
void StepFailures::note_exit(const sim::process::ChildExit& child, const Process& step,
                             int script) {
  const sim::process::ExecutedProgram& called = programs_.find(child.id)->first_program;
  const CommandPrograms::Process& caller = *programs_.find(script);
  Process& parent = running_[script];
  parent.has_failed_check |= step.has_failed_check && !child.status.is_success();
  if ((child.status.is_success() && failed_tests_.empty()) ||
      !is_shell_utility(caller.program.name) ||
      (is_standard_utility(called) && !runs_scripts(called.name) && !compares(called)) ||
      called.ignores_interrupt)
    return;
  const std::string name = request_name(called);
  failed_tests_.erase(name);
  if (child.status.is_success()) return;
  const ScriptSource& source = programs_.source_of(caller);
  const bool is_test =
      !compares(called) && is_test_step(called) && !source.expects_failure_of(called);
  if (is_test && (source.overlooks_failure_of(called) || source.discards_status_of(called)))
    failed_tests_.insert(name);
  if (step.has_failed_check) return;
  const std::string cause = exit_cause(child.status, "").cause + " of " + name;
  static const LogPattern unloadable("(ModuleNotFound|Import|Syntax)Error|Cannot find module");
  const bool is_check =
      is_test || runs_tests(called) || ends_with_failed_assertion(step.output) ||
      (step.has_redirected_output && name.contains('.') && unloadable.match(step.output));
  if (is_check && (!step.has_redirected_output || source.only_logs_output_of(called)) &&
      source.overlooks_failure_of(called))
    parent.lost.emplace(cause, step_named(cause, child.status, ""));
  const auto [records, calls, has_other_effect] = source.count_records_of(called);
  if (records == 0 || (compares(called) && records < calls) ||
      (!compares(called) && !failed_marks(step.output).empty()))
    return;
  // Two comparisons may have one name, as do those of pipes and of numbered files.
  const bool is_other =
      parent.recorded.contains(cause) && compares(called) &&
      (records > 1 || parent.recorded.at(cause).arguments != child.program.arguments);
  const std::string suffix = is_other ? " (again)" : "";
  FailedStep failure = step_named(cause + suffix, child.status, step.output);
  failure.name = name + suffix;
  parent.recorded.emplace(
      cause + suffix, RecordedStep{.failure = failure,
                                   .arguments = child.program.arguments,
                                   .has_no_other_effect = records == calls && !has_other_effect});
  if (source.fails_silently_with(called)) return;
  parent.step_end = parent.visible_output.size();
  parent.latest = {{cause + suffix, {}}};
}

}  // namespace ordeal::tools
