#pragma once
// Records the steps of a script or of `make` that crash. The command's own status does not show
// which program has crashed, or may not show the crash at all.

#include <map>
#include <set>
#include <string>
#include <utility>

#include "sim/process/command.hpp"
#include "tools/backends/servers/test_reports.hpp"

namespace ordeal::tools {

/// Observes the processes of one test command.
class StepCrashes {
 public:
  /// The statuses of crashed steps, by a cause such as "SIGSEGV of test_money".
  using Crashes = std::map<std::string, sim::process::ExitStatus>;

  /// Returns true if `status` is the exit code by which a shell passes one of `crashes` on.
  static bool is_passed_on(sim::process::ExitStatus status, const Crashes& crashes);

  explicit StepCrashes(FileReader read_file) : read_file_(std::move(read_file)) {}

  /// These receive the callbacks of sim::process::Command that have the same names.
  void on_program_start(const sim::process::ExecutedProgram& program, int process, int parent);
  void on_file_read(const std::string& path, int process);
  void on_child_exit(const sim::process::ChildExit& child);

  /// Returns true if a step has crashed with this cause.
  bool contains(const std::string& cause) const { return all_.contains(cause); }
  /// Returns the causes of the crashes whose script never tests their status.
  const std::set<std::string>& lost() const { return lost_; }
  /// Returns the crashes of recipes, and those of the shells that have failed because of a crash.
  /// Omits those that a makefile ignores. `status` is that of the command.
  Crashes fatal(sim::process::ExitStatus status) const;

 private:
  struct Process {
    // A script that fails for another reason may have expected its crashes.
    Crashes fatal(sim::process::ExitStatus status) const;

    sim::process::ExecutedProgram first_program, program;
    std::set<std::string> paths_read = {};  // Only for a script or `make`.
    Crashes crashes = {};
    bool ends_with_crash = false;  // Only successful utilities have run since the last one.
  };

  bool is_ignored_by_make(const std::string& name) const;
  void note_step(const sim::process::ChildExit& child, const Process& step, Process& parent);

  FileReader read_file_;
  std::map<int, Process> running_;  // Those that have begun a program, by id.
  std::set<std::string> all_, lost_;
  Crashes fatal_;
};

}  // namespace ordeal::tools
