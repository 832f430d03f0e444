#pragma once
// Generates all help texts from the tables of subcommands and codes.

#include <string>

#include "tools/core/cli/codes.hpp"
#include "tools/core/cli/subcommand.hpp"
#include "tools/core/support/environment.hpp"

namespace ordeal::tools {

/// Returns the text of `sim -h`: a description, the main workflow and pointers to further help.
std::string greeting(const Environment& env);
/// Returns the text of `sim help`, which adds the subcommands, variables and exit codes.
std::string full_help(const Environment& env);
/// Returns the text of `sim COMMAND -h`.
std::string short_command_help(const Subcommand& command);
/// Returns the text of `sim COMMAND --help`.
std::string command_help(const Subcommand& command);
/// Returns the text of `sim help CODE`.
std::string code_help(const CodeText& code, const Environment& env);
/// Returns the Markdown text of reference/sim.md. Resets `terminal()` to its defaults.
std::string reference_markdown();

/// Prints `text`, which has no colors, to stdout in the locale's characters. Returns `ok`.
ExitCode print_plain(const std::string& text, Environment& env);

}  // namespace ordeal::tools
