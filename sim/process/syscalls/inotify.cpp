// Handles the system calls of inotify(7).

#include "sim/process/fs/inotify.hpp"

#include <sys/inotify.h>

#include "sim/process/syscalls/table.hpp"
#include "sim/process/system/path_argument.hpp"

namespace ordeal::sim::process {
namespace {

Result sys_inotify_init1(Call& call, Flags flags) {
  if (flags & ~(IN_CLOEXEC | IN_NONBLOCK)) return -EINVAL;
  return call.open(std::make_shared<Inotify>(call.file_system), flags);
}

Result sys_inotify_init(Call& call) { return sys_inotify_init1(call, Flags{0}); }

Result sys_inotify_add_watch(Call& call, Fd descriptor, Path path, Flags flags) {
  const auto mask = static_cast<std::uint32_t>(flags);
  const auto instance = call.file_as<Inotify>(descriptor, EINVAL);
  if (mask == 0 || ((mask & IN_MASK_ADD) != 0 && (mask & IN_MASK_CREATE) != 0)) return -EINVAL;
  const struct stat status =
      status_of(locate(call, path, (mask & IN_DONT_FOLLOW) != 0 ? AT_SYMLINK_NOFOLLOW : 0));
  if ((mask & IN_ONLYDIR) != 0 && !S_ISDIR(status.st_mode)) return -ENOTDIR;
  if ((status.st_mode & S_IRUSR) == 0) return -EACCES;
  if (mask & (IN_ACCESS | IN_OPEN | IN_CLOSE_NOWRITE)) {
    call.kernel.report_unsupported(
        "the inotify events IN_ACCESS, IN_OPEN and IN_CLOSE_NOWRITE (never delivered)");
  }
  return instance->add_watch(call.file_system.metadata.of(status),
                             call.kernel.sandbox.device_number(status.st_dev), mask);
}

Result sys_inotify_rm_watch(Call& call, Fd descriptor, int id) {
  return call.file_as<Inotify>(descriptor, EINVAL)->remove_watch(id);
}

constexpr CallSpec kInotifyCalls[] = {
    handled<sys_inotify_add_watch>(SYS_inotify_add_watch),
    handled<sys_inotify_init>(SYS_inotify_init),
    handled<sys_inotify_init1>(SYS_inotify_init1),
    handled<sys_inotify_rm_watch>(SYS_inotify_rm_watch),
};

}  // namespace

std::span<const CallSpec> inotify_calls() { return kInotifyCalls; }

}  // namespace ordeal::sim::process
