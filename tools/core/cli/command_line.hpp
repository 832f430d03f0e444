#pragma once
// Parses the command line of one subcommand and calls its entry point. CLI11 does the parsing, but
// the error messages and the help are our own.

#include <optional>

#include "tools/core/cli/invocation.hpp"
#include "tools/core/support/result.hpp"

namespace ordeal::tools {

/// Runs `command` with the `arguments` that follow its name. Prints the help or a usage error
/// instead if the arguments ask for it or are invalid, and then loads no module. Prints an error
/// that the command returns.
ExitCode run_command(const Subcommand& command, const Args& arguments,
                     const protocols::ProtocolCatalog& specs, Environment& env);

/// Returns error CLI003 if an argument starts with a Unicode dash that resembles '-'. Arguments
/// after "--" are ignored.
Status reject_unicode_dashes(const Args& arguments);

}  // namespace ordeal::tools
