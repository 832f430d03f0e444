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
  void on_output(std::string_view bytes, int process, bool is_visible);
  void on_child_exit(const sim::process::ChildExit& child);

  /// Returns the causes of the lost `FAIL:` lines, even redirected ones.
  std::set<std::string> causes() const;
  /// Returns `output` without the lines `not ok` of the checks that have been retried or expected.
  std::string without_recovered_tests(std::string_view output) const;

 private:
  struct Check {
    bool is_lost() const { return tolerance && count > *tolerance; }

    std::optional<std::size_t> tolerance;  // See ScriptSource::tolerance_of().
    std::size_t count = 0;
  };
  // The code that a process runs, with the arguments and the files from which it was read.
  struct Code {
    std::vector<std::string> arguments;
    std::set<std::string> paths_read;
    ScriptSource source;
    std::vector<std::string> texts;
  };
  using Checks = std::map<std::string, Check>;  // By the cause of a `FAIL:` line, or a line of TAP.

  void add_line(const std::string& line, int owner, bool is_visible);
  const Code& code_of(int owner);
  bool is_expected(const std::string& line, int owner);
  std::optional<std::size_t> tolerance_of(const std::string& line, int owner);

  const CommandPrograms& programs_;
  std::map<int, Checks> printers_;                     // By CommandPrograms::owner_of().
  std::map<int, Code> codes_;                          // Likewise.
  std::map<std::string, std::string> first_printers_;  // The name of the program, by check.
};

}  // namespace ordeal::tools
