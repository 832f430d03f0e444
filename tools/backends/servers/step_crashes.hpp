#pragma once
// Records the steps of a script or of `make` that crash. The command's own status does not show
// which program has crashed, or may not show the crash at all.

#include <functional>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "sim/process/command.hpp"
#include "tools/backends/servers/test_reports.hpp"
#include "tools/backends/supervisor/exit_cause.hpp"

namespace ordeal::tools {

/// Observes the processes of one test command.
class StepCrashes {
 public:
  /// The statuses of crashed steps, by a cause such as "SIGSEGV of test_money".
  using Crashes = std::map<std::string, sim::process::ExitStatus>;

  /// Returns true if `status` is the exit code by which a shell passes one of `crashes` on.
  static bool is_passed_on(sim::process::ExitStatus status, const Crashes& crashes);

  /// `parent_of` returns the parent of a running process, or 0.
  StepCrashes(std::function<int(int process)> parent_of, FileReader read_file)
      : parent_of_(std::move(parent_of)), read_file_(std::move(read_file)) {}

  /// These receive the callbacks of sim::process::Command that have the same names.
  void on_program_start(const sim::process::ExecutedProgram& program, int process, int parent);
  void on_file_read(const std::string& path, int process);
  void on_child_exit(const sim::process::ChildExit& child);

  /// Returns true if a step has crashed with this cause, and its script has not expected that.
  bool contains(const std::string& cause) const { return all_.contains(cause); }
  /// Returns the causes of the crashes whose script never tests their status.
  /// REQUIRES: the command has succeeded.
  std::set<std::string> lost() const;
  /// Returns the crashes because of which the command has ended with `status`.
  Crashes fatal(sim::process::ExitStatus status) const;
  /// Likewise, for the child that has exited last.
  const Crashes& of_last_child() const { return of_last_child_; }

 private:
  struct Process {
    // A script that fails for another reason may have tolerated its crashes.
    Crashes fatal(sim::process::ExitStatus status) const;

    sim::process::ExecutedProgram first_program, program;
    std::set<std::string> paths_read = {};  // Only for a script.
    Crashes crashes = {};
    std::set<std::string> lost = {};  // They count only if it succeeds.
    bool has_recorded_crash = false;
    bool ends_with_crash = false;  // Only successful utilities have run since the last one.
  };

  Process* owner_of(int process);
  void note_crash(const sim::process::ChildExit& child, const Process& step, Process& parent);

  std::function<int(int)> parent_of_;
  FileReader read_file_;
  std::map<int, Process> running_;  // Those that have begun a program, by id.
  std::set<std::string> all_, lost_;
  Crashes of_last_child_;
};

/// Returns the failures that stand for `crashes`.
std::vector<ExitCause> causes_of(const StepCrashes::Crashes& crashes);

}  // namespace ordeal::tools
