#include "sim/process/path_observer.hpp"

#include <filesystem>

#include "sim/process/system.hpp"

namespace ordeal::sim::process {

PathObserver& path_observer() {
  static PathObserver observer;
  return observer;
}

void observe_path(const System& system, const Thread& thread, int folder, const std::string& path) {
  if (!path_observer() || path.empty()) return;
  const std::filesystem::path start = path[0] == '/' ? "" : thread.tracee.path_of(folder);
  const std::string absolute = (start / path).lexically_normal();
  for (const auto& [mount, source] : system.options().mounts) {
    if (absolute.starts_with(mount + '/'))
      return path_observer()(source + absolute.substr(mount.size()), true);
  }
  path_observer()(absolute, false);
}

}  // namespace ordeal::sim::process
