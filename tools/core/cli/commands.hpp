#pragma once
// Declares the subcommands of `sim`. The registry is in commands.cpp.

#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "protocols/api/protocol_spec.hpp"
#include "tools/core/cli/command_line.hpp"
#include "tools/core/support/environment.hpp"
#include "tools/core/support/exit_code.hpp"

namespace ordeal::tools {

using Args = std::vector<std::string>;

/// Describes one subcommand. `run` receives the arguments that follow the subcommand's name.
struct CommandSpec {
  std::string_view verb;
  std::string_view about;
  ExitCode (*run)(const Args& arguments, const protocols::ProtocolCatalog& specs, Environment& env);
  std::string (*help)();
};

std::span<const CommandSpec> commands();

/// Returns the help text that explains the exit codes.
std::string_view exit_codes_text();

/// Returns the command reference in Markdown, as stored in docs/reference/sim.md.
std::string reference_markdown();

struct ValidatedScenario;
/// Loads one scenario for a command that runs real processes, and returns the result of `run`.
/// Reports an invalid scenario, and a SetupError that `run` throws.
ExitCode with_real_scenario(const std::string& name, const Args& sets,
                            const protocols::ProtocolCatalog& specs, Environment& env,
                            const std::function<ExitCode(const ValidatedScenario&)>& run);

// Entry points and help texts. Each pair is defined in cmd_<verb>.cpp.
ExitCode cmd_run(const Args& arguments, const protocols::ProtocolCatalog& specs, Environment& env);
ExitCode cmd_fuzz(const Args& arguments, const protocols::ProtocolCatalog& specs, Environment& env);
ExitCode cmd_replay(const Args& arguments, const protocols::ProtocolCatalog& specs,
                    Environment& env);
ExitCode cmd_shrink(const Args& arguments, const protocols::ProtocolCatalog& specs,
                    Environment& env);
ExitCode cmd_explain(const Args& arguments, const protocols::ProtocolCatalog& specs,
                     Environment& env);
ExitCode cmd_trace(const Args& arguments, const protocols::ProtocolCatalog& specs,
                   Environment& env);
ExitCode cmd_open(const Args& arguments, const protocols::ProtocolCatalog& specs, Environment& env);
ExitCode cmd_ui(const Args& arguments, const protocols::ProtocolCatalog& specs, Environment& env);
ExitCode cmd_compare(const Args& arguments, const protocols::ProtocolCatalog& specs,
                     Environment& env);
ExitCode cmd_keep(const Args& arguments, const protocols::ProtocolCatalog& specs, Environment& env);
ExitCode cmd_learn(const Args& arguments, const protocols::ProtocolCatalog& specs,
                   Environment& env);
ExitCode cmd_teach(const Args& arguments, const protocols::ProtocolCatalog& specs,
                   Environment& env);
ExitCode cmd_new(const Args& arguments, const protocols::ProtocolCatalog& specs, Environment& env);
ExitCode cmd_export(const Args& arguments, const protocols::ProtocolCatalog& specs,
                    Environment& env);
ExitCode cmd_lint(const Args& arguments, const protocols::ProtocolCatalog& specs, Environment& env);
ExitCode cmd_schema(const Args& arguments, const protocols::ProtocolCatalog& specs,
                    Environment& env);
ExitCode cmd_list(const Args& arguments, const protocols::ProtocolCatalog& specs, Environment& env);
ExitCode cmd_record(const Args& arguments, const protocols::ProtocolCatalog& specs,
                    Environment& env);
ExitCode cmd_serve(const Args& arguments, const protocols::ProtocolCatalog& specs,
                   Environment& env);
ExitCode cmd_client(const Args& arguments, const protocols::ProtocolCatalog& specs,
                    Environment& env);
ExitCode cmd_cluster(const Args& arguments, const protocols::ProtocolCatalog& specs,
                     Environment& env);
ExitCode cmd_check(const Args& arguments, const protocols::ProtocolCatalog& specs,
                   Environment& env);
ExitCode cmd_maelstrom(const Args& arguments, const protocols::ProtocolCatalog& specs,
                       Environment& env);
ExitCode cmd_version(const Args& arguments, const protocols::ProtocolCatalog& specs,
                     Environment& env);
std::string run_help();
std::string fuzz_help();
std::string replay_help();
std::string shrink_help();
std::string explain_help();
std::string trace_help();
std::string open_help();
std::string ui_help();
std::string compare_help();
std::string keep_help();
std::string learn_help();
std::string teach_help();
std::string new_help();
std::string export_help();
std::string lint_help();
std::string schema_help();
std::string list_help();
std::string record_help();
std::string serve_help();
std::string client_help();
std::string cluster_help();
std::string check_help();
std::string maelstrom_help();
std::string version_help();

}  // namespace ordeal::tools
