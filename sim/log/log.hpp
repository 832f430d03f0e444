#pragma once
// Writes the log of this process to standard error. The log never affects a trace or a verdict.
// spdlog is used only in log.cpp, because its headers take seconds to compile.

#include <string_view>

namespace ordeal::sim::real {

enum class Severity { debug, info, warning, error };

/// Binds the log to the current standard error, even if that is redirected later. The first
/// write_log() also does this.
void open_log();

/// Prints `line` with the time of day, the process id and the severity.
/// REQUIRES: text from outside the program has been escaped.
void write_log(Severity severity, std::string_view line);

}  // namespace ordeal::sim::real
