#pragma once
// Finds the failed steps that a script has retried, as in `pytest || pytest --lf`. A script that
// runs its tests twice and discards the first status has not retried them.

#include <cstddef>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/process/command.hpp"
#include "tools/backends/servers/passed_runners.hpp"
#include "tools/backends/servers/script_source.hpp"
#include "tools/backends/servers/test_reports.hpp"

namespace ordeal::tools {

/// A retry has an option that selects the tests that have failed. Or it repeats a step that has
/// never passed, because of its exit status, and no file has been written in between.
class RetriedSteps {
 public:
  explicit RetriedSteps(FileReader read_file) : read_file_(std::move(read_file)) {}

  /// These receive the callbacks of sim::process::Command that have the same names.
  void on_program_start(const sim::process::ExecutedProgram& program, int process, int parent);
  void on_file_read(const std::string& path, int process);
  void on_redirected_output(std::string_view bytes, int process);
  void on_output(std::string_view bytes, int process);
  void on_file_created(const std::string& path, int process);
  void on_child_exit(const sim::process::ChildExit& child);

  bool empty() const { return retried_.empty(); }
  /// Returns true if each step has been repeated with its own arguments until it has succeeded.
  bool have_succeeded() const;
  /// Returns the causes of the `FAIL:` lines, even redirected ones, of the failed steps whose
  /// status is lost: their script never reads the status, or repeats the step unconditionally.
  /// REQUIRES: the command has succeeded.
  std::set<std::string> lost_checks() const;
  /// Returns the output and the reports of the command, without those of the retried steps.
  /// REQUIRES: `text` is all that on_output() has received.
  PassedRunners::Output other_output(std::string_view text) const;

 private:
  struct Step {
    sim::process::ExecutedProgram program;  // The first of its process.
    std::set<int> processes = {};  // Those of its descendants and itself that have had output.
    std::string redirected_output = {};        // Written by `processes`.
    std::set<std::string> failed_checks = {};  // Also those of its failed children.
    sim::Duration ended = {};
    bool has_written_file = false;
    bool is_latest = true;       // Its script has only waited since.
    bool has_same_files = true;  // Neither its script nor another step has written a file since.
    bool is_repeated = false;
    bool has_failed_again = false;  // In its latest repetition.
  };
  struct Script {
    sim::process::ExecutedProgram program;
    int process = 0;
    std::set<std::string> paths_read = {};
    bool has_repeated_pass = false;
    std::set<std::string> lost_checks = {};
    std::vector<Step> failed = {};
    std::vector<sim::process::ExecutedProgram> passed = {};
  };

  void begin_step(const sim::process::ExecutedProgram& program, Script& script);
  ScriptSource source_of(const Script& script) const;
  void note_failed_checks(std::string_view bytes, int process);
  void note_repetition(const sim::process::ExecutedProgram& program, bool has_failed);

  FileReader read_file_;
  std::set<int> copiers_;  // The processes that may show the redirected output of a step.
  std::vector<std::pair<int, std::size_t>> writes_;  // The process and the size of each.
  std::map<std::string, int> reports_;               // The process that has created each last.
  std::map<int, Step> running_;                      // These two are by process id.
  std::map<int, Script> scripts_;
  std::vector<Step> retried_;
  std::set<std::string> lost_checks_;  // Those of the scripts that have ended.
};

}  // namespace ordeal::tools
