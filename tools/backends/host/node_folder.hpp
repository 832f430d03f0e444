#pragma once
// Provides the private working directory of a node's untraced program. The directory starts empty.
// Like a disk, it survives crashes of the node; it is deleted when the run ends. It is in memory if
// there is enough space, and otherwise in `TMPDIR`.

#include <filesystem>

namespace ordeal::tools {

class NodeFolder {
 public:
  /// Creates the directory. Throws `std::system_error` on failure.
  NodeFolder();
  /// Likewise, but in `parent`.
  explicit NodeFolder(const std::filesystem::path& parent);
  NodeFolder(const NodeFolder&) = delete;
  NodeFolder& operator=(const NodeFolder&) = delete;
  ~NodeFolder();

  const std::filesystem::path& path() const { return path_; }

 private:
  std::filesystem::path path_;
};

}  // namespace ordeal::tools
