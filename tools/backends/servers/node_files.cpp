#include "tools/backends/servers/node_files.hpp"

#include <algorithm>
#include <cstdlib>
#include <filesystem>

#include "tools/core/store/run_folder.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

using sim::process::Volume;

std::string real_path(std::string path) {
  const char* home = std::getenv("HOME");
  if (path.starts_with('~') && home != nullptr) path.replace(0, 1, home);
  std::error_code ignored;
  return std::filesystem::weakly_canonical(std::filesystem::absolute(path), ignored);
}

// As in Docker, a source that does not exist is an empty folder.
Volume host_volume(const Deployment& deployment, const VolumeSpec& spec) {
  Volume volume{spec.target, real_path(spec.source), spec.is_read_only};
  std::error_code ignored;
  if (!std::filesystem::exists(volume.source, ignored)) volume.source.clear();
  if (!deployment.project.empty() && volume.source == real_path(deployment.project))
    volume.hidden = hidden_paths(volume.source);
  return volume;
}

void add_volumes(const Deployment& deployment, const NodeGroup& group, SharedVolumes& shared,
                 std::vector<Volume>& volumes) {
  const std::map<std::string, std::size_t> users = volume_users(deployment);
  for (const VolumeSpec& spec : group.volumes) {
    Volume volume = spec.is_of_host() ? host_volume(deployment, spec)
                                      : Volume{spec.target, "", spec.is_read_only};
    if (!spec.is_of_host() && !spec.source.empty() && users.at(spec.source) > 1) {
      auto& known = shared[spec.source];
      if (!known) known = std::make_shared<sim::process::SharedVolume>(users.at(spec.source));
      volume.shared = known;
    }
    std::erase_if(volumes, [&](const Volume& other) { return other.path == volume.path; });
    volumes.push_back(std::move(volume));
  }
}

// A name that stands for several nodes leads different nodes to different ones.
void add_names(const Deployment& deployment, sim::NodeId id, bool forwards_ports,
               sim::process::HostOptions& options) {
  std::uint32_t first = 0;
  for (const NodeGroup& group : deployment.groups) {
    const auto count = static_cast<std::uint32_t>(group.nodes.size());
    Arguments names = group.aliases;
    if (group.name != group.nodes.front() && !deployment.project.empty())
      names.push_back(group.name);
    for (const std::string& name : names) {
      for (std::uint32_t i = 0; i < count; ++i)
        options.aliases.emplace_back(name, sim::NodeId{first + (id.value + i) % count});
    }
    for (const PortSpec& port : group.ports) {
      if (forwards_ports) options.forwarded_ports[port.published] = {{first}, port.target};
    }
    first += count;
  }
}

}  // namespace

std::map<std::string, std::size_t> volume_users(const Deployment& deployment) {
  std::map<std::string, std::size_t> users;
  for (const NodeGroup& group : deployment.groups) {
    for (const VolumeSpec& spec : group.volumes) {
      if (!spec.is_of_host() && !spec.source.empty()) users[spec.source] += group.nodes.size();
    }
  }
  return users;
}

void configure_host(const Deployment& deployment, sim::NodeId id, SharedVolumes& shared,
                    sim::process::HostOptions& options) {
  static const NodeGroup client;
  const bool is_client = id.value >= deployment.server_count();
  const NodeGroup& group = is_client ? client : deployment.group_of(id.value);
  sim::process::FileLayout& files = options.files;
  if (!deployment.project.empty()) {
    files.volumes.push_back(host_volume(deployment, {deployment.project, kProjectFolder}));
    files.working_folder = kProjectFolder;
    options.reaches_disk_changes = true;
  }
  if (const std::shared_ptr<const Image>& image = group.unpacked_image) {
    files.image = image->root;
    files.owners = {image, &image->owners};
    files.working_folder = image->working_folder;
    for (const std::string& path : image->volumes) files.volumes.push_back({path});
  }
  add_volumes(deployment, group, shared, files.volumes);
  if (!group.working_folder.empty()) {
    files.working_folder =
        (std::filesystem::path(files.working_folder) / group.working_folder).lexically_normal();
  }
  add_names(deployment, id, is_client || group.name == kTestRunner, options);
}

bool is_setup_wipeable(const sim::process::FileLayout& files) {
  const auto is_wiped = [](const Volume& each) { return each.source.empty() && !each.shared; };
  if (!files.image.empty()) return std::ranges::any_of(files.volumes, is_wiped);
  const auto disk = std::ranges::find(files.volumes, "/data", &Volume::path);
  return disk == files.volumes.end() || is_wiped(*disk);
}

sim::process::Command image_command(const NodeGroup& group, Arguments arguments,
                                    const Variables& variables) {
  const Image& image = *group.unpacked_image;
  Variables environment = {{"HOME", group.account.home}, {"PATH", kImageSearchPath}};
  for (const auto& [name, value] : image.environment) environment[name] = value;
  for (const auto& [name, value] : variables) environment[name] = value;
  sim::process::Command command{std::move(arguments)};
  for (const auto& [name, value] : environment) command.environment.push_back(name + '=' + value);
  command.user = {group.account.user, group.account.group};
  command.groups = group.account.groups;
  return command;
}

std::string project_search_path(const std::string& project) {
  std::string path;
  std::error_code ignored;
  for (const std::string folder : {"/.venv/bin", "/venv/bin", "/node_modules/.bin"}) {
    if (std::filesystem::is_directory(project + folder, ignored))
      path += kProjectFolder + folder + ':';
  }
  return path;
}

std::vector<std::string> hidden_paths(const std::string& project) {
  namespace fs = std::filesystem;
  std::set<std::string> paths = {".git", "regressions", "runs"};
  std::error_code ignored;
  const auto has_one_entry = [&](const fs::path& folder) {
    return std::distance(fs::directory_iterator(project / folder, ignored), {}) == 1;
  };
  for (fs::recursive_directory_iterator
           next(project, fs::directory_options::skip_permission_denied, ignored),
       end;
       next != end; next.increment(ignored)) {
    const std::string name = next->path().filename();
    if ((next.depth() == 0 && paths.contains(name)) || name == "node_modules" ||
        name == "site-packages")
      next.disable_recursion_pending();
    if (name == kPytestCache) paths.insert(next->path().lexically_relative(project));
    if (name != kDatabaseFile || next.depth() == 0) continue;
    fs::path runs = next->path().parent_path().lexically_relative(project);
    while (runs.has_parent_path() && has_one_entry(runs.parent_path())) runs = runs.parent_path();
    paths.insert(runs);
  }
  return {paths.begin(), paths.end()};
}

}  // namespace ordeal::tools
