#include "tools/backends/servers/step_crashes.hpp"

#include <algorithm>

#include "tools/backends/servers/script_failures.hpp"
#include "tools/backends/servers/script_source.hpp"
#include "tools/backends/servers/script_source_patterns.hpp"
#include "tools/backends/supervisor/shell_utilities.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

bool is_standard_utility(const sim::process::ExecutedProgram& program) {
  return is_shell_utility(program.name) &&
         (program.arguments.empty() || !program.arguments.front().starts_with("./"));
}

}  // namespace

bool StepCrashes::is_passed_on(sim::process::ExitStatus status, const Crashes& crashes) {
  constexpr int kSignalOffset = 128;
  return std::ranges::any_of(
      crashes, [&](const auto& each) { return status.code == kSignalOffset + each.second.signal; });
}

StepCrashes::Crashes StepCrashes::Process::fatal(sim::process::ExitStatus status) const {
  return !status.is_success() &&
                 (ends_with_crash || has_recorded_crash || is_passed_on(status, crashes))
             ? crashes
             : Crashes();
}

StepCrashes::Crashes StepCrashes::fatal(sim::process::ExitStatus status) const {
  Crashes crashes;
  for (const auto& [id, process] : running_) crashes.merge(process.fatal(status));
  return crashes;
}

std::set<std::string> StepCrashes::lost() const {
  std::set<std::string> causes = lost_;
  for (const auto& [id, process] : running_) causes.insert_range(process.lost);
  return causes;
}

void StepCrashes::on_program_start(const sim::process::ExecutedProgram& program, int process, int) {
  Process& entry = running_.try_emplace(process, program, program).first->second;
  entry.program = program;
  entry.paths_read.clear();
}

void StepCrashes::on_file_read(const std::string& path, int process) {
  const auto entry = running_.find(process);
  if (entry != running_.end() && runs_scripts(entry->second.program.name))
    entry->second.paths_read.insert(path);
}

// A subshell belongs to the script that has forked it. Returns null if there is none.
StepCrashes::Process* StepCrashes::owner_of(int process) {
  while (process != 0 && !running_.contains(process)) process = parent_of_(process);
  return process != 0 ? &running_.at(process) : nullptr;
}

void StepCrashes::on_child_exit(const sim::process::ChildExit& child) {
  of_last_child_.clear();
  const auto step = running_.extract(child.id);
  if (step && child.status.is_success()) lost_.insert_range(step.mapped().lost);
  Process* parent = step ? owner_of(child.parent) : nullptr;
  if (parent == nullptr) return;
  of_last_child_ = step.mapped().fatal(child.status);
  if (child.status.is_crash() && !child.was_terminated) note_crash(child, step.mapped(), *parent);
  if (child.program.ignores_interrupt) return;
  parent->crashes.insert_range(of_last_child_);
  // If `make` ignores a crash and its other failures are known, it succeeds.
  parent->has_recorded_crash |=
      !of_last_child_.empty() && (is_make(child.program.name) || is_make(parent->program.name));
  parent->ends_with_crash =
      !of_last_child_.empty() ||
      (parent->ends_with_crash && is_standard_utility(child.program) && child.status.is_success());
}

// Any parent other than a shell or `make` interprets the crash itself.
void StepCrashes::note_crash(const sim::process::ChildExit& child, const Process& step,
                             Process& parent) {
  const ScriptSource source(parent.program, parent.paths_read, read_file_);
  if (source.expects_failure_of(step.first_program)) return;
  const std::string cause = sim::process::signal_name(child.status.signal) + " of " +
                            first_word(step_name(child.program));
  all_.insert(cause);
  if (child.program.ignores_interrupt) return;
  if (source.ignores_crash_of(step.first_program)) parent.lost.insert(cause);
  parent.has_recorded_crash |= source.records_failure_of(step.first_program);
  if (!is_standard_utility(child.program) &&
      (is_make(parent.program.name) || is_shell_utility(parent.program.name)))
    of_last_child_.emplace(cause, child.status);
}

std::vector<ExitCause> causes_of(const StepCrashes::Crashes& crashes) {
  std::vector<ExitCause> causes;
  for (const auto& [cause, status] : crashes) causes.push_back({cause, "", " after the " + cause});
  return causes;
}

}  // namespace ordeal::tools
