#include "tools/backends/servers/retried_steps.hpp"

#include <algorithm>
#include <utility>

#include "tools/backends/servers/shell_utilities.hpp"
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

// Returns true if the script of `program`, which is an argument or a file, has a conditional step.
bool tests_exit_status(const ExecutedProgram& program, const FileReader& read_file) {
  static const LogPattern ignored("\\|\\| *(true|:|echo )|(^|[ \t\n])#[^\n]*"),
      condition("\\|\\||&&[^\n]*(break|exit|return)|(^|[ \t\n;])(if|until|while) ");
  if (!runs_scripts(program.name) || program.arguments.empty()) return false;
  const auto script = std::find_if(program.arguments.begin() + 1, program.arguments.end(),
                                   [](const std::string& each) { return !each.starts_with('-'); });
  return script != program.arguments.end() &&
         condition.match(ignored.replace_all(read_file(*script).value_or(*script), " "));
}

}  // namespace

// A shell may replace itself with its last step.
void RetriedSteps::on_program_start(const ExecutedProgram& program, int process, int parent,
                                    const FileReader& read_file) {
  if (running_.try_emplace(process, Step{program, position_, 0, reports_.size()}).second) {
    if (scripts_.contains(parent)) begin_step(program, scripts_[parent]);
  } else {
    begin_step(program, scripts_[process]);
  }
  scripts_[process] = {tests_exit_status(program, read_file)};
}

void RetriedSteps::begin_step(const ExecutedProgram& program, Script& script) {
  if (only_waits(program)) return;
  const auto is_same = [&](const ExecutedProgram& each) { return is_repetition(each, program); };
  if (std::ranges::any_of(script.passed, is_same)) {  // This is a loop that goes on in any case.
    std::erase_if(retried_, [&](const Step& each) { return is_same(each.program); });
    script.tests_status = false;
  }
  std::erase_if(script.failed, [&](Step& step) {
    step.is_repeated =
        std::exchange(step.is_latest, false) && script.tests_status && is_same(step.program);
    const bool is_rerun =
        selects_failed_tests(program) && has_same_environment(step.program, program);
    if (!step.is_repeated && !is_rerun) return false;
    retried_.push_back(step);
    return true;
  });
}

void RetriedSteps::on_file_created(const std::string& path, int process) {
  if (is_report_name(path)) reports_.push_back(path);
  if (!scripts_.contains(process) || path.starts_with("/dev/")) return;
  for (Step& step : scripts_[process].failed) step.is_latest = false;
}

void RetriedSteps::on_child_exit(const sim::process::ChildExit& child) {
  scripts_.erase(child.id);
  auto entry = running_.extract(child.id);
  if (!entry || !scripts_.contains(child.parent) || entry.mapped().begin == position_) return;
  Step& step = entry.mapped();
  if (child.status.is_success())
    return scripts_[child.parent].passed.push_back(std::move(step.program));
  step.end = position_;
  step.last_report = reports_.size();
  scripts_[child.parent].failed.push_back(std::move(step));
}

bool RetriedSteps::are_repetitions() const {
  return std::ranges::all_of(retried_, &Step::is_repeated);
}

PassedRunners::Output RetriedSteps::other_output(std::string_view text) const {
  PassedRunners::Output other{std::string(text), {}};
  std::vector<std::string> reports = reports_;
  for (const Step& step : retried_) {
    other.text.replace(step.begin, step.end - step.begin, step.end - step.begin, '\n');
    for (std::size_t i = step.first_report; i < step.last_report; ++i) reports[i].clear();
  }
  other.reports.insert(reports.begin(), reports.end());
  other.reports.erase("");
  return other;
}

}  // namespace ordeal::tools
