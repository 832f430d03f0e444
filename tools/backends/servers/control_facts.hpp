#pragma once
// Holds the data that passes between a run and its control runs; see control_runs.hpp.

#include <map>
#include <set>
#include <string>
#include <vector>

#include "sim/core/time.hpp"

namespace ordeal::tools {

/// Replaces a file of a node, or an argument of a test command, if it has the `original` text.
struct ScriptEdit {
  std::string path;  ///< Empty for an argument.
  std::string original, edited;

  bool operator==(const ScriptEdit&) const = default;
};

/// The changes that make the known checks of some scripts pass.
struct ForcedChecks {
  void add(const ForcedChecks& other);
  std::size_t size() const { return edits.size() + steps.size(); }

  std::vector<ScriptEdit> edits = {};
  /// The arguments of the steps whose failures the command does not see.
  std::set<std::vector<std::string>> steps = {};
  /// If false, the edited scripts may fail as a consequence of the known bug. They may, for
  /// example, go on where the original ones have stopped.
  bool is_exact = true;
};

/// The changes of a deployment for a control run.
struct ControlOptions {
  std::map<std::string, ForcedChecks> forced_checks = {};  ///< By the name of the test command.
  std::string probed_group;                                ///< See state_probe_phase.cpp.
  sim::Duration probe_time{};  ///< If not zero, the probe ends after this much of the workload.
};

struct ControlFacts {
  /// Counts the programs of an execution by step_name(), and its uses of the network under "".
  using Actions = std::map<std::string, std::size_t>;

  struct Command {
    bool has_passed = false;       ///< At least once, apart from known failures.
    bool has_known_check = false;  ///< It has printed a known `FAIL:` line.
    bool has_known_error = false;  ///< It has a known message of another form, or a known step.
    std::set<std::string> lines;   ///< The output of the executions that have either.
    /// The messages of its exits that no step explains, even if they are known. Empty for none.
    std::set<std::string> exit_messages;
    bool has_known_exit = false;  ///< A known entry accepts such an exit without any message.
    Actions actions;              ///< The maximum among its failed executions.
    /// The warnings about checks that only the source shows; see ScriptSource::silent_check().
    std::set<std::string> doubts;
    bool has_other_doubt = false;  ///< Its known failures may hide others for another reason.
    ForcedChecks forced;
  };

  std::map<std::string, Command> commands;  ///< By name.
  /// The warnings about the groups whose state command has printed the same before and after the
  /// workload, by group.
  std::map<std::string, std::string> unchanged_states;
  std::set<std::string> state_checks;  ///< The properties that lack only a change of those states.
  bool has_probed_state_changed = false;
};

/// Returns the name of the property that the known failures of a test command hide no others.
inline std::string hidden_steps_property(const std::string& command) {
  return command + ", past its known failure";
}

}  // namespace ordeal::tools
