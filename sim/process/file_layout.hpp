#pragma once
// Describes the files that a node sees, if they are not just those of the host: a container image
// as its root, and volumes. See docs/design/applications.md.

#include <cstdint>
#include <map>
#include <memory>
#include <stdexcept>
#include <string>
#include <utility>
#include <vector>

#include "sim/process/descriptor.hpp"

namespace ordeal::sim::process {

inline constexpr const char* kDataFolder = "/data";
/// Returns the name by which reports and faults refer to the file with this absolute path.
inline std::string without_data_folder(const std::string& path) {
  const std::string prefix = std::string(kDataFolder) + '/';
  return path.starts_with(prefix) ? path.substr(prefix.size()) : path;
}

/// A volume cannot be mounted, although the machine can run sandboxes.
struct MountError : std::runtime_error {
  using std::runtime_error::runtime_error;
};

/// A file system that several nodes mount, like a reliable NFS server. No fault affects its files.
class SharedVolume {
 public:
  /// Creates an empty volume that can be mounted `mount_count` times. Throws on failure.
  explicit SharedVolume(std::size_t mount_count);
  /// Returns a mount that is not attached yet; see move_mount(2). REQUIRES: one is left.
  Descriptor take_mount();

 private:
  std::vector<Descriptor> mounts_;
};

/// A folder or a file of a node. Unless it is shared or read-only, it is a part of the node's disk.
struct Volume {
  std::string path;  ///< Absolute and normalized.
  /// The canonical path of a folder or a file of the host, which supplies the initial contents and
  /// is never written. If it is empty, the volume begins with the image's files at `path`.
  std::string source = {};
  bool is_read_only = false;
  std::vector<std::string> hidden = {};  ///< Paths in a writable `source` that are left out.
  std::shared_ptr<SharedVolume> shared = nullptr;
};

/// A user id and a group id.
using Owner = std::pair<std::uint32_t, std::uint32_t>;

struct FileLayout {
  /// The canonical path of an unpacked image, or empty for the host's files. All of an image is
  /// writable and a part of the node's disk, and its programs can change their user.
  std::string image = {};
  /// The owners of the image's files, by path; all others belong to root. May be null.
  std::shared_ptr<const std::map<std::string, Owner>> owners = nullptr;
  std::vector<Volume> volumes = {};
  std::string working_folder = "/data";  ///< Programs start here. It is created if it is missing.
};

}  // namespace ordeal::sim::process
