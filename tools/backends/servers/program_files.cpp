#include "tools/backends/servers/program_files.hpp"

#include <unistd.h>

#include <algorithm>
#include <climits>
#include <functional>
#include <set>
#include <sstream>

#include "sim/core/hash.hpp"
#include "sim/process/path_observer.hpp"
#include "sim/trace/trace.hpp"
#include "tools/backends/host/search_path.hpp"
#include "tools/backends/servers/node_files.hpp"
#include "tools/backends/supervisor/launcher.hpp"
#include "tools/backends/supervisor/project_files.hpp"

namespace ordeal::tools {
namespace {

constexpr const char* kModesName = "file modes";

// Receives a command line, and the PATH that the scenario sets for it or else an empty string.
using CommandLineVisitor = std::function<void(Arguments& line, const std::string& path)>;

// Lets `visit` see, and possibly change, each command line that runs with the host's files.
void visit_command_lines(Deployment& deployment, const CommandLineVisitor& visit) {
  const auto visit_in = [&](const Variables& environment, Arguments& line) {
    if (!line.empty()) visit(line, environment.contains("PATH") ? environment.at("PATH") : "");
  };
  for (NodeGroup& group : deployment.groups) {
    if (group.unpacked_image) continue;
    const auto visit_line = std::bind_front(visit_in, std::cref(group.environment));
    visit_line(group.entrypoint);
    visit_line(group.command);
    visit_line(group.setup);
    if (group.ready) visit_line(group.ready->command);
    for (const std::string& role : group.roles.order) visit_line(group.roles.at(role).command);
    for (const std::string& version : group.versions.order) visit_line(group.versions.at(version));
    for (Arguments* line : group.phase_commands()) visit_line(*line);
  }
  visit_in(deployment.client.environment, deployment.client.command);
  if (deployment.twin)
    visit_in(twin_program(deployment).environment, deployment.twin->client.command);
}

// Returns the file that a node executes for `name`, or an empty string if there is none.
std::string program_path(const std::string& name, const std::string& path) {
  const std::string found = find_program(name, path.empty() ? search_path().text : path);
  return found.empty() && is_host_file(name) ? name : found;
}

bool is_in_search_path(const std::string& name) {
  return !find_program(name, search_path().text).empty();
}

// As in a shell, a program without a slash is the one in PATH, even if a file has the same name.
bool may_be_relative_file(const Arguments& line, const std::string& argument) {
  return !argument.starts_with('/') && !(&argument == &line.front() && is_in_search_path(argument));
}

// Returns the path from `folder` to the `file` that is relative to `origin`. It keeps the links on
// the way down to that file, which a build may point elsewhere, and cannot be taken for a program
// in PATH.
std::string file_argument(std::filesystem::path origin, const std::filesystem::path& file,
                          const std::filesystem::path& folder) {
  std::filesystem::path descent;
  for (const std::filesystem::path& part : file) {
    descent /= part;
    if (part == "..") origin /= std::exchange(descent, {});
  }
  std::error_code ignored;
  const auto real = [&](const std::filesystem::path& each) {
    return std::filesystem::weakly_canonical(std::filesystem::absolute(each / "."), ignored);
  };
  const std::string path =
      (real(origin) / descent).lexically_normal().lexically_relative(real(folder));
  return is_in_search_path(path) ? "./" + path : path;
}

// Returns the folder_entries() that the nodes see of a project.
PathList project_entries(const std::filesystem::path& project, DotFolders dot_folders) {
  return folder_entries(project, hidden_paths(project), INT_MAX, dot_folders);
}

// Folds the names and the contents of a project's files into a hash.
std::uint64_t hash_project(const std::filesystem::path& project) {
  std::uint64_t hash = 0;
  for (const std::filesystem::path& path : project_entries(project, DotFolders::skip)) {
    hash = sim::fold(hash, sim::hash_bytes(path.filename().native()));
    if (is_host_file(path)) hash = fold_file(hash, path);
  }
  return hash;
}

std::uint64_t hash_inputs(const Deployment& deployment) {
  const std::string& project = deployment.project;
  return project.empty() ? hash_source_root(deployment.source_root)
                         : hash_sources(project, project_entries(project, DotFolders::list));
}

// Returns true for caches and installed dependencies.
bool is_installed(const std::filesystem::path& path) {
  return std::ranges::any_of(path, [](const std::filesystem::path& part) {
    return part == "node_modules" || part == "site-packages" || part == "__pycache__" ||
           part == "venv" || part == ".venv" || part == ".git";
  });
}

// Returns the paths, relative to `root`, that the programs use during `run`. Of a project, only
// those are returned that hash_project() skips.
std::set<std::string> paths_used_in(const std::function<void()>& run,
                                    const std::filesystem::path& root) {
  std::set<std::string> paths;
  struct Scope {
    ~Scope() { sim::process::path_observer() = nullptr; }
  } const scope;
  sim::process::path_observer() = [&](const std::filesystem::path& path, bool is_mounted) {
    const std::string folder = path.parent_path().string() + '/';
    const bool is_hidden =
        folder.starts_with(kProjectFolder + std::string("/")) && folder.contains("/.");
    if (!is_mounted && !is_hidden) return;
    const auto relative = path.lexically_relative(is_mounted ? root : kProjectFolder);
    if (!is_installed(relative)) paths.insert("./" + relative.string());
  };
  run();
  return paths;
}

// Hashes the names of the executable files among `paths`, and of all those of a project. Git
// records no other permission.
std::uint64_t hash_modes(const std::filesystem::path& root, std::set<std::string> paths,
                         bool is_project) {
  for (const auto& path : is_project ? project_entries(root, DotFolders::skip) : PathList())
    paths.insert("./" + path.lexically_relative(root).string());
  std::uint64_t hash = 0;
  for (const std::string& path : paths) {
    if (is_host_file(root / path) && ::access((root / path).c_str(), X_OK) == 0)
      hash = sim::fold(hash, sim::hash_bytes(path));
  }
  return hash;
}

void relocate_path(std::string& path, const std::filesystem::path& folder) {
  if (path.starts_with('.')) path = relative_path(path, folder);
}

void relocate_container(NodeGroup& group, const std::filesystem::path& folder) {
  const std::size_t begin = image_transport_length(group.image);
  std::string path = group.image.substr(begin);
  relocate_path(path, folder);
  group.image.replace(begin, std::string::npos, path);
  for (VolumeSpec& volume : group.volumes) relocate_path(volume.source, folder);
}

}  // namespace

BinaryHashes hash_program_files(Deployment deployment, ProjectFiles files) {
  std::set<std::string> seen;
  std::map<std::string, std::uint64_t> hashes;
  const auto add = [&](std::string path) {
    if (!deployment.project.empty() && !path.starts_with('/')) {
      if (files == ProjectFiles::all) return;
      path.insert(0, deployment.project + '/');
    }
    if (!is_host_file(path) || !seen.insert(path).second) return;
    std::uint64_t& hash = hashes[std::filesystem::path(path).filename()];
    hash = fold_file(hash, path);
  };
  visit_command_lines(deployment, [&](const Arguments& arguments, const std::string& path) {
    const auto add_program = [&](const std::string& name) {
      const bool is_path = files == ProjectFiles::code && name.contains('/');
      add(is_path ? name : program_path(name, path));
    };
    add_program(arguments.front());
    for (std::size_t i = 1; i < arguments.size(); ++i) {
      add(arguments[i]);
      if (arguments[i - 1] != "-c" || !arguments.front().ends_with("sh")) continue;
      std::istringstream script(arguments[i]);
      for (std::string word; script >> word;) add_program(word);
    }
  });
  if (!deployment.project.empty() && files == ProjectFiles::all)
    hashes["project"] = hash_project(deployment.project);
  if (files == ProjectFiles::code) hashes["sources"] = hash_inputs(deployment);
  for (std::size_t i = 0; i < deployment.service_overrides.size(); ++i) {
    const NodeGroup& group = deployment.groups[i];
    Arguments texts = group.command_line(group.command);
    for (const auto& [name, value] : group.environment) texts.push_back(name + '=' + value);
    for (const std::string& text : texts)
      hashes["compose"] = sim::fold(hashes["compose"], sim::hash_bytes(text));
  }
  for (const NodeGroup& group : with_test_runner(deployment).groups) {
    if (group.unpacked_image)
      hashes[group.name + ".image"] = sim::hash_bytes(group.unpacked_image->digest);
  }
  BinaryHashes texts;
  for (const auto& [name, hash] : hashes) texts[name] = sim::digest_text(hash);
  return texts;
}

BinaryHashes hash_files_of_run(const Deployment& deployment, const std::function<void()>& run,
                               const BinaryHashes& earlier) {
  const std::string& folder =
      deployment.project.empty() ? deployment.source_root : deployment.project;
  std::error_code ignored;
  const auto root = std::filesystem::canonical(folder.empty() ? "/" : folder, ignored);
  std::set<std::string> paths = paths_used_in(run, root);
  for (const auto& [name, hash] : earlier) {
    if (name.starts_with("./")) paths.insert(name);
  }
  BinaryHashes hashes = hash_program_files(deployment);
  if (!folder.empty() && (earlier.empty() || earlier.contains(kModesName)))
    hashes[kModesName] = sim::digest_text(hash_modes(root, paths, !deployment.project.empty()));
  for (const std::string& path : paths) {
    if (!is_host_file(root / path)) continue;
    const std::string hash = sim::digest_text(fold_file(0, root / path));
    const auto named = hashes.find((root / path).filename());
    if (named == hashes.end() || named->second != hash) hashes[path] = hash;
  }
  return hashes;
}

void locate_program_files(Deployment& deployment, const std::filesystem::path& folder) {
  if (!deployment.project.empty()) return;
  std::vector<std::string> files;
  visit_command_lines(deployment, [&](Arguments& line, const std::string&) {
    for (std::string& path : line) {
      std::error_code ignored;
      if (std::filesystem::is_regular_file(folder / path, ignored) &&
          may_be_relative_file(line, path))
        files.push_back(path = file_argument(folder, path, "."));
    }
  });
  if (!files.empty() && deployment.source_root.empty())
    deployment.source_root = find_source_root(files, folder);
}

void relocate_program_files(Deployment& deployment, const std::filesystem::path& folder) {
  relocate_path(deployment.project, folder);
  relocate_path(deployment.source_root, folder);
  relocate_path(deployment.compose, folder);
  for (NodeGroup& group : deployment.groups) relocate_container(group, folder);
  for (NodeGroup& group : deployment.service_overrides) relocate_container(group, folder);
  if (deployment.tests) relocate_container(deployment.tests->runner, folder);
  if (!deployment.project.empty()) return;
  visit_command_lines(deployment, [&](Arguments& line, const std::string&) {
    for (std::string& path : line) {
      if (is_host_file(path) && may_be_relative_file(line, path))
        path = file_argument(".", path, folder);
    }
  });
}

}  // namespace ordeal::tools
