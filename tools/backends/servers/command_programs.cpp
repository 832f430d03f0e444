#include "tools/backends/servers/command_programs.hpp"

#include <filesystem>

#include "tools/backends/supervisor/shell_utilities.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

bool is_installed_file(const std::string& path) {
  static const LogPattern installed(
      "^/(usr/(local/)?)?(s?bin|lib|share|etc|proc|sys|dev)|^/opt/|/(node_modules|gems|vendor)/");
  return installed.match(path).has_value();
}

}  // namespace

std::vector<ScriptEdit> script_texts(const sim::process::ExecutedProgram& interpreter,
                                     const std::set<std::string>& paths_read,
                                     const FileReader& read_file) {
  static const LogPattern language("^(node|perl|ruby|php|[gm]?awk)[0-9.]*$"),
      script("\\.([cm]?[jt]s|p[lm]|t|rb|php|awk)$");
  if (!language.match(interpreter.name)) return {};
  std::vector<ScriptEdit> texts;
  for (const std::string& each : interpreter.arguments) texts.push_back({"", each, each});
  for (const std::string& path : paths_read) {
    const std::string text = is_installed_file(path) ? "" : read_file(path).value_or("");
    if (!text.empty() && (script.match(path) || text.starts_with("#!")))
      texts.push_back({path, text, text});
  }
  return texts;
}

void CommandPrograms::on_program_start(const sim::process::ExecutedProgram& program, int process,
                                       int parent) {
  Process& entry = running_.try_emplace(process, program, program, owner_of(parent)).first->second;
  entry.program = program;
  entry.paths_read.clear();
  entry.source.reset();
  entry.script.reset();
  if (first_process_ == 0) first_process_ = process;
}

void CommandPrograms::on_file_read(const std::string& path, int process) {
  const auto entry = running_.find(process);
  if (entry != running_.end() && entry->second.paths_read.insert(path).second)
    entry->second.source.reset();
}

// Bash requires the whole file in one read for `source`, so only the operand of a shell is served.
bool CommandPrograms::serves_script(const std::string& path, int descriptor, int process) {
  static const LogPattern operand(
      "^[^ ]+( [-+][a-bd-z]*o [a-z]+| [-+][a-bd-zA-Z]+| --[a-z]*)* ([^-+ ][^ ]*)");
  if (!running_.contains(process)) return false;
  Process& own = running_.at(process);
  if (!own.script && is_shell(own.program.name)) {
    own.script = {.path = path, .descriptor = descriptor};
    const std::vector<std::string> parts = operand.groups(joined(own.program.arguments, " "));
    if (!parts.empty() && !is_installed_file(path) &&
        std::filesystem::path(parts[2]).filename() == std::filesystem::path(path).filename())
      own.script->load(read_file_(path).value_or(""));
  }
  return own.script && own.script->is_served && own.script->path == path &&
         own.script->descriptor == descriptor;
}

std::string_view CommandPrograms::read_script(std::size_t offset, std::size_t size, int process) {
  return running_.at(process).script->read(offset, size);
}

const CommandPrograms::Process* CommandPrograms::find(int process) const {
  return running_.contains(process) ? &running_.at(process) : nullptr;
}

int CommandPrograms::owner_of(int process) const {
  while (process != 0 && !running_.contains(process)) process = find_process_(process).parent;
  return process;
}

const ScriptSource& CommandPrograms::source_of(const Process& process) const {
  if (!process.source) process.source.emplace(process.program, process.paths_read, read_file_);
  return *process.source;
}

std::vector<std::string> CommandPrograms::own_texts(int process) const {
  const Process& own = running_.at(process);
  std::vector<std::string> texts;
  for (ScriptEdit& each : script_texts(own.program, own.paths_read, read_file_))
    texts.push_back(std::move(each.original));
  if (!texts.empty()) return texts;  // An interpreter may be installed anywhere.
  if (own.program.arguments.empty() || !own.program.arguments.front().contains('/')) return texts;
  const std::string executable =
      (std::filesystem::path(find_process_(process).folder) / own.program.arguments.front())
          .lexically_normal();
  if (!is_installed_file(executable)) texts.push_back(read_file_(executable).value_or(""));
  return texts;
}

}  // namespace ordeal::tools
