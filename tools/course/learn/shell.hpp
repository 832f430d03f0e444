#pragma once
// Runs short-lived helper commands for the course, such as a compiler or a hash tool.

#include <string>

namespace ordeal::tools {

struct ShellResult {
  std::string output;  ///< stdout, truncated after about 1 MiB
  /// True if the command exited with status 0.
  bool succeeded = false;
};

/// Runs `command` with sh and waits for it to exit.
ShellResult run_in_shell(const std::string& command);

}  // namespace ordeal::tools
