#pragma once
// Declares the subcommands of `sim`. The registry is in commands.cpp.

#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "protocols/common/room.hpp"
#include "tools/cli/command_line.hpp"
#include "tools/cli/exit_code.hpp"
#include "tools/cli/surroundings.hpp"

namespace ordeal::tools {

using Words = std::vector<std::string>;
using Rooms = std::vector<protocols::Room>;

/// Describes one subcommand. `run` receives the arguments that follow the subcommand's name.
struct CommandRow {
  std::string_view verb;
  std::string_view about;
  ExitCode (*run)(const Words& arguments, const Rooms& rooms, Surroundings& around);
  std::string (*help)();
};

std::span<const CommandRow> commands();

/// Returns the help text that explains the exit codes.
std::string_view exit_codes_text();

/// Returns the command reference in Markdown, as stored in docs/reference/sim.md.
std::string reference_page();

// Entry points and help texts. Each pair is defined in cmd_<verb>.cpp.
ExitCode cmd_run(const Words& arguments, const Rooms& rooms, Surroundings& around);
ExitCode cmd_replay(const Words& arguments, const Rooms& rooms, Surroundings& around);
ExitCode cmd_shrink(const Words& arguments, const Rooms& rooms, Surroundings& around);
ExitCode cmd_explain(const Words& arguments, const Rooms& rooms, Surroundings& around);
ExitCode cmd_trace(const Words& arguments, const Rooms& rooms, Surroundings& around);
ExitCode cmd_open(const Words& arguments, const Rooms& rooms, Surroundings& around);
ExitCode cmd_compare(const Words& arguments, const Rooms& rooms, Surroundings& around);
ExitCode cmd_keep(const Words& arguments, const Rooms& rooms, Surroundings& around);
ExitCode cmd_learn(const Words& arguments, const Rooms& rooms, Surroundings& around);
ExitCode cmd_teach(const Words& arguments, const Rooms& rooms, Surroundings& around);
ExitCode cmd_new(const Words& arguments, const Rooms& rooms, Surroundings& around);
ExitCode cmd_export(const Words& arguments, const Rooms& rooms, Surroundings& around);
ExitCode cmd_lint(const Words& arguments, const Rooms& rooms, Surroundings& around);
ExitCode cmd_list(const Words& arguments, const Rooms& rooms, Surroundings& around);
ExitCode cmd_record(const Words& arguments, const Rooms& rooms, Surroundings& around);
ExitCode cmd_check(const Words& arguments, const Rooms& rooms, Surroundings& around);
ExitCode cmd_maelstrom(const Words& arguments, const Rooms& rooms, Surroundings& around);
ExitCode cmd_version(const Words& arguments, const Rooms& rooms, Surroundings& around);
std::string run_help();
std::string replay_help();
std::string shrink_help();
std::string explain_help();
std::string trace_help();
std::string open_help();
std::string compare_help();
std::string keep_help();
std::string learn_help();
std::string teach_help();
std::string new_help();
std::string export_help();
std::string lint_help();
std::string list_help();
std::string record_help();
std::string check_help();
std::string maelstrom_help();
std::string version_help();

}  // namespace ordeal::tools
