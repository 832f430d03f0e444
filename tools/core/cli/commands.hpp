#pragma once
// Declares the table of subcommands and all entry points of the command line. Most entry points are
// in modules, which the first call loads; see ordeal_command() in CMakeLists.txt.

#include <string>
#include <string_view>
#include <vector>

#include "tools/core/cli/invocation.hpp"
#include "tools/core/report/listing.hpp"
#include "tools/core/support/result.hpp"

namespace ordeal::tools {

/// Returns the groups of subcommands, in the order of `sim help`.
std::vector<CommandGroup> command_groups();
/// Returns the subcommands of all groups.
std::vector<const Subcommand*> commands();
/// Returns the subcommand called `name`, or null.
const Subcommand* find_command(std::string_view name);

// The groups. Each is defined in the file of its name.
CommandGroup simulation_commands();
CommandGroup analysis_commands();
CommandGroup system_commands();
CommandGroup project_commands();
CommandGroup reference_commands();

// The entry points of the subcommands. `run` is in the core; `serve` and `client` are in
// tools/commands/cluster; each other is in the folder of its name in tools/commands.
Result<ExitCode> cmd_check(const Invocation& call);
Result<ExitCode> cmd_client(const Invocation& call);
Result<ExitCode> cmd_cluster(const Invocation& call);
Result<ExitCode> cmd_compare(const Invocation& call);
Result<ExitCode> cmd_explain(const Invocation& call);
Result<ExitCode> cmd_export(const Invocation& call);
Result<ExitCode> cmd_fuzz(const Invocation& call);
Result<ExitCode> cmd_init(const Invocation& call);
Result<ExitCode> cmd_keep(const Invocation& call);
Result<ExitCode> cmd_learn(const Invocation& call);
Result<ExitCode> cmd_lint(const Invocation& call);
Result<ExitCode> cmd_maelstrom(const Invocation& call);
Result<ExitCode> cmd_new(const Invocation& call);
Result<ExitCode> cmd_open(const Invocation& call);
Result<ExitCode> cmd_record(const Invocation& call);
Result<ExitCode> cmd_replay(const Invocation& call);
Result<ExitCode> cmd_run(const Invocation& call);
Result<ExitCode> cmd_schema(const Invocation& call);
Result<ExitCode> cmd_serve(const Invocation& call);
Result<ExitCode> cmd_shell(const Invocation& call);
Result<ExitCode> cmd_shrink(const Invocation& call);
Result<ExitCode> cmd_teach(const Invocation& call);
Result<ExitCode> cmd_trace(const Invocation& call);
Result<ExitCode> cmd_ui(const Invocation& call);

// The parts of `sim replay` and `sim export` that need the tracer; see tools/commands/shell.
struct WatchedRun;
Result<ExitCode> debug_traced_programs(const Invocation& call, WatchedRun& run);
/// REQUIRES: for these two, `call` has --output.
Result<ExitCode> export_core(const Invocation& call);
Result<ExitCode> export_files(const Invocation& call);

/// Prints the topics of `sim list` that the core does not have: lattice, formats and runs.
/// REQUIRES: list_topic() has validated the positionals.
Result<ExitCode> cmd_list(const Invocation& call);

/// Returns the entry of `sim list protocols NAME`, with variants, settings and names for scripts.
ListEntry protocol_details(const protocols::ProtocolSpec& spec);

/// Returns the Markdown text of reference/atlas.md, which gives for each pair of consistency
/// models the smallest history that only one of them allows. Resets `terminal()` to its defaults.
std::string atlas_markdown();

/// Returns the Markdown text of the page reference/scenario_keys.md, with a table for each map.
std::string scenario_keys_markdown();

}  // namespace ordeal::tools
