#include "tools/backends/servers/step_crashes.hpp"

#include <algorithm>

#include "tools/backends/servers/script_failures.hpp"
#include "tools/backends/servers/script_source.hpp"
#include "tools/backends/servers/script_source_patterns.hpp"
#include "tools/backends/supervisor/shell_utilities.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {

bool StepCrashes::is_passed_on(sim::process::ExitStatus status, const Crashes& crashes) {
  constexpr int kSignalOffset = 128;
  return std::ranges::any_of(
      crashes, [&](const auto& each) { return status.code == kSignalOffset + each.second.signal; });
}

StepCrashes::Crashes StepCrashes::Process::fatal(sim::process::ExitStatus status) const {
  return !status.is_success() && (ends_with_crash || is_passed_on(status, crashes)) ? crashes
                                                                                    : Crashes();
}

StepCrashes::Crashes StepCrashes::fatal(sim::process::ExitStatus status) const {
  Crashes crashes = fatal_;
  for (const auto& [id, process] : running_) crashes.merge(process.fatal(status));
  return crashes;
}

void StepCrashes::on_program_start(const sim::process::ExecutedProgram& program, int process, int) {
  Process& entry = running_.try_emplace(process, program, program).first->second;
  entry.program = program;
  entry.paths_read.clear();
}

void StepCrashes::on_file_read(const std::string& path, int process) {
  const auto entry = running_.find(process);
  if (entry == running_.end()) return;
  const std::string& name = entry->second.program.name;
  if (runs_scripts(name) || is_make(name)) entry->second.paths_read.insert(path);
}

void StepCrashes::on_child_exit(const sim::process::ChildExit& child) {
  const auto step = running_.extract(child.id);
  if (!step) return;
  fatal_.merge(step.mapped().fatal(child.status));
  if (running_.contains(child.parent) && !child.program.ignores_interrupt)
    note_step(child, step.mapped(), running_.at(child.parent));
}

// Returns true if the program `name` is run only by recipe lines that begin with `-`. The output of
// `make` does not show that if it is silent, or if the line's status is masked.
bool StepCrashes::is_ignored_by_make(const std::string& name) const {
  static const LogPattern ignored("^\t[@+ ]*-");
  bool is_ignored = false;
  for (const auto& [id, process] : running_) {
    if (!is_make(process.program.name)) continue;
    for (const std::string& path : process.paths_read) {
      for (const std::string& line : split_at(read_file_(path).value_or(""), '\n')) {
        if (!line.starts_with('\t') || !line.contains('/' + name) || !has_word(line, name))
          continue;
        if (!ignored.match(line)) return false;
        is_ignored = true;
      }
    }
  }
  return is_ignored;
}

void StepCrashes::note_step(const sim::process::ChildExit& child, const Process& step,
                            Process& parent) {
  const std::vector<std::string>& arguments = child.program.arguments;
  const bool is_utility = is_shell_utility(child.program.name) &&
                          (arguments.empty() || !arguments.front().starts_with("./"));
  parent.ends_with_crash &= is_utility && child.status.is_success();
  if (!child.status.is_crash() || child.was_terminated) return;
  const std::string name = first_word(step_name(child.program));
  const std::string cause = sim::process::signal_name(child.status.signal) + " of " + name;
  all_.insert(cause);
  if (is_ignored_by_make(name)) return;
  if (ScriptSource(parent.program, parent.paths_read, read_file_)
          .ignores_crash_of(step.first_program))
    lost_.insert(cause);
  if (is_utility) return;
  if (is_make(parent.program.name)) fatal_.emplace(cause, child.status);
  if (!is_shell_utility(parent.program.name)) return;
  parent.crashes.emplace(cause, child.status);
  parent.ends_with_crash = true;
}

}  // namespace ordeal::tools
