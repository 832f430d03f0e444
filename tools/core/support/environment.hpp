#pragma once
// Describes the process environment of a command: standard streams, environment variables, terminal
// and installed data files.

#include <filesystem>
#include <functional>
#include <istream>
#include <optional>
#include <ostream>
#include <string>
#include <vector>

#include "tools/core/support/style.hpp"

namespace ordeal::tools {

struct Environment {
  std::istream& in;
  std::ostream& out;  ///< results
  std::ostream& err;  ///< progress, warnings and errors
  bool out_is_terminal = false;
  bool err_is_terminal = false;
  /// Returns the value of an environment variable, or nullopt if it is unset.
  std::function<std::optional<std::string>(const std::string& name)> variable;
  /// Directories of bundled data such as scenarios/ and docs/, in search order.
  std::vector<std::string> shared = {};
  Terminal terminal = {};
  bool no_exec = false;  ///< --no-exec was given: scenarios must not start external programs

  /// Returns true if the environment variable is set and nonempty.
  bool has(const std::string& name) const;
};

/// Returns the environment of the current process.
Environment process_environment();

/// Returns the output style. `color` is the argument of `--color`: auto, always or never. For auto,
/// `NO_COLOR` disables color; otherwise `CLICOLOR_FORCE` enables it; otherwise color is used if
/// `terminal` is true and `TERM` is not "dumb". Unicode symbols are used if the locale is UTF-8.
Style style_for(const Environment& env, const std::string& color, bool terminal);

/// Returns the path of a bundled file or directory such as "docs" or "templates/keeper". Empty if
/// it is not found.
std::filesystem::path find_shared(const Environment& env, const std::string& name);

/// Returns the number of hardware threads (at least 1), which is the number of processes a search
/// may use.
int processor_count();

}  // namespace ordeal::tools
