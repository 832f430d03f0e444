#pragma once
// Finds the checks of a test program that its known failures may hide. The program fails anyway,
// so its exit code does not show whether a check without a message has failed too.

#include <functional>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "tools/backends/servers/compiled_source.hpp"
#include "tools/backends/servers/control_facts.hpp"

namespace ordeal::tools {

struct FailedProgram {
  /// A child that has failed without a `FAIL:` line.
  struct Step {
    sim::process::ExecutedProgram program;
    bool is_last = false;  ///< No `FAIL:` line has followed it.
  };

  sim::process::ExecutedProgram program;
  std::set<std::string> paths_read;
  std::string output;
  std::optional<sim::process::ExitStatus> status;  ///< Unset if it has not ended in time.
  std::vector<Step> failed_steps;
};

struct HiddenChecks {
  /// Returns true if the run itself shows another failure, and not only the source.
  bool is_observed() const { return has_unmarked_message || silent_step; }
  /// Returns a program or a condition that may have failed a script without any message.
  std::optional<std::string> silent_check() const {
    return silent_step ? silent_step : silent_condition;
  }
  void add(const HiddenChecks& other);

  ForcedChecks forced;                          ///< The edits with which the known checks pass.
  std::optional<std::string> silent_condition;  ///< The source of a check that prints nothing.
  std::optional<std::string> silent_step;       ///< The name of a step that has failed the script.
  bool has_unmarked_message = false;            ///< See ScriptSource::has_unmarked_failure().
  /// The name of a compiled program, if neither its output nor its source shows its other checks.
  std::optional<std::string> program_without_source;
};

/// `known_lines` are the known `FAIL:` lines of the command. Without `list_folder`, no compiled
/// program has a source.
HiddenChecks checks_hidden_by_lines(const FailedProgram& failed,
                                    const std::set<std::string>& known_lines,
                                    const FileReader& read_file, const FolderLister& list_folder);

/// Likewise, for a program without `FAIL:` lines. `messages` are the lines of its output that give
/// the causes of known failures, such as "ERROR: the banner is wrong". Summaries are ignored.
HiddenChecks checks_hidden_by_messages(FailedProgram failed, std::set<std::string> messages,
                                       const FileReader& read_file,
                                       const FolderLister& list_folder);

}  // namespace ordeal::tools
