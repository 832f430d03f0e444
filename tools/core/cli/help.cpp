#include "tools/core/cli/help.hpp"

#include <algorithm>
#include <filesystem>

#include "tools/core/cli/commands.hpp"
#include "tools/core/support/version.hpp"

namespace ordeal::tools {
namespace {

constexpr std::string_view kExitCodes =
    "0 all pass, or every violation was expected; 1 a violation; 2 inconclusive; 3 broken; 64 bad "
    "command line; 65 invalid file; 66 no such file; 69 in a checkout, a module cannot be built or "
    "loaded; 70 a bug in sim; 74 the output could not be written; 130 interrupted by Ctrl-C, 143 "
    "by SIGTERM, 141 by SIGPIPE, if no finished run was a violation. Precedence: 70 > 1 > 130, 141 "
    "and 143 > 3 > 2 > 0.";

// Returns the path of a page of the guide, in the installed files or else relative to the source
// tree.
std::string page_path(const Environment& env, std::string_view page) {
  const std::string name = "docs/" + std::string(page);
  const std::filesystem::path installed = find_shared(env, name);
  return installed.empty() ? name : installed.string();
}

std::string flag_help(const FlagUse& use) {
  constexpr std::size_t kLabelColumns = 26;
  const Flag& flag = *use.flag;
  std::string label(flag.name);
  if (!flag.short_name.empty()) label = std::string(flag.short_name) + ", " + label;
  if (!flag.value.empty()) label += ' ' + std::string(flag.value);
  if (label.size() < kLabelColumns) return hanging("  " + padded(label, kLabelColumns), use.about);
  return "  " + label + '\n' + hanging(std::string(kLabelColumns + 2, ' '), use.about);
}

}  // namespace

std::string greeting(const Environment& env) {
  std::string out =
      hanging("", "sim " + sim_version() +
                      ": deterministic simulator and consistency checker for distributed systems") +
      "\nTry:\n";
  constexpr std::pair<const char*, const char*> kToTry[] = {
      {"run raft/quiet_cluster", "simulate a scenario and check it"},
      {"open @last", "view the run in the browser"},
      {"shrink @last", "minimize a failing run"},
      {"keep @last", "save a failure as a regression test"},
      {"new my_protocol", "create a project for your own protocol"},
      {"learn", "work through graded exercises"}};
  const std::size_t width = sim_command(kToTry[0].first).size() + 3;
  for (const auto& [args, about] : kToTry) {
    out += hanging("  " + padded(sim_command(args), width), about);
  }
  return out + "\n" +
         hanging("Help      ", sim_command("help") + ", " + sim_command("help COMMAND") + ", " +
                                   sim_command("list scenarios")) +
         hanging("Learn     ", page_path(env, "tutorial/first_run.md"));
}

std::string full_help(const Environment& env) {
  std::string out = greeting(env);
  for (const CommandGroup& group : command_groups()) {
    out += '\n' + std::string(group.heading) + ":\n";
    for (const Subcommand& command : group.commands) {
      out += hanging("  " + padded(std::string(command.name), 12), command.summary);
    }
  }
  return out + '\n' +
         hanging("Codes: ", sim_command("help LIN001") +
                                " explains the code of a violation, a warning or an error.") +
         '\n' +
         hanging("Environment: ",
                 "SIM_SEED, SIM_SEEDS, SIM_JOBS, SIM_RUNS_DIR; NO_COLOR, CLICOLOR_FORCE, TERM, "
                 "COLUMNS, CI, GITHUB_ACTIONS. Precedence, highest first: flag, environment, "
                 "scenario, default.") +
         '\n' + hanging("Exit codes: ", kExitCodes);
}

std::string short_command_help(const Subcommand& command) {
  return list_item_line("usage: ", usage_of(command)) + list_item_line("", command.about) +
         list_item_line("", "All flags and examples: " + sim_command(command.name) + " --help");
}

std::string command_help(const Subcommand& command) {
  std::string out =
      hanging("", sim_command(command.name) + ": " + std::string(command.about)) + "\nExamples:\n";
  std::size_t width = 0;
  for (const CommandExample& example : command.examples) {
    width = std::max(width, terminal().program.size() + 1 + columns_of(example.arguments));
  }
  for (const CommandExample& example : command.examples) {
    out += hanging("  " + padded(sim_command(example.arguments), width + 3), example.about);
  }
  out += '\n' + hanging("Usage: ", usage_of(command)) + "\nFlags:\n";
  for (const FlagUse& use : flags_of(command)) out += flag_help(use);
  return out;
}

std::string code_help(const CodeText& code, const Environment& env) {
  const CodeFamily& family = family_of(code.code);
  return hanging(std::string(code.code) + "  ", code.about) + '\n' + hanging("", family.about) +
         list_item_line("See ", page_path(env, family.page));
}

std::string reference_markdown() {
  terminal() = {};  // make the text independent of the caller's terminal
  std::string page = "# The command `sim`\n\nWritten by `sim --reference`.\n";
  for (const Subcommand* command : commands()) {
    page += "\n## sim " + std::string(command->name) + "\n\n```text\n" + command_help(*command) +
            "```\n";
  }
  return page + "\n## Exit codes\n\n```text\n" + hanging("", kExitCodes) + "```\n";
}

ExitCode print_plain(const std::string& text, Environment& env) {
  env.out << for_terminal(style_for(env, "never", false), text);
  return ExitCode::ok;
}

}  // namespace ordeal::tools
