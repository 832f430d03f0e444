#pragma once
// Reads the source of a script, to learn how it uses the exit status of a step. Its system calls do
// not show that: `a || a` and `a; a` make the same ones if `a` fails at first.

#include <optional>
#include <set>
#include <string>
#include <vector>

#include "sim/process/command.hpp"
#include "tools/backends/servers/control_facts.hpp"
#include "tools/backends/servers/python_statements.hpp"
#include "tools/backends/servers/silent_checks.hpp"
#include "tools/backends/servers/test_reports.hpp"

namespace ordeal::tools {

/// Returns the first constant words of a command line, without its interpreter, options and
/// folders, e.g. "redis-cli get balance" or "money.sh".
std::string step_name(const sim::process::ExecutedProgram& program);
/// Likewise, with the last word of the path of a URL, which step_name() omits if that has a port,
/// or with the field that `jq` reads.
std::string request_name(const sim::process::ExecutedProgram& program);

/// Returns true if the command `text` gives the program of `step` a constant argument that `step`
/// does not have.
bool has_other_argument(const std::string& text, const sim::process::ExecutedProgram& step);

struct RecordCount {
  std::size_t records = 0, calls = 0;
  bool has_other_effect = false;  ///< Further checks may depend on its status or its output.
};

class ScriptSource {
 public:
  /// The source consists of the arguments of `interpreter` and the files that its process has read.
  /// It is empty unless that is a shell or Python.
  ScriptSource(const sim::process::ExecutedProgram& interpreter,
               const std::set<std::string>& paths_read, const FileReader& read_file);

  const std::string& text() const { return text_; }

  /// Returns the words of the first statement that begins with `program`, or nothing.
  std::vector<std::string> command_of(const std::string& program) const;
  /// Returns true if the exit status of `step` decides whether the script runs it again.
  bool may_retry(const sim::process::ExecutedProgram& step) const;
  /// Returns true if the script never reads the exit status of `step`, as in `step || true`. It may
  /// still stop there, by `set -e` or an exception.
  bool discards_status_of(const sim::process::ExecutedProgram& step) const;
  /// Counts the calls of `step`, and those that note its failure, as in `step || rc=1`.
  RecordCount count_records_of(const sim::process::ExecutedProgram& step) const;
  /// Returns true if the script requires `step` to fail wherever it runs it, as in `! step` or
  /// `if step; then exit 1; fi`.
  bool expects_failure_of(const sim::process::ExecutedProgram& step) const;
  /// Returns true if the script is a shell that runs `step` in the foreground, and neither tests
  /// its status nor stops at its failure. A later step, or a later round of a loop, replaces the
  /// status.
  bool overlooks_failure_of(const sim::process::ExecutedProgram& step) const;
  /// Returns true if the output of `step` only goes through a program such as `tee`, and no other
  /// statement examines its copy.
  bool only_logs_output_of(const sim::process::ExecutedProgram& step) const;
  /// Returns true if the script waits for its background jobs, but only by a `wait` without
  /// operands, which always succeeds.
  bool discards_status_of_jobs() const;
  /// Returns true if a failure of `step` leads straight to an exit, as in `step || exit 1`.
  bool exits_after(const sim::process::ExecutedProgram& step) const;
  /// Like exits_after(), but includes `set -e`.
  bool ends_at(const sim::process::ExecutedProgram& step) const {
    return exits_after(step) || (stops_at(step) && discards_status_of(step));
  }
  /// Returns true if the script runs `step` only on its way to a `FAIL:` line or a failed exit, or
  /// in a trap.
  bool only_cleans_up(const sim::process::ExecutedProgram& step) const;
  /// Returns true if the script is a shell that keeps no failure for a later exit.
  bool stops_at_first_failure() const;
  /// Returns true if a failure of `step` directly decides the exit code: by exits_after(), by
  /// `set -e`, as the last statement, or through the variable of `exit`.
  bool exits_with(const sim::process::ExecutedProgram& step) const;
  /// Returns the line of `output` with which the script has announced its own exit, as in
  /// `echo "data was lost"; exit 1`. Neither a summary nor a line beside `not ok` counts.
  std::optional<std::string> exit_message(const std::string& output) const;
  /// Returns how often the script may print `line`, a `FAIL:` line or a line `not ok`, and rightly
  /// succeed. That is SIZE_MAX if it expects the failure, or retries the check and fails when it
  /// gives up. Returns nothing if it has no such message, and has thus only passed the line on.
  std::optional<std::size_t> tolerance_of(const std::string& line) const;
  /// Returns the parts of `line` that occur in the checks of the script, as in `grep -q PART` or
  /// `assert "PART" in output`. Each has a word other than "FAIL".
  std::vector<std::string> checked_parts_of(const std::string& line) const;
  /// Returns true if `step` runs in the background and no `wait` tests its exit status, or if it is
  /// a statement whose status is discarded. `step || true` shows that a failure is expected.
  bool leaves_unchecked(const sim::process::ExecutedProgram& step) const;
  /// Returns true if `set -e` ends the script when `step` fails, unless its status is tested.
  bool stops_at(const sim::process::ExecutedProgram& step) const;
  /// Returns true if a failure of `step` fails the script without a message, wherever that runs it:
  /// by `set -e`, or by a branch that only exits or records the failure. `is_last` is false if a
  /// `FAIL:` line has followed that failure, which thus has not ended the script.
  bool fails_silently_with(const sim::process::ExecutedProgram& step, bool is_last = true) const;
  /// Returns the source of a check that may have failed without any message or failed program, such
  /// as `[ $total = 9 ] || status=1`. The script has ended with the exit `code`, after an `output`
  /// with `FAIL:` lines.
  std::optional<std::string> silent_check(int code, const std::string& output) const;
  /// Returns the offsets in the last file at which a line ends a top-level command. Returns nothing
  /// unless the script has several checks that fail without a message, or may source some.
  std::vector<std::size_t> command_ends() const;
  /// Returns the checks without a message that may have caused `exit`.
  SilentChecks silent_checks(const ScriptExit& exit) const;
  /// Returns true if the script runs `step` only on its way to a `FAIL:` line.
  bool runs_only_after_failure(const sim::process::ExecutedProgram& step) const;
  /// Returns true if the `output` of the script has a message after which it records a failure,
  /// as in `echo "wrong total"; status=1`, and that is not a part of a check with a `FAIL:` line.
  bool has_unmarked_failure(const std::string& output) const;

