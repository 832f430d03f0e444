#pragma once
// Records the steps of a script or of `make` that crash, or fail without a message. The command's
// own status does not show which programs have failed, or may not show their failures at all.

#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>

#include "tools/backends/servers/check_marks.hpp"
#include "tools/backends/servers/command_programs.hpp"
#include "tools/backends/servers/script_failures.hpp"

namespace ordeal::tools {

/// Returns true for a shell or a utility, unless it is a file of the project.
bool is_standard_utility(const sim::process::ExecutedProgram& program);
/// Returns true for `diff`, `cmp` and `grep`.
bool compares(const sim::process::ExecutedProgram& program);
/// Returns true if `program` is named like a test, or is in a folder such as "tests".
bool is_test_step(const sim::process::ExecutedProgram& program);
/// Describes a step that has ended with `status` after this `output`.
FailedStep step_named(const std::string& cause, sim::process::ExitStatus status,
                      const std::string& output);

/// A failed step whose script has recorded that for its exit code, or that is named like a test.
struct RecordedStep {
  FailedStep failure;
  std::vector<std::string> arguments;
  bool has_no_other_effect = false;  ///< Its status changes only the exit code and some messages.
  bool is_certain = true;            ///< The source of its script shows the record.
  ExitCause announcement = {};  ///< The cause that the script's message about it gives, if any.
};

/// Shows where a program has failed if its exit code does not.
struct ExitSites {
  void add(const ExitSites& other);

  std::map<std::string, RecordedStep> steps;  ///< By their keys in StepFailures::fatal().
  std::vector<CheckMark> marks;               ///< Except those about `steps`.
  std::set<std::string> programs;  ///< The request_name() of each step with one of these sites.
  /// If the script stops at its first failure: the name of its last step, or "after" and that name
  /// if the step has succeeded. SilentChecks::failed follows it.
  std::string last_step;
  std::vector<std::string> suspects = {};  ///< See SilentChecks.
};

/// Observes the processes of one test command. A step is left out if a `FAIL:` line names its
/// failure. An exit code counts only if the script has recorded several failures, as in
/// `for t in *; do $t || rc=1; done`. Each of the printed_errors() of a program counts as a step.
class StepFailures {
 public:
  /// `programs` must outlive this object, and know each process during its callbacks.
  explicit StepFailures(const CommandPrograms& programs) : programs_(programs) {}

  /// These receive the callbacks of sim::process::Command that have the same names.
  void on_program_start(const sim::process::ExecutedProgram& program, int process);
  void on_output(std::string_view bytes, int process, bool is_visible);
  /// Returns the steps because of which `child` has failed.
  FailedSteps on_child_exit(const sim::process::ChildExit& child);

  /// Returns true if a step has crashed with this cause, and its script has not expected that.
  bool contains(const std::string& cause) const { return all_.contains(cause); }
  /// Returns the crashes, the failed assertions, and the failures of runners and of steps that are
  /// named like tests, whose script never tests their status. REQUIRES: the command has succeeded.
  FailedSteps lost() const;
  /// Returns the steps that are named like tests, and have failed in their last run although their
  /// script does not test their status.
  const std::set<std::string>& failed_tests() const { return failed_tests_; }
  /// Returns true if the last run of a filter at this site has failed, or that of every step there;
  /// see ExitSites.
  bool has_failed_at(const std::string& site) const;
  /// Returns true if the last run of a step has ended with this cause, at a location in its source.
  bool has_failed_with(const std::string& cause) const;
  /// Returns true if `output` ends with that of a step whose script requires it to fail.
  bool ends_with_expected_failure(std::string_view output) const {
    return !expected_output_.empty() && output.ends_with(expected_output_);
  }
  /// Returns the steps because of which the command has ended with `status`.
  FailedSteps fatal(sim::process::ExitStatus status) const;
  /// Returns the line of a recipe that has failed last.
  const RecipeLine& last_line() const { return last_line_; }
  /// Sets the site of each target in `causes` to the name of the line at which make has reported
  /// it.
  void locate_targets(std::vector<ExitCause>& causes) const;
  /// Locates a silent check only if the exit `code` is given. REQUIRES: the command has failed.
  ExitSites exit_sites(std::optional<int> code = {}) const;
  /// Returns the heading and the step before each `FAIL:` line with this cause, if that does not
  /// name its check. Returns no sites for any other line.
  std::set<std::string> sites_of_check(const std::string& cause) const;
  /// Returns true if the command's `status` only passes one of those on.
  bool is_passed_on(sim::process::ExitStatus status) const;

