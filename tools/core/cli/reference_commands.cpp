// Declares the subcommands that describe this program.

#include "tools/core/cli/commands.hpp"
#include "tools/core/cli/completion.hpp"
#include "tools/core/cli/list_topics.hpp"
#include "tools/core/support/version.hpp"

namespace ordeal::tools {
namespace {

Result<ExitCode> print_version(const Invocation& call) {
  call.env.out << (call.has(flag::kJson) ? version_json()
                                         : "sim " + sim_version() + "  (" + compiler_text() + ", " +
                                               build_text() + ")\n");
  return ExitCode::ok;
}

constexpr CommandExample kListExamples[] = {
    {"list scenarios", "in the folder scenarios, and those bundled with sim"},
    {"list protocols", "one line for each protocol"},
    {"list protocols raft", "its broken variants, settings, and names for scripts"},
    {"list runs [SCENARIO]", "past sweeps, and their failures by cause"},
    {"list lattice", "consistency models and their implications"},
    {"list lattice SER SI", "the smallest history that distinguishes two models"},
    {"list codes", "codes of errors, warnings and violations"}};
constexpr FlagUse kListFlags[] = {
    flag::kJson, FlagUse(flag::kRunsDir, "for `list runs`; default: SIM_RUNS_DIR, or runs")};
constexpr Subcommand kListCommand{
    .name = "list",
    .run = &list_topic,
    .summary = "list scenarios, protocols, faults, checkers, models, formats",
    .about =
        "lists one of: scenarios, protocols, workloads, faults, steps, checkers, models, lattice, "
        "formats, codes, runs.",
    .usage = "WHAT [NAME [NAME] | FOLDER]",
    .positionals = {"what to list", 1, 3, "<topics>"},
    .examples = kListExamples,
    .flags = kListFlags};

constexpr CommandExample kSchemaExamples[] = {
    {"schema >scenario.schema.json", "save it for an editor"}};
constexpr Subcommand kSchemaCommand{
    .name = "schema",
    .run = &cmd_schema,
    .summary = "print the JSON Schema of scenario files, for editors",
    .about =
        "prints the JSON Schema (draft-07) of scenario files, with which editors complete and "
        "check them. It covers the protocols of this program.",
    .examples = kSchemaExamples};

constexpr CommandExample kCompletionExamples[] = {
    {"completion bash >~/.sim.bash", "then add `source ~/.sim.bash` to ~/.bashrc"}};
constexpr Subcommand kCompletionCommand{
    .name = "completion",
    .run = &print_completion_script,
    .summary = "print the completion script for bash or zsh",
    .about =
        "prints the script with which a shell completes commands, flags and names. The package "
        "installs it. In a checkout, load the output in ~/.bashrc, or in ~/.zshrc after compinit.",
    .usage = "bash|zsh",
    .positionals = {"bash or zsh", 1, 1, "bash zsh"},
    .examples = kCompletionExamples};

constexpr CommandExample kVersionExamples[] = {{"version", "version, compiler, build type"}};
constexpr FlagUse kVersionFlags[] = {flag::kJson};
constexpr Subcommand kVersionCommand{.name = "version",
                                     .run = &print_version,
                                     .summary = "print version information",
                                     .about = "prints version information.",
                                     .usage = "[--json]",
                                     .examples = kVersionExamples,
                                     .flags = kVersionFlags};

}  // namespace

CommandGroup reference_commands() {
  static constexpr Subcommand kAll[] = {kListCommand, kSchemaCommand, kCompletionCommand,
                                        kVersionCommand};
  return {"Look up", kAll};
}

}  // namespace ordeal::tools
