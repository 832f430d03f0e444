#pragma once
// Errors in the arguments of a command.

#include <string>

#include "tools/core/support/environment.hpp"
#include "tools/core/support/exit_code.hpp"

namespace ordeal::tools {

/// An error in the command line. It results in exit code 64.
struct UsageError {
  std::string code;  ///< e.g. "CLI001"
  std::string text;
};

/// Prints "error[CLI001]: ..." to stderr, followed by `usage` unless it is empty. Returns
/// `ExitCode::usage`.
ExitCode report_usage_error(const UsageError& error, const std::string& usage, const Style& style,
                            Environment& env);

}  // namespace ordeal::tools
