#pragma once
// Distinguishes the failures of a test command that uses no test runner, such as a shell script or
// a Makefile.

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/process/host.hpp"
#include "tools/backends/supervisor/exit_cause.hpp"
#include "tools/core/run/test_names.hpp"

namespace ordeal::tools {

/// Records the folders in which targets have failed, because the Makefiles of several folders often
/// have a target with one name, and make does not always print its folder.
class MakeFolders {
 public:
  /// Notes the errors in `bytes` if their writer, `process` of `host`, is make.
  void add(std::string_view bytes, sim::process::Host& host, int process);
  /// Returns and forgets the first folder in which make has written `line`, or else "".
  std::string take(const std::string& line);

 private:
  std::multimap<std::string, std::string> folders_;  // By line.
};

/// Returns true for a line such as "FAIL: money lost", "[FAIL] money" or "checking... FAIL: money",
/// in any color.
bool is_failed_check(const std::string& line);

/// Returns the causes of the failed checks and targets in `output`, including the targets whose
/// errors `make` has ignored if `with_ignored` is set.
std::vector<ExitCause> printed_failures(std::string_view output, MakeFolders folders = {},
                                        bool with_ignored = false);

/// Returns printed_failures(), a further cause if a summary counts more failed checks, and the
/// exit_cause() unless those explain the exit.
/// `ends_with_message` is true if the last line was written to standard error just before the exit.
std::vector<ExitCause> script_failures(sim::process::ExitStatus status, std::string_view output,
                                       bool ends_with_message, const MakeFolders& folders = {});

/// Returns true if `program` is `make`, and its own `output` shows a failed target after which
/// other targets may not have run.
bool has_make_stopped(const sim::process::ExecutedProgram& program, std::string_view output);

/// Returns the items of each `FAIL:` line in `output` that may list several checks, as in
/// "FAIL: a; b", by the cause of that line. Each item has the cause that it would have alone.
std::map<std::string, std::vector<ExitCause>> listed_checks(std::string_view output);

/// Returns the number of failures that a summary after the last `FAIL:` line counts, or else 0.
std::uint64_t counted_failures(const std::vector<std::string>& lines);

/// Returns true if `lines` are all the output of a `make` that has had nothing to do.
bool is_idle_make(const std::vector<std::string>& lines);

/// Returns true if `name`, a file name or a path, is that of GNU Make.
bool is_make(const std::string& name);

/// Returns true if `cause`, which may be a pattern, is that of a `FAIL:` line.
bool is_check_cause(const std::string& cause);

/// Makes GNU Make 4.0 and later pass the names of each target and of its first 200 prerequisites to
/// its recipe, for recipe_of().
void request_target_names(sim::process::Command& command);

struct FailedStep {
  sim::process::ExitStatus status;
  ExitCause exit;
  ExitCause message = {};  ///< The cause that the end of its output gives, if any.
  std::string name = {};   ///< Its request_name(), if it has exited by itself.
};
/// By a name such as "SIGSEGV of test_money".
using FailedSteps = std::map<std::string, FailedStep>;

/// Appends the causes of `steps`, unless `causes` has them or their messages already.
void add_steps(std::vector<ExitCause>& causes, const FailedSteps& steps);

/// Gives a step the key of `target`, with its own name as the site, if that `is_preferred`. The
/// step has that key if it fails alone.
void prefer_sites(ExitCause target, const std::function<bool(const ExitCause&)>& is_preferred,
                  FailedSteps& steps);

/// The failed line of a recipe.
struct RecipeLine {
  std::string name;      ///< The name of its failed program, or else its first words.
  bool is_test = false;  ///< It is named like a test.
};

struct Recipe {
  ExitCause target;                        ///< The cause that the failure of its target has.
  std::vector<std::string> prerequisites;  ///< The causes for its prerequisites.
  FailedSteps steps;                       ///< Those because of which the current line has failed.
  RecipeLine line;                         ///< Set if that has failed.
};

/// Returns the recipe of which `child` of `host` is a line, if any.
std::optional<Recipe> recipe_of(const sim::process::ChildExit& child, sim::process::Host& host);

}  // namespace ordeal::tools
