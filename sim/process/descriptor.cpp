#include "sim/process/descriptor.hpp"

#include <fcntl.h>

#include <filesystem>

namespace ordeal::sim::process {

std::string path_of(const Descriptor& file) {
  std::error_code ignored;
  return std::filesystem::read_symlink(reopening_path(file), ignored);
}

struct stat status_of(const Descriptor& file) {
  struct stat status {};
  checked(::fstat(file.number(), &status), "inspect a node's file");
  return status;
}

void write_host_file(const std::string& path, const std::string& contents) {
  std::filesystem::create_directories(std::filesystem::path(path).parent_path());
  const std::string action = "write " + path;
  const Descriptor file(checked(
      ::open(path.c_str(), O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0644), action.c_str()));
  checked(::write(file.number(), contents.data(), contents.size()), action.c_str());
}

}  // namespace ordeal::sim::process
