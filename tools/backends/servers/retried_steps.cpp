#include "tools/backends/servers/retried_steps.hpp"

#include <algorithm>
#include <utility>

#include "tools/backends/servers/script_failures.hpp"
#include "tools/backends/supervisor/shell_utilities.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

using sim::process::ExecutedProgram;

// A shell sets these variables itself.
bool has_same_environment(ExecutedProgram first, ExecutedProgram second) {
  for (ExecutedProgram* each : {&first, &second}) {
    std::erase_if(each->environment, [](const std::string& variable) {
      return variable.starts_with("_=") || variable.starts_with("SHLVL=");
    });
    std::ranges::sort(each->environment);
  }
  return first.environment == second.environment;
}

bool is_repetition(const ExecutedProgram& first, const ExecutedProgram& second) {
  return first.name == second.name && first.arguments == second.arguments &&
         has_same_environment(first, second);
}

// These are the options of pytest, RSpec, Jest and CTest.
bool selects_failed_tests(const ExecutedProgram& program) {
  static const LogPattern option("^--(lf|last-failed|only-failures|onlyFailures|rerun-failed)$");
  return has_match(program.arguments, option);
}

bool only_waits(const ExecutedProgram& program) {
  static const LogPattern name("^(sleep|date|expr|seq|test|\\[|true|printf|echo)$");
  return name.match(program.name).has_value();
}

bool only_copies(const ExecutedProgram& program) {
  static const LogPattern name("^(tee|cat|tail|grep)$");
  return name.match(program.name).has_value();
}

}  // namespace

// A shell may replace itself with its last step.
void RetriedSteps::on_program_start(const ExecutedProgram& program, int process, int parent) {
  if (ExecutedProgram& first = running_[process].program; first.name.empty()) {
    first = program;
    if (scripts_.contains(parent)) begin_step(program, scripts_[parent]);
  } else {
    begin_step(program, scripts_[process]);
  }
  lost_checks_.merge(scripts_[process].lost_checks);
  scripts_[process] = {program, process};
  if (only_copies(program)) copiers_.insert(process);
}

void RetriedSteps::begin_step(const ExecutedProgram& program, Script& script) {
  if (only_waits(program) || only_copies(program)) return;
  const auto is_same = [&](const ExecutedProgram& each) { return is_repetition(each, program); };
  if (std::ranges::any_of(script.passed, is_same)) {  // This is a loop that goes on in any case.
    std::erase_if(retried_, [&](const Step& each) { return is_same(each.program); });
    script.has_repeated_pass = true;
  }
  std::erase_if(script.failed, [&](Step& step) {
    const bool is_repeated = step.has_same_files && is_same(step.program);
    const bool is_directly_repeated = std::exchange(step.is_latest, false) && is_repeated;
    const bool may_retry = is_repeated && source_of(script).may_retry(program);
    step.is_repeated = may_retry && !script.has_repeated_pass;
    if (is_directly_repeated && !may_retry && runs_scripts(script.program.name))
      script.lost_checks.merge(step.failed_checks);
    const bool is_rerun =
        selects_failed_tests(program) && has_same_environment(step.program, program);
    if (!step.is_repeated && !is_rerun) return false;
    retried_.push_back(step);
    copiers_.insert(script.process);  // It may print the output that it has captured.
    return true;
  });
  note_repetition(program, false);
}

ScriptSource RetriedSteps::source_of(const Script& script) const {
  return {script.program, script.paths_read, read_file_};
}

void RetriedSteps::note_repetition(const ExecutedProgram& program, bool has_failed) {
  for (Step& step : retried_) {
    if (is_repetition(step.program, program)) step.has_failed_again = has_failed;
  }
}

void RetriedSteps::on_output(std::string_view bytes, int process) {
  running_[process].processes.insert(process);
  note_failed_checks(bytes, process);
  if (writes_.empty() || writes_.back().first != process) writes_.emplace_back(process, 0);
  writes_.back().second += bytes.size();
}

void RetriedSteps::on_redirected_output(std::string_view bytes, int process) {
  running_[process].processes.insert(process);
  note_failed_checks(bytes, process);
  append_output(running_[process].redirected_output, bytes);
}

