#include "tools/core/cli/commands.hpp"

namespace ordeal::tools {

std::vector<CommandGroup> command_groups() {
  return {simulation_commands(), analysis_commands(), system_commands(), project_commands(),
          reference_commands()};
}

std::vector<const Subcommand*> commands() {
  std::vector<const Subcommand*> all;
  for (const CommandGroup& group : command_groups()) {
    for (const Subcommand& command : group.commands) all.push_back(&command);
  }
  return all;
}

const Subcommand* find_command(std::string_view name) {
  for (const Subcommand* command : commands()) {
    if (command->name == name) return command;
  }
  return nullptr;
}

}  // namespace ordeal::tools
