#pragma once
// Follows the child processes of a test command, so that a known test does not hide the failure of
// another step of its script. Both may well exit with 1.
//
// If all failures of a test runner are known, its parent sees the exit code 0. A step that checks
// the runner's results likewise gets the exit code for a passing suite. The script then goes on as
// it will after the fix, and its status concerns only the other steps. A script that ends with
// known `FAIL:` lines is treated like such a runner, and so is the recipe of a known target of
// make. A runner with a plugin masks its result itself; see RunnerEvent::Kind::mask. In a compiled
// runner, the tracer masks the result of the function that runs the tests.

#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "sim/process/host.hpp"
#include "tools/backends/servers/hidden_checks.hpp"
#include "tools/backends/servers/script_failures.hpp"
#include "tools/backends/servers/test_output.hpp"
#include "tools/backends/supervisor/exit_cause.hpp"

namespace ordeal::tools {

class TestSteps {
 public:
  /// Like read_test_output(), given the paths of the reports.
  using Reader = std::function<TestOutput(std::string_view, const std::set<std::string>& reports)>;

  /// `is_listed` returns true if `is_known` accepts a test with that name at any site. An empty
  /// name stands for any test. Without `list_folder`, no compiled program has a source.
  TestSteps(
      Reader read, FileReader read_file,
      std::function<bool(const protocols::ViolationKey&)> is_known,
      std::function<bool(const std::string&)> is_listed = [](const std::string&) { return false; },
      FolderLister list_folder = {});

  /// These receive the callbacks of sim::process::Command that have the same names.
  void on_program_start(const sim::process::ExecutedProgram& program, int process, int parent);
  void on_output(std::string_view bytes, int process);
  /// Receives the part of on_output() that is on standard error.
  void on_error_output(std::string_view bytes, int process);
  void on_redirected_output(std::string_view bytes, int process);
  void on_piped_input(std::string_view bytes, int process);
  void on_file_created(const std::string& path, int process);
  void on_file_read(const std::string& path, int process);
  /// Returns the exit code that the parent of `child` must see instead of the real one, if any.
  /// `recipe` is its recipe_of(), and `run` is RunnerProgress::failed_step().
  std::optional<int> on_exit(const sim::process::ChildExit& child,
                             const std::optional<Recipe>& recipe = {}, RunnerState run = {});

  /// Notes the end of the command's own process. `run` is RunnerProgress::failed_command().
  void on_main_exit(sim::process::ExitStatus status, RunnerState run);
  /// Notes that the command has not ended in time.
  void on_timeout();
  bool has_timed_out() const { return has_timed_out_; }

  /// Returns the results of Go, GoogleTest, Catch2 and doctest that a known test must not affect.
  static std::vector<sim::process::MaskedResult> compiled_results();
  /// Serves as Command::masks_result for those.
  bool masks_result(std::size_t index, const std::string& receiver, const std::string& caller,
                    int process);
  /// Notes that `process` has ended with `status`. Returns the status that it would have had
  /// without masks_result(), because `go test` and CTest discard the output of a success.
  sim::process::ExitStatus unmasked_status(int process, sim::process::ExitStatus status);

  /// Returns the failed tests that a running process has reported, unless it may have read them
  /// from another step.
  std::vector<ReportedTest> failures_of(int process) const;
  int first_process() const { return first_process_; }
  /// Returns the id of the process that has written the latest output.
  int last_writer() const { return last_writer_; }

