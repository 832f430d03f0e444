#pragma once
// Reports the paths that traced programs use. Observing them does not change a run.

#include <functional>
#include <string>

namespace ordeal::sim::process {

/// Receives the absolute path of a file that a program opens, executes or inspects, and that may
/// not exist. If it lies in one of HostOptions::mounts, `is_mounted` is set and `path` is the
/// host's.
using PathObserver = std::function<void(const std::string& path, bool is_mounted)>;

/// Returns the observer of all hosts of this process, which is usually null.
inline PathObserver& path_observer() {
  static PathObserver observer;
  return observer;
}

}  // namespace ordeal::sim::process
