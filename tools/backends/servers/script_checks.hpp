#pragma once
// Finds the programs with which a script has performed a failed check. A script prints nothing for
// a check that it skips, so only these programs show that the check still runs.

#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "tools/backends/servers/command_programs.hpp"

namespace ordeal::tools {

/// Observes the processes of one test command.
class ScriptChecks {
 public:
  /// `programs` must outlive this object, and know each process during its callbacks.
  explicit ScriptChecks(const CommandPrograms& programs) : programs_(programs) {}

  /// These receive the callbacks of sim::process::Command that have the same names.
  void on_program_start(const sim::process::ExecutedProgram& program, int process);
  void on_file_read(const std::string& path, int) { files_read_.insert(path); }
  void on_file_created(const std::string& path, int) { files_created_.insert(path); }
  void on_output(std::string_view bytes, int process, bool is_visible);
  void on_child_exit(const sim::process::ChildExit& child);

  /// Returns the step_name() of the script of the `FAIL:` line with this `cause`, and of the
  /// program whose result it reports. If both are missing, it may return "check NAME", which stands
  /// for any line with a result of that check. "read FILE" stands for an input that the line names.
  /// Returns nothing if there has been no such line.
  std::optional<std::vector<std::string>> steps_of(const std::string& cause) const;
  /// Returns true if this result of steps_of(), from another run, has occurred.
  bool has_run(const std::string& step) const;
  /// Returns the announced skips that may concern the check `cause`; see GuardedTest::skips. If the
  /// check `has_steps` that show whether it has run, these are only the skips whose name fits it.
  std::vector<std::string> skips_of(const std::string& cause, bool has_steps) const;
  /// Likewise, for a failure without a `FAIL:` line. Returns those that share a word with `text`,
  /// or that one of its `steps` has printed before any check.
  std::vector<std::string> skips_about(const std::string& text,
                                       const std::vector<std::string>& steps) const;

 private:
  using NamePredicate =
      std::function<bool(const std::set<std::string>& name, const std::string& program)>;

  struct Skip {
    std::string line;
    std::string idle_step;  // The step_name() of its writer, if that has checked nothing before.
  };

  struct Process {
    bool has_checked = false;  // A child may have performed a check.
    bool has_output = false;
    std::set<std::string> failed_steps = {};
    // The latest children that may have performed a check, since the process last printed anything.
    std::vector<sim::process::ExecutedProgram> recent_steps = {};
    bool has_printed_since = false;  // `recent_steps` are from before that.
  };

  std::vector<std::string> skips_if(const NamePredicate& fits) const;
  std::string checking_step(int id, const std::string& line);
  bool has_read(const std::string& file) const;
  void read_lines(std::string_view bytes, int writer);
  void add_failed_check(const std::string& line, int writer);

  const CommandPrograms& programs_;
  std::map<int, Process> running_;
  std::set<std::string> steps_, passed_lines_, files_read_, files_created_;
  std::map<std::string, std::vector<std::string>> failed_;
  std::map<std::string, std::string> line_steps_;  // By cause, for the checks without programs.
  std::vector<Skip> skips_;
};

}  // namespace ordeal::tools
