#pragma once
// Parses a subcommand's arguments and reports usage errors.

#include <string>

#include "tools/cli/command_line.hpp"
#include "tools/cli/exit_code.hpp"
#include "tools/cli/surroundings.hpp"

namespace ordeal::tools {

/// Prints "error[CLI001]: ..." to stderr, followed by `usage` unless it is empty. Returns
/// `ExitCode::usage`.
ExitCode report_usage_error(const UsageError& error, const std::string& usage, const Style& style,
                          Environment& env);

/// Parses a subcommand's arguments. Returns true if the command should proceed. Returns false, with
/// `exit` set, after printing help or an error.
bool read_arguments(CommandLine& line, const std::vector<std::string>& arguments,
                    Environment& env, ExitCode& exit);

/// Returns `word` quoted for a shell, or unchanged if it needs no quoting.
std::string shell_word(const std::string& word);

}  // namespace ordeal::tools
