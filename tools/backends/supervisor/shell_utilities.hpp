#pragma once
// Distinguishes the plumbing of a script from the programs that it runs.

#include <algorithm>
#include <string_view>

namespace ordeal::tools {

/// Returns true if the executable with this file name is a shell, an init process or a standard
/// utility. Such a program is not a server, and scripts use its exit code as a condition.
inline bool is_shell_utility(std::string_view name) {
  constexpr std::string_view kNames[] = {
      "[",         "ash",       "awk",   "bash",    "busybox", "cat",   "chmod",    "chown",
      "cmp",       "coreutils", "cp",    "cut",     "dash",    "date",  "dd",       "diff",
      "dumb-init", "expr",      "false", "find",    "flock",   "gawk",  "getent",   "grep",
      "head",      "id",        "kill",  "ln",      "logger",  "ls",    "mawk",     "mkdir",
      "mv",        "od",        "pgrep", "pidof",   "printf",  "ps",    "readlink", "rm",
      "rmdir",     "sed",       "seq",   "sh",      "sleep",   "sort",  "stat",     "sync",
      "tail",      "tee",       "test",  "timeout", "tini",    "touch", "tr",       "true",
      "wc",        "which",     "xargs", "zsh"};
  return std::ranges::contains(kNames, name);
}

inline bool is_shell(std::string_view name) {
  return name.ends_with("sh") && is_shell_utility(name);
}

/// Returns true for a shell or Python.
inline bool runs_scripts(std::string_view name) {
  return name.starts_with("python") || is_shell(name);
}

/// Returns true if the children of this program are steps of a script. Any other parent, such as
/// CTest, interprets its child's output itself.
inline bool runs_steps(std::string_view name) {
  return is_shell_utility(name) || runs_scripts(name) || name == "make";
}

}  // namespace ordeal::tools
