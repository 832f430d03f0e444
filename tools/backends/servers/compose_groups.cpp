#include "tools/backends/servers/compose_groups.hpp"

#include <fnmatch.h>

#include <algorithm>
#include <filesystem>
#include <map>
#include <set>
#include <utility>

#include "tools/backends/containers/compose_reader.hpp"
#include "tools/backends/containers/variables.hpp"
#include "tools/backends/servers/node_files.hpp"
#include "tools/backends/supervisor/launcher.hpp"
#include "tools/core/scenario/parsers.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

namespace fs = std::filesystem;

constexpr sim::Duration kContainerRestartDelay = std::chrono::milliseconds(500);

Arguments escaped_arguments(Arguments arguments) {
  for (std::string& argument : arguments) argument = escape_placeholders(argument);
  return arguments;
}

void set_variables(const std::vector<std::pair<std::string, std::string>>& variables,
                   NodeGroup& group) {
  for (const auto& [name, value] : variables)
    group.environment.set(name, escape_placeholders(value));
}

bool is_below(const std::string& path, const std::string& folder) {
  return (path + '/').starts_with(folder + '/');
}

using Paths = std::set<std::string>;

// Returns the paths in `context` that match `pattern`, except those that are hidden.
Paths matching_paths(const std::string& context, const std::string& pattern, const Paths& hidden) {
  Paths paths = {context};
  std::error_code ignored;
  for (const fs::path& part : fs::path(normalized_path('/' + pattern)).relative_path()) {
    for (const std::string& folder : std::exchange(paths, {})) {
      for (const auto& entry : fs::directory_iterator(folder, ignored)) {
        const fs::path name = entry.path().filename();
        const bool matches = name == part || ::fnmatch(part.c_str(), name.c_str(), 0) == 0;
        if (matches && !hidden.contains(entry.path())) paths.insert(entry.path());
      }
    }
  }
  return paths;
}

// Returns the source on the host and the target of each file and folder that COPY names. Leaves out
// folders that would hide one of the host, such as /etc.
std::vector<VolumeSpec> copied_files(const ComposeBuild& build, const std::string& home,
                                     const Paths& hidden) {
  std::vector<VolumeSpec> copies;
  std::error_code ignored;
  const auto add = [&](const fs::path& source, const fs::path& named) {
    const std::string target = normalized_path(named);
    const bool is_on_host = !is_below(target, home) && fs::is_directory(target, ignored);
    if (fs::is_directory(source, ignored)) {
      if (!is_on_host) copies.push_back({source, target});
    } else {
      const bool keeps_name = !named.has_filename() || target == home || is_on_host;
      copies.push_back({source, keeps_name ? (target / source.filename()).string() : target});
    }
  };
  for (const ComposeCopy& copy : build.copies) {
    for (const std::string& source : matching_paths(build.context, copy.source, hidden)) {
      add(source, fs::path("/") / copy.target);
      if (build.working_folder.size() <= 1) add(source, fs::path(home) / copy.target);
    }
  }
  return copies;
}

// The files and folders of the host that stand for those of an image.
struct BuiltFiles {
  // As in Docker, a folder is merged with one that is at `target` already.
  void copy(const fs::path& source, const std::string& target) {
    std::error_code ignored;
    if (hidden.contains(source) || !fs::exists(source, ignored)) return;
    fs::path present;
    for (const auto& [path, origin] : sources) {  // A folder precedes those inside it.
      if (is_below(target, path)) present = origin + target.substr(path.size());
    }
    if (present != source && fs::is_directory(source, ignored) &&
        fs::is_directory(present, ignored)) {
      for (const auto& entry : fs::directory_iterator(source, ignored))
        copy(entry, target + '/' + entry.path().filename().string());
      return;
    }
    std::erase_if(sources, [&](const auto& entry) {
      return entry.first.starts_with(target + '/') &&
             fs::is_regular_file(source.string() + entry.first.substr(target.size()), ignored);
    });
    if (present != source) sources[target] = source;
  }

  std::map<std::string, std::string> sources;  // By their paths in the image.
  Paths hidden;
};

// The working folder `home` is the context, unless COPY fills it only from subfolders. In that case
// the dependencies, which the Dockerfile would install, are taken from the context.
std::map<std::string, std::string> built_files(const ComposeBuild& build, const std::string& home) {
  Paths hidden;
  for (const std::string& path : hidden_paths(build.context))
    hidden.insert(build.context + '/' + path);
  const std::vector<VolumeSpec> copies = copied_files(build, home, hidden);
  std::string base;
  for (const VolumeSpec& copy : copies) {
    if (copy.target == home && (base.empty() || copy.source == build.context)) base = copy.source;
  }
  BuiltFiles files{{{home, base.empty() ? build.context : base}}, hidden};
  for (const char* folder : {"/node_modules", "/.venv", "/venv"})
    files.copy(build.context + folder, home + folder);
  for (const VolumeSpec& copy : copies) files.copy(copy.source, copy.target);
  return files.sources;
}

