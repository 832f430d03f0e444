#pragma once
// Runs short-lived helper commands for the course, such as a compiler or a hash tool.

#include <string>

namespace ordeal::tools {

struct ShellRun {
  std::string output;  ///< stdout, truncated after about 1 MiB
  /// True if the command exited with status 0.
  bool is_good = false;
};

/// Runs `command` with sh and waits for it to exit.
ShellRun run_in_shell(const std::string& command);

}  // namespace ordeal::tools
