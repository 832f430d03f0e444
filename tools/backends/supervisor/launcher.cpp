#include "tools/backends/supervisor/launcher.hpp"

#include <unistd.h>

#include <algorithm>
#include <filesystem>

#include "tools/backends/host/search_path.hpp"
#include "tools/core/run/evidence.hpp"
#include "tools/core/run/node_errors.hpp"
#include "tools/core/scenario/scenario.hpp"
#include "tools/core/store/run_folder.hpp"
#include "tools/core/support/comma_list.hpp"

namespace ordeal::tools {
namespace {

namespace fs = std::filesystem;

constexpr const char* kSourceRootMount = "/run/files/1";

// Returns `path`, and then the target of each symbolic link that follows from it. All are absolute.
std::vector<std::string> link_chain(const std::string& path) {
  constexpr std::size_t kLinksMax = 40;
  std::vector<std::string> chain;
  std::error_code error;
  for (fs::path file = fs::absolute(path, error); !error && chain.size() < kLinksMax;
       file = file.parent_path() / fs::read_symlink(file, error)) {
    chain.push_back(file.lexically_normal());
  }
  return chain;
}

// Returns true if `path` is, or is a link to, a file that each node's kernel provides.
bool is_kernel_file(const std::string& path) {
  return std::ranges::any_of(link_chain(path), [](const std::string& file) {
    return file.starts_with("/proc/") || file.starts_with("/sys/") ||
           (file.starts_with("/dev/") && !file.starts_with("/dev/shm/"));
  });
}

// Makes `path` readable on the nodes, with the links that lead from it to its file.
void show_path(const std::string& path, std::vector<std::string>& visible_paths) {
  std::ranges::move(link_chain(path), std::back_inserter(visible_paths));
  std::error_code ignored;
  visible_paths.push_back(fs::canonical(path, ignored));
}

// Returns true if the sandbox has a folder of its own in place of the one that holds `file`.
bool is_in_replaced_folder(const fs::path& file) {
  const std::string folder = file.parent_path().string() + '/';
  return folder == "/tmp/" || folder.starts_with("/data/") || folder.starts_with("/dev/");
}

// These folders change between a run and its replay. A project may have code under the same names.
bool is_folder_of_ordeal(const std::string& source, const std::string& path) {
  std::error_code ignored;
  const fs::path folder = fs::path(source) / path;
  const auto is_foreign = [&](const fs::directory_entry& entry) {
    return entry.is_regular_file(ignored) && entry.path().extension() != ".yaml";
  };
  return fs::exists(folder / kDatabaseFile, ignored) ||
         ((path == "runs" || path == "regressions") &&
          std::ranges::none_of(fs::directory_iterator(folder, ignored), is_foreign));
}

}  // namespace

bool is_host_file(const std::string& path) {
  std::error_code ignored;
  return fs::is_regular_file(path, ignored) && !is_kernel_file(path);
}

std::string relative_file(const fs::path& file, const fs::path& folder) {
  std::error_code error;
  const fs::path here = fs::current_path(error);
  const fs::path parent = fs::proximate((here / file).parent_path(), here / folder, error);
  return error ? file : (parent / file.filename()).lexically_normal();
}

std::string relative_path(const fs::path& path, const fs::path& folder) {
  // The path to `folder` or to one of its ancestors must not depend on their names.
  std::error_code error;
  const fs::path here = fs::current_path(error);
  std::string text = fs::proximate(here / path, here / folder, error);
  if (error || text.find_first_not_of("./") != std::string::npos)
    text = relative_file(path, folder);
  if (text.size() > 1 && text.ends_with('/')) text.pop_back();
  const bool has_prefix = text == "." || text == ".." || text.starts_with("../") || text[0] == '/';
  return has_prefix ? text : "./" + text;
}

Launcher::Launcher(const std::vector<std::vector<std::string>>& command_lines, Files files,
                   const std::string& source_root) {
  std::error_code ignored;
  if (!source_root.empty())
    options_.mounts[kSourceRootMount] = source_root_ = fs::canonical(source_root, ignored);
  options_.is_unlisted = &is_folder_of_ordeal;
  options_.owns_process = true;
  options_.visible_paths = search_path().visible_paths;
  for (const std::vector<std::string>& arguments : command_lines) {
    if (!arguments.empty()) add_program(arguments.front());
    for (const std::string& argument : arguments) add_file(argument, files);
  }
}

// An absolute path stays as it is, because a program may find its libraries relative to itself.
void Launcher::add_file(const std::string& argument, Files files) {
  if (is_kernel_file(argument)) return;
  std::error_code ignored;
  if (argument.starts_with('/') && fs::exists(argument, ignored)) {
    options_.visible_paths.push_back(argument);
    show_path(argument, options_.visible_paths);
  }
  const bool is_program = programs_.contains(argument);
  const bool is_in_path = is_program && !argument.contains('/');
  if (!fs::is_regular_file(argument, ignored) || is_in_path) return;
  const fs::path file = fs::canonical(argument, ignored);
  const fs::path named =
      fs::canonical(fs::absolute(argument).parent_path(), ignored) / fs::path(argument).filename();
  // The interpreter of a virtual environment is a link, whose own location selects the packages.
  const bool keeps_link = fs::exists(named.parent_path().parent_path() / "pyvenv.cfg", ignored);
  const std::string inside = (keeps_link ? named : file).lexically_relative(source_root_);
  if (!argument.starts_with('/') && !inside.empty() && !inside.starts_with("../")) {
    if (keeps_link) show_path(named, options_.visible_paths);
    files_[argument] = kSourceRootMount + ('/' + inside);
    return;
  }
  if (is_program) return;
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
  const fs::path found = find_program(name, search_path().text);
  if (found.empty()) return;
  programs_[name] = found;
  options_.visible_paths.push_back(found);  // Its folder may be /tmp itself.
}

void Launcher::pause_threads(const Scenario& scenario) {
  options_.draws_pauses = draws_thread_pauses(scenario);
  options_.pauses = scenario.thread_pauses;
}

sim::process::Host& Launcher::host(
    sim::Node& node, const std::function<void(sim::process::HostOptions&)>& configure) const {
  if (sim::process::Host* existing = sim::process::Host::of(node)) return *existing;
  try {
    sim::process::HostOptions options = options_;
    if (configure) configure(options);
    return sim::process::Host::create(node, options);
  } catch (const std::runtime_error& error) {
    const std::string title = dynamic_cast<const sim::process::MountError*>(&error) != nullptr
                                  ? "a volume of " + node.name() + " cannot be mounted"
                                  : "this machine cannot run traced programs";
    node.kernel().fail(sim::FailureKind::program,
                       node_error_text(NodeError::cannot_start, title, {error.what()}, {}));
    throw;
  }
}

sim::process::Command Launcher::command(std::vector<std::string> arguments,
                                        const std::map<std::string, std::string>& variables) const {
  for (std::string& argument : arguments) {
    if (files_.contains(argument)) argument = files_.at(argument);
  }
  std::map<std::string, std::string> environment = {
      {"HOME", "/data"}, {"LANG", "C.UTF-8"}, {"PATH", search_path().text},
      {"TZ", "UTC"},     {"USER", "nobody"},  {"PYTHONDONTWRITEBYTECODE", "1"}};
  if (const auto program = programs_.find(arguments.front());
      program != programs_.end() && !variables.contains("PATH")) {
    arguments.front() = program->second;
  }
  for (const auto& [name, value] : variables) environment[name] = value;
  sim::process::Command command{std::move(arguments)};
  for (const auto& [name, value] : environment) command.environment.push_back(name + '=' + value);
  return command;
}

std::string Launcher::host_path(const std::string& path) const {
  for (const auto& [mount, folder] : options_.mounts) {
    if (path.starts_with(mount + '/')) return folder + path.substr(mount.size());
  }
  return path;
}

// Returns e.g. "/usr/bin/sleep", "/usr/bin/python3 (python3.11)" or "/opt/run (/usr/bin/dash)".
std::string Launcher::text_of(const sim::process::Executable& executable) const {
  const fs::path path = host_path(executable.path), binary = host_path(executable.binary);
  if (binary == path || binary.empty()) return path;
  const bool is_beside = binary.parent_path() == path.parent_path();
  return path.string() + " (" + (is_beside ? binary.filename() : binary).string() + ')';
}

void Launcher::add_executables(sim::World& world,
                               std::vector<protocols::Diagnostic>& diagnostics) const {
  using FileGroup =
      std::pair<std::string, std::vector<std::string>>;  // Files, and the nodes' names.
  std::vector<FileGroup> groups;
  for (std::uint32_t id = 0; id < world.node_count(); ++id) {
    const sim::process::Host* traced = sim::process::Host::of(world.node({id}));
    if (traced == nullptr || traced->executables().empty()) continue;
    std::vector<std::string> texts;
    for (const auto& executable : traced->executables()) texts.push_back(text_of(executable));
    auto group = std::ranges::find(groups, comma_list(texts), &FileGroup::first);
    if (group == groups.end()) group = groups.insert(group, FileGroup{comma_list(texts), {}});
    group->second.push_back(world.node({id}).name());
  }
  if (groups.empty()) return;
  diagnostics.push_back({"Binaries that ran", {}});
  for (const auto& [files, nodes] : groups)
    diagnostics.back().lines.push_back(comma_list(nodes) + ": " + files);
}

std::vector<protocols::Warning> unsupported_feature_warnings(sim::World& world) {
  std::map<std::string, std::string> users;  // By feature.
  for (std::uint32_t id = 0; id < world.node_count(); ++id) {
    const sim::process::Host* host = sim::process::Host::of(world.node({id}));
    if (host == nullptr) continue;
    for (const std::string& feature : host->unsupported()) {
      users[feature] += (users[feature].empty() ? "" : ", ") + world.node({id}).name();
    }
  }
  std::vector<protocols::Warning> warnings;
  for (const auto& [feature, nodes] : users) {
    warnings.push_back({kNotSimulatedCode, "not simulated, which may affect the verdict: " +
                                               feature + ", used on " + nodes});
  }
  return warnings;
}

}  // namespace ordeal::tools
