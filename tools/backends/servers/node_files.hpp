#pragma once
// Derives the files, the names and the environment of a node from its group.

#include <map>
#include <memory>
#include <string>

#include "sim/process/host.hpp"
#include "tools/backends/servers/deployment.hpp"

namespace ordeal::tools {

/// The volumes of one run that several nodes mount, by name.
using SharedVolumes = std::map<std::string, std::shared_ptr<sim::process::SharedVolume>>;

/// Returns the number of mounts of each named volume.
std::map<std::string, std::size_t> volume_users(const Deployment& deployment);

/// Sets the files, the aliases and the forwarded ports of the node `id`, a server or a client.
/// Adds to `shared` as needed. REQUIRES: `deployment` is a result of with_test_runner().
void configure_host(const Deployment& deployment, sim::NodeId id, SharedVolumes& shared,
                    sim::process::HostOptions& options);

/// Returns true if `files` and `setup` must be repeated after `disk: wipe`, because it empties
/// /data or, with an image, any volume.
bool is_setup_wipeable(const sim::process::FileLayout& files);

/// Returns the command for `arguments` in the image of `group`, with the image's user and
/// environment. `variables` take precedence.
sim::process::Command image_command(const NodeGroup& group, Arguments arguments,
                                    const Variables& variables);

/// Returns the folders of the project that precede the host's PATH, each followed by a colon: those
/// of its Python virtual environment and of its npm packages.
std::string project_search_path(const std::string& project);

/// The folder in which pytest lists the tests that it has ever collected, and those that have
/// failed.
inline constexpr const char* kPytestCache = ".pytest_cache";

/// Returns the relative paths in a project that nodes do not see, because they change between a run
/// and its replay: the repository, the regressions, the folders of saved runs, and kPytestCache.
std::vector<std::string> hidden_paths(const std::string& project);

}  // namespace ordeal::tools
