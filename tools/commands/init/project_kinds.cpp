#include "tools/commands/init/project_kinds.hpp"

#include <filesystem>
#include <map>
#include <nlohmann/json.hpp>

#include "tools/backends/containers/variables.hpp"
#include "tools/core/support/atomic_file.hpp"
#include "tools/core/support/json.hpp"

namespace ordeal::tools {
namespace {

namespace fs = std::filesystem;
using Words = std::vector<std::string>;

bool project_has(const fs::path& path) {
  std::error_code ignored;
  return fs::exists(path, ignored);
}

// Finds `text` in `file`. A leading line break in `text` also matches the start of the file.
bool file_mentions(const fs::path& file, const char* text) {
  return ('\n' + read_file_or_empty(file)).find(text) != std::string::npos;
}

Words node_test_command() {
  const Json package = Json::parse(read_file_or_empty("package.json"), nullptr, false);
  if (!package.contains("scripts")) return {};
  const Json& scripts = package["scripts"];
  if (!scripts.contains("test") || !scripts["test"].is_string()) return {};
  const std::string script = scripts["test"];
  if (script.empty() || script.contains("no test specified")) return {};
  if (script.contains("--watchAll")) return {"npm", "test", "--", "--watchAll=false"};
  // Node alone starts faster than through npm, but only npm runs a shell and the hooks.
  const bool needs_npm = !script.starts_with("node ") || scripts.contains("pretest") ||
                         scripts.contains("posttest") ||
                         script.find_first_of("|&;<>()$`*?[{~#\n") != std::string::npos;
  const Result<Words> words = split_shell_words(script);
  return needs_npm || !words.ok() ? Words{"npm", "test"} : *words;
}

Words node_install_commands() {
  if (!project_has("package.json")) return {};
  if (project_has("pnpm-lock.yaml")) return {"corepack pnpm install --frozen-lockfile"};
  if (project_has("yarn.lock")) return {"corepack yarn install"};
  return {project_has("package-lock.json") ? "npm ci" : "npm install"};
}

bool uses_pytest() {
  if (project_has("pytest.ini") || file_mentions("pyproject.toml", "pytest")) return true;
  std::error_code ignored;
  for (const char* folder : {".", "test", "tests"}) {
    for (const auto& entry : fs::directory_iterator(folder, ignored)) {
      const std::string name = entry.path().filename();
      if (name == "conftest.py" || (name.starts_with("test_") && name.ends_with(".py")))
        return true;
    }
  }
  return false;
}

// Returns the folder of the project's virtual environment, or "".
std::string virtual_environment() {
  for (const std::string folder : {".venv", "venv"}) {
    if (project_has(folder + "/bin/python")) return folder;
  }
  return "";
}

Words python_test_command() {
  if (!uses_pytest()) return {};
  const std::string folder = virtual_environment();
  return {folder.empty() ? "python3" : folder + "/bin/python", "-m", "pytest"};
}

Words python_install_commands() {
  std::string packages = uses_pytest() ? " pytest" : "";
  for (const std::string file : {"requirements.txt", "requirements-dev.txt"}) {
    if (project_has(file)) packages += " -r " + file;
  }
  if (file_mentions("pyproject.toml", "\n[project]")) packages += " .";
  if (packages.empty()) return {};
  const std::string folder = virtual_environment();
  if (folder.empty()) {
    return {"sudo python3 -m pip install --break-system-packages --ignore-installed" + packages};
  }
  return {"python3 -m venv " + folder + " && " + folder + "/bin/pip install" + packages};
}

Words if_project_has(const char* file, const Words& words) {
  return project_has(file) ? words : Words{};
}

// Each function returns an empty vector if the project is not of this kind.
struct ProjectKind {
  Words (*test_command)();
  Words (*install_commands)();
};

// The first kind that has a test command provides it.
constexpr ProjectKind kProjectKinds[] = {
    {&node_test_command, &node_install_commands},
    {&python_test_command, &python_install_commands},
    {[] {
       return if_project_has("go.mod", {"go", "test", "-count=1", "./..."});
     },
     [] { return if_project_has("go.mod", {"go mod download"}); }},
    {[] {
       return if_project_has("Cargo.toml", {"cargo", "test"});
     },
     [] { return if_project_has("Cargo.toml", {"cargo test --no-run"}); }},
    {[] {
       return file_mentions("Makefile", "\ntest:") ? Words{"make", "test"} : Words{};
     },
     [] { return Words{}; }}};

}  // namespace

std::vector<std::string> detect_test_command() {
  for (const ProjectKind& kind : kProjectKinds) {
    if (Words command = kind.test_command(); !command.empty()) return command;
  }
  return {};
}

// On a node, HOME is /data.
std::vector<std::string> cache_volumes(const std::vector<std::string>& test_command) {
  const std::map<std::string, Words> folders = {{"go", {"go/pkg/mod", ".cache/go-build"}},
                                                {"cargo", {".cargo", ".rustup"}}};
  const auto found = folders.find(test_command.front());
  Words volumes = found != folders.end() ? found->second : Words();
  for (std::string& folder : volumes) folder = "~/" + folder + ":/data/" + folder;
  return volumes;
}

std::vector<std::string> detect_install_commands() {
  Words commands;
  for (const ProjectKind& kind : kProjectKinds) {
    for (std::string& command : kind.install_commands()) commands.push_back(std::move(command));
  }
  return commands;
}

}  // namespace ordeal::tools
