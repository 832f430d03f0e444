#pragma once
// Provides the private working directory and the log of a node's external program. The directory
// starts empty. Like a disk, it survives crashes of the node, as does the log; both are deleted
// when the run ends. The directory is in memory if there is enough space, and otherwise in
// `TMPDIR`.

#include <filesystem>

#include "tools/support/descriptor.hpp"

namespace ordeal::tools {

class NodeFolder {
 public:
  /// Creates the directory. Throws `std::system_error` on failure.
  NodeFolder();
  NodeFolder(const NodeFolder&) = delete;
  NodeFolder& operator=(const NodeFolder&) = delete;
  ~NodeFolder();

  const std::filesystem::path& path() const { return path_; }
  /// Returns the file to which all incarnations of the node append their stderr.
  const Descriptor& log() const { return log_; }

 private:
  std::filesystem::path path_;
  Descriptor log_;
};

}  // namespace ordeal::tools
