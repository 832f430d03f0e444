#pragma once
// Finds the failed steps that a script has retried, as in `pytest || pytest --lf`. A script that
// runs its tests twice and discards the first status has not retried them.

#include <cstddef>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "sim/process/command.hpp"
#include "tools/backends/servers/passed_runners.hpp"
#include "tools/backends/servers/test_reports.hpp"

namespace ordeal::tools {

/// A retry has an option that selects the tests that have failed. Or it repeats a step that has
/// never passed, directly after it, in a script that tests an exit status.
class RetriedSteps {
 public:
  /// These receive the callbacks of sim::process::Command that have the same names. `read_file`
  /// resolves paths as `process` does.
  void on_program_start(const sim::process::ExecutedProgram& program, int process, int parent,
                        const FileReader& read_file);
  void on_output(std::string_view bytes) { position_ += bytes.size(); }
  void on_file_created(const std::string& path, int process);
  void on_child_exit(const sim::process::ChildExit& child);

  bool empty() const { return retried_.empty(); }
  /// Returns true if each retry has had the arguments of its step.
  bool are_repetitions() const;
  /// Returns the output and the reports of the command, without those of the retried steps.
  /// REQUIRES: `text` is all that on_output() has received.
  PassedRunners::Output other_output(std::string_view text) const;

 private:
  struct Step {
    sim::process::ExecutedProgram program;  // The first of its process.
    std::size_t begin = 0;                  // Its part of the output.
    std::size_t end = 0;
    std::size_t first_report = 0;  // Its part of `reports_`.
    std::size_t last_report = 0;
    bool is_latest = true;  // Its script has only waited since.
    bool is_repeated = false;
  };
  struct Script {
    bool tests_status = false;
    std::vector<Step> failed = {};
    std::vector<sim::process::ExecutedProgram> passed = {};
  };

  void begin_step(const sim::process::ExecutedProgram& program, Script& script);

  std::size_t position_ = 0;
  std::vector<std::string> reports_;  // In the order of their creation.
  std::map<int, Step> running_;       // These two are by process id.
  std::map<int, Script> scripts_;
  std::vector<Step> retried_;
};

}  // namespace ordeal::tools
