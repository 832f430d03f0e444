#include "sim/process/system/path_argument.hpp"

#include <filesystem>

#include "sim/process/fs/real_file.hpp"
#include "sim/process/path_observer.hpp"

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

struct stat status_of(const Tracee& tracee, int descriptor) {
  struct stat status {};
  ::stat(tracee.descriptor_link(descriptor).c_str(), &status);
  return status;
}

void observe_path(const System& system, const Thread& thread, int folder, const std::string& path) {
  if (!path_observer() || path.empty()) return;
  const std::filesystem::path start = path[0] == '/' ? "" : thread.tracee.path_of(folder);
  const std::string absolute = (start / path).lexically_normal();
  for (const auto& [mount, source] : system.kernel.options.mounts) {
    if (absolute.starts_with(mount + '/'))
      return path_observer()(source + absolute.substr(mount.size()), true);
  }
  path_observer()(absolute, false);
}

std::shared_ptr<File> any_file(const Call& call, Fd descriptor) {
  std::shared_ptr<File> file = call.file(descriptor);
  if (!file) file = std::make_shared<RealFile>(call.file_system, locate(call, descriptor));
  if (file->flags & O_PATH) throw CallError{EBADF};
  return file;
}

}  // namespace ordeal::sim::process
