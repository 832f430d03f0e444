#pragma once
// Parses a subcommand's arguments and reports usage errors.

#include <string>

#include "tools/core/cli/command_line.hpp"
#include "tools/core/support/environment.hpp"
#include "tools/core/support/exit_code.hpp"

namespace ordeal::tools {

/// Parses a subcommand's arguments. Returns true if the command should proceed. Returns false, with
/// `exit` set, after printing help or an error.
bool read_arguments(CommandLine& line, const std::vector<std::string>& arguments, Environment& env,
                    ExitCode& exit);

}  // namespace ordeal::tools
