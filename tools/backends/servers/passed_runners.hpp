#pragma once
// Sets aside the output of the test runners that have passed, and of those that have not ended
// their run, whose events name their failures. The tests of such a runner may print or write
// anything, including the failures of other runners.

#include <map>
#include <set>
#include <string>
#include <string_view>

#include "tools/backends/servers/runner_events.hpp"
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
  void on_redirected_output(std::string_view bytes, int process);
  void on_child_exit(const sim::process::ChildExit& child);
  /// Receives the events that RunnerProgress::on_event() accepts.
  void on_event(const RunnerEvent& event, int process);

  /// Returns true if a runner has begun a run, and has not ended it.
  bool has_unended_run() const;
  /// Returns the output of the command, without that of those runners and of their descendants. A
  /// runner has passed if its events say so, or if its summary does and it has not exited with a
  /// failure. The lines that a program such as `tee` has copied from them are omitted too.
  Output other_output() const;

 private:
  struct Runner {
    const RunnerSpec* spec = nullptr;  // Null if a script calls it; only its runs then count.
    RunnerState state = {};
    Output output = {};
    std::string redirected = {};       // Its own, and that of the files of `node --test`.
    std::set<int> running_files = {};  // The processes of `node --test` that are within a run.

    bool is_set_aside() const;
  };

  Output& output_of(int process);
  void end(int runner, bool has_passed);

  std::map<int, int> owners_;  // The outermost runner above each process, or the process itself.
  std::map<int, Runner> runners_;  // By process id.
  Output other_;
  std::string redirected_;   // By the runners that have passed.
  std::string failed_text_;  // The part of `other_` that the other runners have written themselves.
};

}  // namespace ordeal::tools
