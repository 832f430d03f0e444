#include "tools/backends/host/node_folder.hpp"

#include <stdlib.h>  // NOLINT: mkdtemp
#include <unistd.h>

#include <cerrno>
#include <cstdlib>
#include <system_error>

namespace ordeal::tools {
namespace {

// Returns /dev/shm if it has at least 1 GiB free and `TMPDIR` is unset, or else the temporary
// directory. Programs save state by renaming a file over an older one, which makes ext4 flush it to
// disk at once: exercise 10 took 3.6 times as long there.
std::filesystem::path parent_directory() {
  constexpr std::uintmax_t kFreeSpaceMin = std::uintmax_t{1} << 30;
  const std::filesystem::path memory = "/dev/shm";
  std::error_code error;
  const bool has_capacity =
      std::filesystem::space(memory, error).available >= kFreeSpaceMin && !error;
  const bool is_ours = std::getenv("TMPDIR") == nullptr && ::access(memory.c_str(), W_OK) == 0;
  return has_capacity && is_ours ? memory : std::filesystem::temp_directory_path();
}

}  // namespace

NodeFolder::NodeFolder() : NodeFolder(parent_directory()) {}

NodeFolder::NodeFolder(const std::filesystem::path& parent) {
  std::string name = (parent / "sim-node-XXXXXX").string();
  if (::mkdtemp(name.data()) == nullptr) {
    throw std::system_error(errno, std::generic_category(), "cannot create a node's directory");
  }
  path_ = name;
  // A program started by root may run as an unprivileged user.
  if (::geteuid() == 0) std::filesystem::permissions(path_, std::filesystem::perms::all);
}

NodeFolder::~NodeFolder() {
  std::error_code ignored;
  std::filesystem::remove_all(path_, ignored);
}

}  // namespace ordeal::tools
