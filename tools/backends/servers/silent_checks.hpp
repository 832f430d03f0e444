#pragma once
// Finds the checks at which a script may have failed without a message, such as `[ $total = 9 ]`
// under `set -e`. They make no system call, so all of them give the same exit.

#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "sim/process/command.hpp"
#include "tools/backends/servers/python_statements.hpp"

namespace ordeal::tools {

/// The script of a shell, which gets one top-level command with each read. A shell reads a command
/// only after it has executed the previous one (POSIX, "Shell Command Language", section 2.10.2),
/// so its last read shows where it has ended.
struct ServedScript {
  /// Sets `text` and `ends`, unless the script is very long or cannot have several silent checks.
  void load(std::string contents);
  /// Returns at most `size` bytes from `offset` to the end of a command, and updates
  /// `last_command`.
  std::string_view read(std::size_t offset, std::size_t size);

  std::string path;
  int descriptor = 0;
  std::string text = {};
  std::vector<std::size_t> ends = {};  ///< The offset after each command.
  SourceRange last_command = {};
  bool is_served = false;  ///< It is reset at the end of `text`, because the file may have grown.
};

/// The observations about a script that has failed.
struct ScriptExit {
  int code = 1;
  /// Its last step, if the script stops at its first failure.
  std::optional<sim::process::ExecutedProgram> last_step = {};
  std::set<std::string> step_programs = {};  ///< The first word of the name of each recent step.
  /// The runs of `grep`, `diff` and `cmp` that have failed, and not succeeded since.
  std::vector<sim::process::ExecutedProgram> failed_filters = {};
  const ServedScript* script = nullptr;
};

/// Both members are empty unless several checks would give the same exit after the same step.
struct SilentChecks {
  std::string failed;                 ///< The source of the one that has failed, if that is known.
  std::vector<std::string> suspects;  ///< Otherwise, those that may have failed.
};

}  // namespace ordeal::tools
