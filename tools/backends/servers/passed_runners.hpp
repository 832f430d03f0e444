#pragma once
// Separates the output of the test runners that have passed from the rest of a test command's. The
// tests of such a runner may print or write anything, including the failures of other runners.

#include <map>
#include <set>
#include <string>
#include <string_view>

#include "tools/backends/servers/runner_specs.hpp"

namespace ordeal::tools {

class PassedRunners {
 public:
  struct Output {
    std::string text;
    std::set<std::string> reports;  ///< The created files that satisfy is_report_name().
  };

  /// These receive the callbacks of sim::process::Command that have the same names.
  void on_program_start(const sim::process::ExecutedProgram& program, int process, int parent);
  void on_file_created(const std::string& path, int process);
  void on_output(std::string_view bytes, int process);
  void on_child_exit(const sim::process::ChildExit& child);

  /// Returns the output of the command, without that of the runners that have passed and of their
  /// descendants. A runner has passed if its summary says so, and it has not exited with a failure.
  /// REQUIRES: the first process has succeeded.
  Output other_output() const;

 private:
  Output& output_of(int process);
  bool has_passed(int runner) const;

  std::map<int, int> runners_;  // The outermost runner above each process, or the process itself.
  std::map<int, const RunnerSpec*> specs_;  // By the process id of the runner.
  std::map<int, Output> outputs_;  // By the process id of the running runner, or else at 0.
};

}  // namespace ordeal::tools
