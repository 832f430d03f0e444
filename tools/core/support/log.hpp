#pragma once
// Diagnostic logging to standard error, enabled by `-v` and `-vv`. The log describes the work of
// `sim` itself: workers, files, subprocesses and drivers. It never affects a trace or a verdict.

#include <sstream>
#include <string>
#include <vector>

namespace ordeal::tools {

enum class LogLevel {
  off,    ///< the default
  info,   ///< `-v`: steps that happen a few times per command
  debug,  ///< `-vv`: also steps that happen for each seed, file or connection
};

/// Sets the most detailed level that is printed. Processes forked later inherit it.
/// REQUIRES: no other thread is logging.
void set_log_level(LogLevel level);

/// Returns true if messages of `level` are printed.
bool is_logged(LogLevel level);

/// Prints one line with the wall-clock time, the process id and the level. Control characters
/// are escaped.
/// REQUIRES: is_logged(level).
void write_log(LogLevel level, const std::string& message);

/// Returns the arguments of a command separated by spaces, for a log message.
std::string command_for_log(const std::vector<std::string>& command);

/// Logs the concatenation of `parts`, each formatted by operator<<, if `level` is printed.
template <class... Parts>
void log_at(LogLevel level, const Parts&... parts) {
  if (!is_logged(level)) return;
  std::ostringstream message;
  (message << ... << parts);
  write_log(level, message.str());
}

template <class... Parts>
void log_info(const Parts&... parts) {
  log_at(LogLevel::info, parts...);
}

template <class... Parts>
void log_debug(const Parts&... parts) {
  log_at(LogLevel::debug, parts...);
}

}  // namespace ordeal::tools
