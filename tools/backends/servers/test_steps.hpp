#pragma once
// Follows the child processes of a test command, so that a known test does not hide the failure of
// another step of its script. Both may well exit with 1.
//
// If all failures of a test runner are known, its parent sees the exit code 0. The script then goes
// on as it will after the fix, and its status concerns only the other steps.

#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "sim/process/host.hpp"
#include "tools/backends/servers/test_output.hpp"
#include "tools/backends/supervisor/exit_cause.hpp"

namespace ordeal::tools {

class TestSteps {
 public:
  /// Like read_test_output(), given the paths of the reports.
  using Reader = std::function<TestOutput(std::string_view, const std::set<std::string>& reports)>;

  /// `arguments` are those of the command.
  TestSteps(const std::vector<std::string>& arguments, Reader read,
            std::function<bool(const ReportedTest&)> is_known);

  void on_output(int process, std::string_view bytes);
  void on_piped_output(int process, std::string_view bytes);
  void on_report(int process, const std::string& path) { reports_[process].insert(path); }
  /// Returns true if the parent of `child` must see the exit code 0.
  bool on_exit(const sim::process::ChildExit& child);

  /// Adds the masked tests to `output`, in case a later step has replaced their report. Sets
  /// `has_failed_fast` if a runner had a fail-fast option.
  void complete(TestOutput& output) const;
  /// Returns the Python scripts that the command, or a step that has failed, has run directly.
  const std::set<std::string>& scripts() const { return scripts_; }
  /// Returns the status of the last runner whose exit code was masked.
  std::optional<sim::process::ExitStatus> masked_status() const { return masked_status_; }
  /// Returns the cause of a failure that the tests of `output` do not account for, if there is one.
  /// `status` and `output` are those of the whole command.
  std::optional<ExitCause> other_failure(sim::process::ExitStatus status,
                                         const TestOutput& output) const;

 private:
  struct Step {
    sim::process::ChildExit exit;
    std::string output;
  };

  bool is_gate(const sim::process::ChildExit& child) const;
  void note_options(const std::vector<std::string>& arguments);

  Reader read_;
  std::function<bool(const ReportedTest&)> is_known_;
  std::map<int, std::string> outputs_;  // The output of each running process, by id.
  std::map<int, std::string> piped_outputs_;
  sim::Duration masked_at_{};
  int youngest_writer_ = 0;
  int last_writer_ = 0;
  std::map<int, std::set<std::string>> reports_;  // By the process that has created them.
  bool stops_at_failure_ = false;
  std::set<std::string> scripts_;
  bool runs_node_tests_ = false;
  std::map<int, sim::Duration> last_failure_of_child_;  // By parent.
  std::optional<sim::process::ExitStatus> masked_status_;
  std::vector<ReportedTest> masked_tests_;
  std::set<std::string> masked_reports_;
  int masked_parent_ = 0;
  std::optional<int> gate_;          // The process; see is_gate().
  std::optional<Step> failed_step_;  // The last program, if it has failed and reported no test.
  std::map<int, sim::process::ExitStatus> dead_workers_;  // Node.js exits, by parent id.
  std::optional<sim::process::ExitStatus> lost_worker_;
};

}  // namespace ordeal::tools