 private:
  struct Outcome {
    bool has_passed = false;  // In the last run.
    bool is_filter = false;   // It compares the output of the step before it.
    std::string cause = {};   // Empty unless its output shows where it has failed.
  };

  struct RecentStep {
    sim::process::ExecutedProgram program;
    std::string site;  // See ExitSites::last_step.
    std::vector<std::string> suspects = {};
    bool has_ended_script = false;
  };

  struct Process {
    bool passes_on(sim::process::ExitStatus status) const;

    std::string output, visible_output;  // Only their ends.
    FailedSteps failures;                // The crashes of its steps, and those that they pass on.
    FailedSteps unnoticed_crashes;       // Those of `lost` that no message of it can concern.
    FailedSteps latest;                  // Those of its last step, until a `FAIL:` line names them.
    std::map<std::string, RecordedStep> recorded;
    // The sites of the other failed children, by their arguments, until they succeed.
    std::map<std::vector<std::string>, ExitSites> inherited;
    std::vector<RecentStep> recent_steps;
    std::vector<sim::process::ExecutedProgram> failed_filters;  // See ScriptExit.
    std::string heading;
    std::size_t heading_end = 0;  // The part of `output` before it has been searched for headings.
    std::set<std::string> announcements;  // The lines after `recorded` steps.
    std::optional<std::size_t> step_end;  // The position of the next one in `visible_output`.
    bool has_stopped = false;             // Any further steps only clean up.
    // The last child that has failed. Utilities count only if this process is make.
    std::optional<RecipeLine> last_failure;
    FailedSteps lost;  // They count only if it succeeds.
    bool has_redirected_output = false;
    bool has_failed_check = false;
    bool has_failed_child_check = false;
    bool has_recorded_failure = false;
    bool ends_with_failure = false;  // Only successful utilities have run since the last one.
    bool exits_at_failure = false;   // Its source then ends it, as in `step || exit 1`.
  };

  // A script that fails for another reason may have tolerated those of its steps.
  FailedSteps fatal(const Process& process, int id, sim::process::ExitStatus status) const;
  std::optional<std::string> note_crash(const sim::process::ChildExit& child, const Process& step,
                                        int script);
  void note_message(std::string_view message, int id, bool is_visible);
  void note_failure(const sim::process::ChildExit& child, const Process& step, int script);
  void note_exit(const sim::process::ChildExit& child, const Process& step, int script);
  static std::string site_after(const sim::process::ExecutedProgram& step) {
    return "after " + request_name(step);
  }
  void note_outcome(const sim::process::ChildExit& child, const Process& step, int script);
  void note_sites(const sim::process::ChildExit& child, const Process& step, int script);
  void note_check(const std::string& line, int id);
  const RecentStep* last_step(const Process& process, int id) const;
  ExitSites sites_of(const Process& process, int id, std::optional<int> code) const;
  SilentChecks silent_checks(const Process& process, int id, int code,
                             const RecentStep* last) const;

  const CommandPrograms& programs_;
  std::map<int, Process> running_;  // By CommandPrograms::owner_of().
  std::set<std::string> all_, failed_tests_;
  FailedSteps lost_;
  // By site, and then by the arguments of the step.
  std::map<std::string, std::map<std::vector<std::string>, Outcome>> outcomes_;
  std::map<std::string, std::set<std::string>> check_sites_;  // By cause.
  std::string expected_output_;                               // See ends_with_expected_failure().
  RecipeLine last_line_;
  std::multimap<std::string, std::string> target_lines_;  // By the cause, without its folder.
};

}  // namespace ordeal::tools