// The context stands for the image's working folder. A volume inside it would begin with the files
// of the image, as for node_modules, so the context's own files take its place.
void apply_build(const ComposeService& service, NodeGroup& group) {
  const ComposeBuild& build = *service.build;
  const std::string home = build.working_folder.size() > 1 ? build.working_folder : "/app";
  if (!service.entrypoint) group.entrypoint = escaped_arguments(build.entrypoint);
  if (!service.entrypoint && !service.command) group.command = escaped_arguments(build.command);
  if (group.working_folder.empty()) group.working_folder = home;
  group.image.clear();
  group.user.clear();
  VariableList variables = build.environment;
  for (const std::string& path : split_at(find_variable(variables, "PATH").value_or(""), ':')) {
    if (is_below(path, home)) group.path_prefix += path + ':';
  }
  std::erase_if(variables, [](const auto& entry) { return entry.first == "PATH"; });
  set_variables(variables, group);
  const std::map<std::string, std::string> files = built_files(build, home);
  std::erase_if(group.volumes, [&](const VolumeSpec& volume) {
    std::error_code ignored;
    return !volume.is_of_host() && volume.target.starts_with(home + '/') &&
           (files.contains(volume.target) ||
            fs::exists(files.at(home) + volume.target.substr(home.size()), ignored));
  });
  const std::vector<VolumeSpec> stated = group.volumes;
  for (const auto& [target, source] : files) {
    const auto covers = [&path = target](const VolumeSpec& volume) {
      return is_below(path, volume.target);
    };
    if (std::ranges::none_of(stated, covers)) group.volumes.push_back({source, target});
  }
}

// A stated key takes precedence over the image's value.
void state_keys(const ComposeService& service, NodeGroup& group) {
  if (service.entrypoint || !group.entrypoint.empty()) group.stated.insert("entrypoint");
  if (!stop_signal_name(service.stop_signal).empty()) group.stated.insert("stop_signal");
}

}  // namespace

std::string group_name_of(const std::string& service) {
  const bool is_valid = !service.empty() && is_letter(service[0]) && service != kTestRunner &&
                        has_only_word_characters(service, "-_") && !is_implicit_boolean(service) &&
                        !is_reserved_node_name(service);
  if (is_valid) return service;
  std::string name = "service-" + service;
  std::ranges::replace_if(
      name, [](char c) { return !is_word_character(c, "-_"); }, '-');
  return name;
}

std::string located_image(const std::string& image, const std::string& folder) {
  const std::size_t begin = image_transport_length(image);
  if ((begin == 0 && !is_image_path(image, folder)) || image[begin] == '/') return image;
  return image.substr(0, begin) +
         relative_path(std::filesystem::path(folder) / image.substr(begin), ".");
}

std::string stop_signal_name(const std::string& signal) {
  for (const auto& [name, number] : stop_signals()) {
    if (signal == name || "SIG" + signal == name || signal == std::to_string(number)) return name;
  }
  return "";
}

NodeGroup group_of_service(const ComposeService& service, const std::string& folder,
                           bool has_other_image) {
  NodeGroup group;
  group.name = group_name_of(service.name);
  group.nodes = {group.name};
  if (service.replicas != 1) group.set_size(service.replicas);
  group.aliases = service.aliases;
  if (group.name != service.name) group.aliases.push_back(service.name);
  group.image = located_image(service.image, folder);
  group.entrypoint = escaped_arguments(service.entrypoint.value_or(Arguments()));
  group.command = escaped_arguments(service.command.value_or(Arguments()));
  group.user = service.user;
  group.working_folder = service.working_folder;
  for (const auto& [source, target, is_read_only] : service.volumes) {
    group.volumes.push_back({source, target, is_read_only});
  }
  for (const auto& [published, target] : service.ports) {
    if (published != 0) group.ports.push_back({published, target});
  }
  for (const std::string& other : service.depends_on) group.after.push_back(group_name_of(other));
  if (!service.health_check.empty())
    group.ready.emplace().command = escaped_arguments(service.health_check);
  if (service.restarts) group.restart = kContainerRestartDelay;
  group.restarts_after_success = service.restarts_after_success;
  const std::string signal = stop_signal_name(service.stop_signal);
  if (!signal.empty()) group.stop_signal = signal;
  group.runs_once = service.completes;
  if (service.build && !has_other_image) apply_build(service, group);
  set_variables(service.environment, group);
  state_keys(service, group);
  return group;
}

}  // namespace ordeal::tools