  /// Returns the edits with which the checks that have printed these `FAIL:` lines pass. The edits
  /// may be invalid, because the source is not parsed completely.
  ForcedChecks force_checks(const std::set<std::string>& lines) const;

 private:
  class Forcing;
  class Recovery;
  class SilentCheckSearch;

  // A file, or an argument if `path` is empty.
  struct Part {
    std::string path, text;
    std::size_t begin = 0;  // Its position in the whole source, which has no carriage returns.
  };

  // A pipeline or a simple command of a shell.
  struct Statement {
    std::string text;            // Without the keywords and brackets before it.
    std::string keyword;         // "if", "elif", "while", "until" or "!" if it is a condition.
    std::string connector;       // The "&&" or "||" after it, if any.
    std::string function;        // The name of the function that contains it, if any.
    int depth = 0;               // The number of branches and groups that contain it.
    bool begins_branch = false;  // It follows "else" or the label of a case.
    bool is_negated = false;
    std::string source = {};  // The text as the user wrote it, which differs for Python.
    SourceRange range = {};
    // The last statement of the condition that decides whether this one runs.
    std::optional<std::size_t> condition = {};
    bool is_in_report = false;  // Its branch prints a `FAIL:` line unconditionally.
    bool is_silent = false;     // Under its condition, the script only sets variables or ends.

    bool is_message() const;
    bool is_in_loop_condition() const { return keyword == "while" || keyword == "until"; }
  };

  void add_statement(std::string text, std::string connector, const std::string& source,
                     SourceRange range);
  bool has_statement(const LogPattern& pattern) const;
  bool has_pipefail() const;

  // In script_source_retries.cpp.
  bool may_hold(const std::string& variable, const sim::process::ExecutedProgram& step) const;
  std::set<std::size_t> named_calls_of(const sim::process::ExecutedProgram& step) const;
  std::set<std::size_t> calls_of(const sim::process::ExecutedProgram& step) const;
  std::set<std::size_t> possible_calls_of(const sim::process::ExecutedProgram& step) const;
  std::set<std::size_t> calls_of_test_program(const sim::process::ExecutedProgram& step) const;
  std::optional<std::size_t> repetition_of(std::size_t call,
                                           const std::set<std::size_t>& calls) const;
  bool discards_statuses(const std::set<std::size_t>& calls) const;
  bool is_status_tested(std::size_t index) const;
  bool is_status_read_after_branch(std::size_t call) const;
  bool is_job_tested(std::size_t call) const;
  bool overwrites_status(std::size_t call, const std::set<std::size_t>& calls) const;
  bool decides_repetition(std::size_t call, const std::set<std::size_t>& calls) const;

  // In script_source_searches.cpp.
  bool has_consequence(std::size_t index) const;

  // In script_source_checks.cpp.
  void find_branches();
  std::optional<std::size_t> condition_of_branch(std::size_t index) const;
  std::vector<std::size_t> mentions_of(const sim::process::ExecutedProgram& step) const;
  bool is_else(std::size_t index) const;
  bool follows_failed_program(std::size_t index) const;
  std::set<std::string> status_variables() const;
  bool stops_at_errors() const;
  bool loses_status(std::size_t index, const sim::process::ExecutedProgram& step) const;
  bool repeats_reported_check(std::size_t index) const;
  bool may_have_ended_at(std::size_t index, const std::string& output) const;
  bool records_comparison(std::size_t index, const std::set<std::string>& written) const;
  bool counts_silent_success(std::size_t index) const;
  bool is_silent_exit(std::size_t index, int code) const;

  std::vector<std::string> environment_;
  bool is_python_ = false;
  std::string text_;  // The whole source.
  std::vector<Part> parts_;
  std::set<std::string> reporters_;  // "FAIL", "FAILED", and the functions that may print them.
  std::vector<Statement> statements_;
  std::string function_;  // The rest describes the end of `statements_`.
  int function_depth_ = 0;
  int depth_ = 0;
  int open_subshells_ = 0;
  bool is_at_else_ = false;
};

}  // namespace ordeal::tools
