#pragma once
// Reads the source of a script, to learn how it uses the exit status of a step. Its system calls do
// not show that: `a || a` and `a; a` make the same ones if `a` fails at first.

#include <optional>
#include <set>
#include <span>
#include <string>
#include <vector>

#include "sim/process/command.hpp"
#include "tools/backends/servers/test_reports.hpp"

namespace ordeal::tools {

/// Returns the first constant words of a command line, without its interpreter, options and
/// folders, e.g. "redis-cli get balance" or "money.sh".
std::string step_name(const sim::process::ExecutedProgram& program);

class ScriptSource {
 public:
  /// The source consists of the arguments of `interpreter` and the files that its process has read.
  /// It is empty unless that is a shell or Python.
  ScriptSource(const sim::process::ExecutedProgram& interpreter,
               const std::set<std::string>& paths_read, const FileReader& read_file);

  /// Returns true if the exit status of `step` decides whether the script runs it again.
  bool may_retry(const sim::process::ExecutedProgram& step) const;
  /// Returns true if a failure of `step` fails a shell script without a message, wherever that runs
  /// it: by `set -e`, `step || exit 1` or `step || status=1`.
  bool fails_silently_with(const sim::process::ExecutedProgram& step) const;
  /// Returns true if a shell script runs `step` only on its way to a `FAIL:` line.
  bool runs_only_after_failure(const sim::process::ExecutedProgram& step) const;
  /// Returns true if the `output` of a shell script has a message after which it records a failure,
  /// as in `echo "wrong total"; status=1`, and that is not a part of a check with a `FAIL:` line.
  bool has_unmarked_failure(const std::string& output) const;

 private:
  // A pipeline or a simple command of a shell.
  struct Statement {
    std::string text;            // Without the keywords and brackets before it.
    std::string keyword;         // "if", "elif", "while", "until" or "!" if it is a condition.
    std::string connector;       // The "&&" or "||" after it, if any.
    std::string function;        // The name of the function that contains it, if any.
    int depth = 0;               // The number of branches and groups that contain it.
    bool begins_branch = false;  // It follows "else".

    bool is_in_loop_condition() const { return keyword == "while" || keyword == "until"; }
  };

  void add_statement(std::string text, std::string connector);
  std::set<std::size_t> calls_of(const sim::process::ExecutedProgram& step) const;
  std::optional<std::size_t> repetition_of(std::size_t call,
                                           const std::set<std::size_t>& calls) const;
  std::vector<std::size_t> mentions_of(const sim::process::ExecutedProgram& step) const;
  std::span<const Statement> branch_of(std::size_t index) const;
  bool reports_failure(std::span<const Statement> branch, bool follows_calls = true) const;
  bool has_statement(const LogPattern& pattern) const;
  bool decides_repetition(std::size_t call, const std::set<std::size_t>& calls) const;

  std::string python_text_;
  std::vector<Statement> statements_;
  std::string function_;  // The rest describes the end of `statements_`.
  int function_depth_ = 0;
  int depth_ = 0;
  int open_subshells_ = 0;
  bool is_at_else_ = false;
};

}  // namespace ordeal::tools
