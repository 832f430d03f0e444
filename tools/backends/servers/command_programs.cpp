#include "tools/backends/servers/command_programs.hpp"

#include <algorithm>
#include <filesystem>

#include "tools/backends/servers/failure_flags.hpp"

namespace ordeal::tools {

void CommandPrograms::on_program_start(const sim::process::ExecutedProgram& program, int process,
                                       int parent) {
  Process& entry = running_.try_emplace(process, program, program, owner_of(parent)).first->second;
  entry.program = program;
  entry.paths_read.clear();
}

void CommandPrograms::on_file_read(const std::string& path, int process) {
  if (running_.contains(process)) running_.at(process).paths_read.insert(path);
}

const CommandPrograms::Process* CommandPrograms::find(int process) const {
  return running_.contains(process) ? &running_.at(process) : nullptr;
}

int CommandPrograms::owner_of(int process) const {
  while (process != 0 && !running_.contains(process)) process = find_process_(process).parent;
  return process;
}

ScriptSource CommandPrograms::source_of(const Process& process) const {
  return {process.program, process.paths_read, read_file_};
}

bool CommandPrograms::has_own_text(int process, const std::string& text) const {
  const Process& own = running_.at(process);
  if (!own.program.arguments.empty() && own.program.arguments.front().contains('/')) {
    const std::string executable =
        (std::filesystem::path(find_process_(process).folder) / own.program.arguments.front())
            .lexically_normal();
    if (!is_installed_file(executable) && read_file_(executable).value_or("").contains(text))
      return true;
  }
  return std::ranges::any_of(script_texts(own.program, own.paths_read, read_file_),
                             [&](const ScriptEdit& each) { return each.original.contains(text); });
}

}  // namespace ordeal::tools
