#include "sim/process/path_argument.hpp"

#include <filesystem>

namespace ordeal::sim::process {

// The thread opens the path itself, because only it can follow links such as /proc/self/fd/3.
Descriptor locate(const Call& call, PathArgument path, int flags) {
  if ((flags & AT_EMPTY_PATH) != 0 && path.name.text().empty()) {
    if (path.folder != AT_FDCWD) return locate(call, path.folder);
    return Descriptor(::open(call.tracee.descriptor_link(AT_FDCWD).c_str(), O_PATH | O_CLOEXEC));
  }
  const int open_flags = O_PATH | ((flags & AT_SYMLINK_NOFOLLOW) != 0 ? O_NOFOLLOW : 0);
  const auto opened =
      static_cast<int>(call.execute(SYS_openat, path.folder, path.name.address(), open_flags));
  if (opened < 0) throw CallError{-opened};
  Descriptor file = call.borrow(opened);
  call.execute(SYS_close, opened);
  return file;
}

Descriptor locate(const Call& call, Path path, int flags) {
  return locate(call, {kWorkingFolder, path}, flags);
}

Descriptor locate(const Call& call, Fd descriptor, int /*flags*/) {
  Descriptor file = call.borrow(descriptor);
  if (!file) throw CallError{EBADF};
  return file;
}

std::string reopening_path(const Descriptor& file) {
  return "/proc/self/fd/" + std::to_string(file.number());
}

std::string path_of(const Descriptor& file) {
  std::error_code ignored;
  return std::filesystem::read_symlink(reopening_path(file), ignored);
}

struct stat status_of(const Descriptor& file) {
  struct stat status {};
  checked(::fstat(file.number(), &status), "inspect a node's file");
  return status;
}

struct stat status_of(const Tracee& tracee, int descriptor) {
  struct stat status {};
  ::stat(tracee.descriptor_link(descriptor).c_str(), &status);
  return status;
}

}  // namespace ordeal::sim::process