  /// Adds the masked tests to `output`, in case a later step has replaced their report. Sets
  /// `has_failed_fast` if a runner had a fail-fast setting.
  void complete(TestOutput& output) const;
  /// Returns true if a failed target has kept any process of `make` from running the others.
  bool has_make_stopped() const;
  /// Returns the failures of the scripts and recipes whose exit codes were masked.
  const std::vector<ExitCause>& masked_causes() const { return masked_causes_; }
  /// Returns `output` without the lines of masked runners, and those that report masked_causes().
  std::string without_masked_lines(std::string_view output) const;
  /// Returns true if a line of the recipe of the target with this `cause` has ended.
  bool has_target_run(const std::string& cause) const { return targets_.contains(cause); }
  /// Returns true if such a line has failed.
  bool has_target_failed(const std::string& cause) const {
    return has_target_run(cause) && targets_.at(cause).has_failed;
  }
  /// Returns true if that recipe has run only because the failure of another was masked.
  bool has_failed_prerequisite(const std::string& cause) const {
    return has_target_run(cause) && targets_.at(cause).has_failed_prerequisite;
  }
  /// Returns true if another check may have failed without a `FAIL:` line.
  bool has_unmarked_failure() const { return has_observed_failure() || hidden_.silent_condition; }
  /// Likewise, but without the checks that only the source shows. This includes a program that has
  /// printed something and failed after the last such line.
  bool has_observed_failure() const { return has_failed_after_check_ || hidden_.is_observed(); }
  /// Returns true if a program has failed after a known `FAIL:` line.
  bool has_known_check() const { return has_known_check_; }
  /// Likewise, for a known message of another form.
  bool has_known_message() const { return has_known_message_; }
  /// Returns the arguments of the steps whose last run has failed so, unless their scripts have
  /// certainly stopped there or may have examined their output.
  const std::set<std::vector<std::string>>& known_steps() const { return known_steps_; }
  /// Describes the other checks of those programs.
  const HiddenChecks& hidden_checks() const { return hidden_; }
  /// Returns true if a runner that has masked its result has failed without a stated reason. It has
  /// another failure, or counts the failed tests in a way of its own.
  bool has_unexplained_exit() const { return has_unexplained_exit_; }
  /// Returns true if the exit code or the result of a runner has been masked.
  bool has_masked_runner() const { return masked_status_ || has_masked_result_; }
  /// Returns the status of the last runner whose exit code was masked.
  std::optional<sim::process::ExitStatus> masked_status() const { return masked_status_; }
  /// Returns the causes of the failures that the known tests of `output` do not account for.
  /// `status` and `output` are those of the whole command.
  std::vector<ExitCause> other_failures(sim::process::ExitStatus status,
                                        const TestOutput& output) const;
  /// Returns true if a script or a step has failed after it had read a masked runner's results, and
  /// it is unclear whether the known tests are the cause. `status` is that of the whole command.
  bool is_undecided(sim::process::ExitStatus status) const;

 private:
  struct SilentFailure {
    sim::process::ExecutedProgram program;
    std::size_t earlier_checks = 0;  // The value of `failed_check_count_` at its exit.
  };

  struct Process {
    sim::process::ExecutedProgram program;
    std::string output;
    std::string error_output;
    std::string redirected_output;
    std::string piped_input;
    std::set<std::string> reports;
    std::set<std::string> paths_read;
    // The children that have failed without a `FAIL:` line, by step_name().
    std::map<std::string, SilentFailure> silent_failures;
    RunnerState run;                         // Set at its exit.
    std::optional<std::string> epilogue;     // The output since its last run, if that is masked.
    std::set<std::string> masked_receivers;  // The functions that have seen a known subtest pass.
    // The failures of it or its failed descendants that no test explains.
    std::vector<ExitCause> final_causes;
    std::optional<std::size_t>
        failed_set_up;                  // The position of its test of GoogleTest in the output.
    bool has_begun_benchmarks = false;  // After known tests of Go.
    bool has_children = false;
    bool is_script = false;  // Set once a child has ended.
    sim::Duration last_failure_of_child{};
  };

  struct Target {
    bool has_failed = false;
    bool has_failed_prerequisite = false;
    std::optional<RecipeLine> known_line;  // It explains the later lines, other than tests.
    std::vector<ExitCause> failed_lines;
  };

  struct Step {
    sim::process::ChildExit exit;
    std::string output;
  };

