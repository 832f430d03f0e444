#pragma once
// Finds the failed checks that a program has printed itself before it has succeeded. It has then
// lost their results, unless it has retried them or has expected them to fail.

#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>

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
  struct Printer {
    std::optional<ScriptSource> source;
    std::map<std::string, Check> checks;  // By the cause of a `FAIL:` line, or by a line of TAP.
  };

  void add_line(const std::string& line, int owner, bool is_visible);
  std::optional<std::size_t> tolerance_of(const std::string& line, int owner);

  const CommandPrograms& programs_;
  std::map<int, Printer> printers_;                    // By CommandPrograms::owner_of().
  std::map<std::string, std::string> first_printers_;  // The name of the program, by check.
};

}  // namespace ordeal::tools