void RetriedSteps::note_failed_checks(std::string_view bytes, int process) {
  if (!bytes.contains("FAIL")) return;
  for (const ExitCause& check : printed_failures(bytes))
    running_[process].failed_checks.insert(check.cause);
}

void RetriedSteps::on_file_read(const std::string& path, int process) {
  const auto script = scripts_.find(process);
  if (script != scripts_.end() && runs_scripts(script->second.program.name))
    script->second.paths_read.insert(path);
}

// A file other than a log may configure the next step.
void RetriedSteps::on_file_created(const std::string& path, int process) {
  if (is_report_name(path)) {
    reports_[path] = process;
    running_[process].processes.insert(process);
  }
  if (path.starts_with("/dev/") || path.ends_with(".log") || path.ends_with(".out")) return;
  running_[process].has_written_file = true;
  if (!scripts_.contains(process)) return;
  for (Step& step : scripts_[process].failed) step.has_same_files = false;
}

void RetriedSteps::on_child_exit(const sim::process::ChildExit& child) {
  const auto ended = scripts_.extract(child.id);
  if (ended && child.status.is_success()) lost_checks_.insert_range(ended.mapped().lost_checks);
  auto entry = running_.extract(child.id);
  if (!entry) return;
  Step& step = entry.mapped();
  note_repetition(step.program, !child.status.is_success());
  running_[child.parent].processes.insert(step.processes.begin(), step.processes.end());
  append_output(running_[child.parent].redirected_output, step.redirected_output);
  if (!child.status.is_success())
    running_[child.parent].failed_checks.insert(step.failed_checks.begin(),
                                                step.failed_checks.end());
  step.ended = child.ended;
  if (step.has_written_file && scripts_.contains(child.parent)) {
    for (Step& failed : scripts_[child.parent].failed)
      failed.has_same_files &= child.started < failed.ended;
  }
  if (step.processes.empty() || !scripts_.contains(child.parent)) return;
  if (child.status.is_success()) {
    scripts_[child.parent].passed.push_back(std::move(step.program));
    return;
  }
  Script& script = scripts_[child.parent];
  if (!step.failed_checks.empty()) {
    const ScriptSource source = source_of(script);
    const bool may_be_job = step.program.name.empty() || step.program.ignores_interrupt;
    // If make succeeds nevertheless, it has ignored the error.
    if (is_make(script.program.name) || source.discards_status_of(step.program) ||
        source.overlooks_failure_of(step.program) ||
        (may_be_job && source.discards_status_of_jobs()))
      script.lost_checks.insert_range(step.failed_checks);
  }
  script.failed.push_back(std::move(step));
}

std::set<std::string> RetriedSteps::lost_checks() const {
  std::set<std::string> checks = lost_checks_;
  for (const auto& [process, script] : scripts_) checks.insert_range(script.lost_checks);
  return checks;
}

bool RetriedSteps::have_succeeded() const {
  return std::ranges::all_of(
      retried_, [](const Step& step) { return step.is_repeated && !step.has_failed_again; });
}

PassedRunners::Output RetriedSteps::other_output(std::string_view text) const {
  std::set<int> omitted;
  std::multiset<std::string> redirected;
  for (const Step& step : retried_) {
    omitted.insert(step.processes.begin(), step.processes.end());
    for (std::string& line : split_at(step.redirected_output, '\n'))
      redirected.insert(std::move(line));
  }
  PassedRunners::Output other;
  for (const auto& [process, size] : writes_) {
    if (omitted.contains(process)) {
      other.text += '\n';
    } else if (copiers_.contains(process)) {
      for (const std::string& line : split_at(text.substr(0, size), '\n'))
        other.text += (redirected.extract(line) ? "" : line) + '\n';
    } else {
      other.text += text.substr(0, size);
    }
    text.remove_prefix(size);
  }
  for (const auto& [path, process] : reports_) {
    if (!omitted.contains(process)) other.reports.insert(path);
  }
  return other;
}

}  // namespace ordeal::tools