  static bool is_about_failures(const std::string& line, const std::vector<ReportedTest>& tests);
  bool has_known_go_test(const Process& process) const;
  void note_fail_fast(const sim::process::ExecutedProgram& program, const Process& process);
  void note_failed_line(const Recipe& recipe, const sim::process::ChildExit& child, Target& target);
  std::optional<FailedProgram> failed_program(const Process& process,
                                              std::optional<sim::process::ExitStatus> status) const;
  bool note_known_messages(const Process& process, sim::process::ExitStatus status);
  void note_known_step(const sim::process::ChildExit& child, const Process& process);
  void note_unmarked_failure(const Process& script, std::optional<sim::process::ExitStatus> status);
  bool add_output(std::string_view bytes);
  bool are_known(const TestOutput& output) const;
  bool are_known(const std::vector<ExitCause>& causes) const;
  bool is_result(const std::string& text) const;
  std::string results_read_by(const Process& process) const;
  void add_results(const std::string& text);
  std::optional<int> mask_result_check(const sim::process::ChildExit& child,
                                       const Process& process);
  std::optional<int> mask_grep(const sim::process::ChildExit& grep, const std::string& results);
  std::optional<int> mask_script(const sim::process::ChildExit& child, const Process& process);
  std::optional<int> mask_step(const sim::process::ChildExit& child, const Process& process);
  std::optional<int> mask_recipe(const Recipe& recipe, const std::string& output);
  std::optional<int> mask_runner(const sim::process::ChildExit& child, const Process& process);
  std::optional<int> end_masked_run(const sim::process::ChildExit& child, const Process& process);
  void note_checks_beside_tap(Process& process, sim::process::ExitStatus status) const;
  void pass_on_final_causes(const sim::process::ChildExit& child, Process& process);
  void add_masked_run(const TestOutput& own, const Process& process,
                      sim::process::ExitStatus status);

  sim::process::ExecutedProgram command_;  // The current program of the first process.
  int first_process_ = 0;
  Reader read_;
  FileReader read_file_;
  FolderLister list_folder_;
  std::function<bool(const protocols::ViolationKey&)> is_known_;
  std::function<bool(const std::string&)> is_listed_;
  std::map<int, Process> processes_;  // The running ones, by id.
  std::set<std::string> created_files_;
  int youngest_writer_ = 0;
  int last_writer_ = 0;
  bool has_timed_out_ = false;
  bool stops_at_failure_ = false;
  bool has_make_stopped_ = false;
  bool has_make_failed_ = false;
  std::size_t failed_check_count_ = 0;  // The number of writes with a `FAIL:` line.
  bool has_failed_after_check_ = false;
  bool has_known_check_ = false;
  bool has_known_message_ = false;
  std::set<std::vector<std::string>> known_steps_;
  HiddenChecks hidden_;
  std::string recipe_output_;              // Since the last child of make has ended.
  std::set<std::string> failed_checks_;    // The `FAIL:` lines, including redirected ones.
  std::map<std::string, Target> targets_;  // Those whose recipes have run, by cause.
  std::vector<ExitCause> masked_causes_;
  std::multiset<std::string> masked_lines_;
  bool has_unexplained_check_ = false;  // A masked step has not mentioned a failed test.
  bool has_unexplained_exit_ = false;
  bool has_masked_result_ = false;  // In a compiled runner that has then succeeded.
  std::optional<sim::process::ExitStatus> masked_status_;
  std::vector<ReportedTest> masked_tests_;
  std::vector<ReportedTest> unmasked_tests_;  // The failures of the other runners.
  std::set<std::string> result_lines_;  // Written by masked runners, or derived from their output.
  bool has_script_read_results_ = false;  // By a failed script or a `grep` that prints.
  std::optional<Step> failed_step_;  // The last program, if it has failed and reported no test.
  std::optional<sim::process::ExitStatus> lost_worker_;  // See is_lost_worker().
};

}  // namespace ordeal::tools
