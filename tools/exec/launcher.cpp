#include "tools/exec/launcher.hpp"

#include <unistd.h>

#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <sstream>

#include "tools/exec/node_errors.hpp"

namespace ordeal::tools {
namespace {

namespace fs = std::filesystem;

constexpr const char* kSystemPath = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

// Returns the first executable file called `name` in the folders of `path`, or an empty path. The
// shims of version managers such as pyenv are skipped, because they need the user's environment.
fs::path find_program(const std::string& name, const std::string& path) {
  std::istringstream folders(path);
  std::error_code ignored;
  for (std::string folder; std::getline(folders, folder, ':');) {
    const fs::path program = fs::absolute(fs::path(folder) / name, ignored);
    if (program.parent_path().filename() == "shims" || !fs::is_regular_file(program, ignored))
      continue;
    if (::access(program.c_str(), X_OK) == 0) return program;
  }
  return {};
}

// Returns NAME if the file begins with "#!/usr/bin/env NAME", and otherwise an empty string.
std::string interpreter_of(const std::string& file) {
  char line[128] = {};
  std::ifstream(file).getline(line, sizeof line);
  std::string first, name;
  std::istringstream(line) >> first >> name;
  return first == "#!/usr/bin/env" ? name : "";
}

// Returns true if the sandbox has a folder of its own in place of the one that holds `file`.
bool is_in_replaced_folder(const fs::path& file) {
  const std::string folder = file.parent_path().string() + '/';
  return folder == "/tmp/" || folder.starts_with("/data/") || folder.starts_with("/dev/");
}

}  // namespace

Launcher::Launcher(const std::vector<std::vector<std::string>>& command_lines, Files files) {
  for (const std::vector<std::string>& arguments : command_lines) {
    for (const std::string& argument : arguments) {
      if (&argument == &arguments.front() && argument.find('/') == std::string::npos) {
        add_program(argument);
      }
      add_file(argument, files);
    }
    if (arguments.empty() || arguments.front().find('/') == std::string::npos) continue;
    if (const std::string name = interpreter_of(arguments.front()); !name.empty()) {
      add_program(name);
      if (programs_.contains(name)) interpreters_[arguments.front()] = programs_.at(name);
    }
  }
}

// An absolute path stays as it is, because a program may find its libraries relative to itself.
void Launcher::add_file(const std::string& argument, Files files) {
  std::error_code ignored;
  if (argument.starts_with('/') && fs::exists(argument, ignored)) {
    options_.visible_paths.push_back(argument);
    options_.visible_paths.push_back(fs::canonical(argument, ignored));
  }
  if (!fs::is_regular_file(argument, ignored) || programs_.contains(argument)) return;
  const fs::path file = fs::canonical(argument, ignored);
  const bool is_script = argument.starts_with('/') && ::access(argument.c_str(), X_OK) != 0 &&
                         file.has_extension() && !argument.starts_with("/usr/") &&
                         !argument.starts_with("/etc/");
  const bool must_move = files == Files::in_place ? is_in_replaced_folder(file) : is_script;
  if (argument.starts_with('/') && !must_move) return;
  std::string mount = "/run/files/" + std::to_string(options_.mounts.size() + 1);
  for (const auto& [existing, folder] : options_.mounts) {
    if (folder == file.parent_path()) mount = existing;
  }
  options_.mounts[mount] = file.parent_path();
  files_[argument] = mount + '/' + file.filename().string();
}

void Launcher::add_program(const std::string& name) {
  const char* user_path = std::getenv("PATH");
  const fs::path found = find_program(name, user_path != nullptr ? user_path : "");
  const fs::path standard = find_program(name, kSystemPath);
  std::error_code ignored;
  const bool is_virtual_environment =
      fs::exists(found.parent_path().parent_path() / "pyvenv.cfg", ignored);
  if (found.empty() || (fs::equivalent(found, standard, ignored) && !is_virtual_environment)) {
    if (!standard.empty()) programs_[name] = standard;
    return;
  }
  programs_[name] = found;
  options_.visible_paths.push_back(found);
  options_.visible_paths.push_back(fs::canonical(found, ignored));
}

sim::process::Host& Launcher::host(sim::Node& node) const {
  try {
    return sim::process::Host::create(node, options_);
  } catch (const std::runtime_error& error) {
    node.kernel().fail(
        sim::FailureKind::program,
        node_error_text(NodeError::cannot_start, "this machine cannot run traced programs",
                        {error.what()}, {}));
    throw;
  }
}

sim::process::Command Launcher::command(std::vector<std::string> arguments,
                                        const std::map<std::string, std::string>& variables) const {
  const auto interpreter = interpreters_.find(arguments.front());
  for (std::string& argument : arguments) {
    if (files_.contains(argument)) argument = files_.at(argument);
  }
  // OpenSSL would use the processor's random number instructions, which cannot be trapped.
  std::map<std::string, std::string> environment = {
      {"HOME", "/data"},
      {"LANG", "C.UTF-8"},
      {"PATH", kSystemPath},
      {"TZ", "UTC"},
      {"USER", "nobody"},
      {"OPENSSL_ia32cap", "~0x4000000000000000:~0x40000"},
      {"PYTHONDONTWRITEBYTECODE", "1"}};
  if (const auto program = programs_.find(arguments.front());
      program != programs_.end() && !variables.contains("PATH")) {
    arguments.front() = program->second;
    environment["PATH"].insert(0, fs::path(program->second).parent_path().string() + ':');
  }
  if (interpreter != interpreters_.end()) {
    environment["PATH"].insert(0, fs::path(interpreter->second).parent_path().string() + ':');
  }
  for (const auto& [name, value] : variables) environment[name] = value;
  sim::process::Command command{std::move(arguments)};
  for (const auto& [name, value] : environment) command.environment.push_back(name + '=' + value);
  return command;
}

std::vector<std::string> unsupported_feature_warnings(sim::World& world) {
  std::map<std::string, std::string> users;  // By feature.
  for (std::uint32_t id = 0; id < world.node_count(); ++id) {
    const sim::process::Host* host = sim::process::Host::of(world.node({id}));
    if (host == nullptr) continue;
    for (const std::string& feature : host->unsupported()) {
      users[feature] += (users[feature].empty() ? "" : ", ") + world.node({id}).name();
    }
  }
  std::vector<std::string> warnings;
  for (const auto& [feature, nodes] : users) {
    warnings.push_back("EVD020: not simulated, which may affect the verdict: " + feature +
                       ", used on " + nodes);
  }
  return warnings;
}

}  // namespace ordeal::tools
