#pragma once
// Finds the failed checks that a program has printed itself before it has succeeded. It has then
// lost their results, unless it has retried them or has expected them to fail.

#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "tools/backends/servers/command_programs.hpp"

namespace ordeal::tools {

/// Observes the processes of one test command. The queries require that it has succeeded.
class LostChecks {
 public:
  /// `programs` must outlive this object, and know each process during its callbacks.
  explicit LostChecks(const CommandPrograms& programs) : programs_(programs) {}

  /// These receive the callbacks of sim::process::Command that have the same names.
  void on_program_start(const sim::process::ExecutedProgram& program, int process);
  void on_network_use(int process);
  void on_output(std::string_view bytes, int process);
  void on_child_exit(const sim::process::ChildExit& child);

  /// Returns the causes of the lost `FAIL:` lines, even redirected ones.
  std::set<std::string> causes() const;
  /// Returns `output` without the lines `not ok` of the checks that have been retried or expected.
  std::string without_recovered_tests(std::string_view output) const;

 private:
  using Step = std::vector<std::string>;  // A command line. Empty for the use of the network.
  struct Line {
    std::string text;
    int owner = 0;  // See CommandPrograms::owner_of().
    bool is_lost = true;
    std::optional<Step> retry = {};  // If the owner takes this step again, the line is not lost.
  };
  struct LastStep {
    Step step;
    bool is_utility = false;
  };

  void note_step(int owner, LastStep step);
  void add_line(const std::string& text, int process);

  const CommandPrograms& programs_;
  std::vector<Line> lines_;
  std::map<std::string, std::string> first_printers_;  // The name of the program, by line.
  std::map<int, LastStep> last_steps_;                 // By owner, since it has last slept.
};

}  // namespace ordeal::tools
