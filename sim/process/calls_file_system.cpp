// Handles the system calls that open, inspect, change and sync files and folders.

#include <sys/statfs.h>

#include <algorithm>
#include <charconv>
#include <cstdio>
#include <filesystem>

#include "sim/process/call.hpp"
#include "sim/process/disk_file.hpp"
#include "sim/process/special_files.hpp"

namespace ordeal::sim::process {
namespace {

// The entries of a process in /proc that do not depend on the host's state.
constexpr std::string_view kRealProcessEntries[] = {"auxv", "cmdline", "comm", "environ",
                                                    "exe",  "fd",      "maps", "task"};

// A path argument: the descriptor of the folder that it is relative to, and its address.
struct PathArgument {
  int folder;
  Address address;
};
PathArgument path_in(const Call& call, std::size_t index) { return {AT_FDCWD, call[index]}; }
PathArgument path_at(const Call& call, std::size_t index) {
  return {call.integer(index), call[index + 1]};
}

std::string resolved(const Call& call, PathArgument path) {
  return call.resolve(path.folder, call.tracee.read_string(path.address));
}

std::string descriptor_path(const Call& call, Result descriptor) {
  return call.tracee.proc_path("fd/" + std::to_string(descriptor));
}

std::string name_of_descriptor(const Call& call, Result descriptor) {
  std::error_code ignored;
  return name_on_disk(std::filesystem::read_symlink(descriptor_path(call, descriptor), ignored))
      .value_or("");
}

// Opening

// Returns the descriptor that a path such as /dev/stderr or /proc/self/fd/7 stands for, or -1.
int descriptor_in_path(const std::string& path) {
  if (path == "/dev/stdin") return 0;
  if (path == "/dev/stdout") return 1;
  if (path == "/dev/stderr") return 2;
  int descriptor = -1;
  if (path.starts_with("/dev/fd/") || path.starts_with("/proc/self/fd/")) {
    std::from_chars(&path[path.rfind('/') + 1], &path[path.size()], descriptor);
  }
  return descriptor;
}

Result open_in_proc(Call& call, std::string path, std::uint64_t flags) {
  const std::string own = "/proc/" + std::to_string(call.process.id) + '/';
  if (path.starts_with(own)) path = "/proc/self/" + path.substr(own.size());
  const std::string entry = path.substr(path.rfind('/') + 1);
  if (path.starts_with("/proc/self/") && std::ranges::count(kRealProcessEntries, entry) != 0) {
    return kNative;
  }
  call.tracee.write(kScratchAddress, (kFixedFiles + path).substr(0, kPageBytes - 1) + '\0');
  return call.tracee.execute(SYS_open, {kScratchAddress, flags, 0});
}

// The tracer truncates the file itself, so that the journal sees its old contents.
Result open_for_writing(Call& call, PathArgument path, std::uint64_t flags, std::uint64_t mode) {
  Journal& journal = call.system.journal();
  const std::string absolute = (flags & O_CREAT) != 0 ? resolved(call, path) : "";
  const bool creates = name_on_disk(absolute) && journal.entry_at(absolute).mode == 0;
  const Result descriptor =
      call.tracee.execute(SYS_openat, {static_cast<std::uint64_t>(path.folder), path.address,
                                       flags & ~std::uint64_t{O_TRUNC | O_DIRECT}, mode});
  if (descriptor < 0) return descriptor;
  const std::shared_ptr<Journal::Inode> inode = journal.find(descriptor_path(call, descriptor));
  if (!inode) {
    if (flags & O_TRUNC) std::ignore = ::truncate(descriptor_path(call, descriptor).c_str(), 0);
    return descriptor;
  }
  if (creates) {
    journal.after_folder_change(absolute, {});
    call.system.modified[inode->number] = call.system.wall();
  }
  if ((flags & O_ACCMODE) == O_RDONLY) {
    if (flags & O_TRUNC) call.system.report_unsupported("O_TRUNC with O_RDONLY (ignored)");
    return descriptor;
  }
  const auto file =
      std::make_shared<DiskFile>(call.system, call.borrow(static_cast<int>(descriptor)), inode,
                                 name_of_descriptor(call, descriptor));
  file->flags = static_cast<int>(flags);
  if (flags & O_TRUNC) file->truncate(0);
  return call.install(descriptor, file);
}

Result open_path(Call& call, PathArgument path, std::uint64_t flags, std::uint64_t mode) {
  // The JVM is often configured to read /dev/./urandom.
  const std::string text =
      std::filesystem::path(call.tracee.read_string(path.address)).lexically_normal();
  if (text == "/dev/urandom" || text == "/dev/random") {
    return call.install(call.tracee.execute(), std::make_shared<RandomFile>(call.system));
  }
  if (const int descriptor = descriptor_in_path(text); descriptor >= 0) {
    const std::shared_ptr<File> file = call.file(descriptor);
    if (file && file->type() != 0) return call.open(file, flags & O_CLOEXEC);
  } else if (text.starts_with("/proc/")) {
    return open_in_proc(call, text, flags);
  }
  if (auto& damaged = call.system.damaged_files; !damaged.empty()) {
    const auto found = damaged.find(name_on_disk(resolved(call, path)).value_or(""));
    if (found != damaged.end()) ++found->second;
  }
  if (flags & O_PATH) return kNative;  // Linux then ignores the access mode, O_CREAT and O_TRUNC.
  if ((flags & (O_ACCMODE | O_CREAT | O_DIRECT | O_TRUNC)) == O_RDONLY) return kNative;
  return open_for_writing(call, path, flags, mode);
}

// Inspecting

// Replaces the fields that depend on the host or on real time in the `struct stat` at `out`.
Result stat_file(Call& call, Address out, const std::shared_ptr<File>& file) {
  if (const Result error = call.tracee.execute()) return error;
  auto status = call.tracee.get<struct stat>(out);
  const Sandbox& sandbox = call.system.sandbox();
  const dev_t device = sandbox.device_number(status.st_dev);
  if ((file && file->type() != 0) || (S_ISSOCK(status.st_mode) && device == 0)) {
    status = {};
    status.st_mode = (file ? file->type() : S_IFIFO) | 0600;
    status.st_nlink = 1;
    status.st_uid = status.st_gid = kSandboxUser;
    status.st_blksize = kPageBytes;
  } else if (device != 0) {
    const auto time = call.system.modified.find(status.st_ino);
    const bool has_time =
        sandbox.is_data_device(status.st_dev) && time != call.system.modified.end();
    status.st_mtim = timespec_of(has_time ? time->second : System::kEpoch);
    status.st_dev = device;
  }
  status.st_atim = status.st_ctim = status.st_mtim;
  call.tracee.put(out, status);
  return 0;
}

Result sys_newfstatat(Call& call) {
  const bool uses_descriptor = (call[3] & AT_EMPTY_PATH) != 0;
  return stat_file(call, call[2], uses_descriptor ? call.file(call.integer(0)) : nullptr);
}

// Describes an ext4 file system of 64 GiB that is half full.
Result stat_file_system(Call& call) {
  if (const Result error = call.tracee.execute()) return error;
  struct statfs status {};
  status.f_type = 0xef53;
  status.f_bsize = status.f_frsize = kPageBytes;
  status.f_blocks = status.f_files = 1 << 24;
  status.f_bfree = status.f_bavail = status.f_ffree = 1 << 23;
  status.f_namelen = 255;
  call.tracee.put(call[1], status);
  return 0;
}

Result sys_utimensat(Call& call) {
  if (const Result error = call.tracee.execute()) return error;
  const timespec time =
      call[2] == 0 ? timespec{0, UTIME_NOW} : call.tracee.get<timespec>(call[2] + sizeof(timespec));
  const std::string path =
      call[1] == 0 ? descriptor_path(call, call.integer(0))
                   : call.system.sandbox().outside_path(resolved(call, path_at(call, 0)));
  const std::shared_ptr<Journal::Inode> inode = call.system.journal().find(path);
  if (!inode || time.tv_nsec == UTIME_OMIT) return 0;
  call.system.modified[inode->number] =
      time.tv_nsec == UTIME_NOW ? call.system.wall() : duration_of(time);
  return 0;
}

// Changing

// Executes a call that creates, removes or replaces `path`, and enters it in the journal.
Result change_folder(Call& call, PathArgument path, std::optional<PathArgument> source = {}) {
  const std::string absolute = resolved(call, path);
  if (!name_on_disk(absolute)) return kNative;
  const std::string renamed_from = source ? resolved(call, *source) : "";
  Journal::Entry before = call.system.journal().entry_at(absolute);
  const Result result = call.tracee.execute();
  if (result == 0 && renamed_from != absolute) {
    call.system.journal().after_folder_change(absolute, std::move(before), renamed_from);
  }
  return result;
}

Result sys_renameat2(Call& call) {
  if (call.integer(4) & ~RENAME_NOREPLACE) return call.refuse("RENAME_EXCHANGE", EINVAL);
  return change_folder(call, path_at(call, 2), path_at(call, 0));
}

std::shared_ptr<DiskFile> disk_file(const Call& call, int descriptor) {
  return std::dynamic_pointer_cast<DiskFile>(call.file(descriptor));
}

Result sys_ftruncate(Call& call) {
  const std::shared_ptr<DiskFile> file = disk_file(call, call.integer(0));
  return file ? file->truncate(static_cast<off_t>(call[1])) : kNative;
}

Result sys_truncate(Call& call) {
  const std::string path = call.system.sandbox().outside_path(resolved(call, path_in(call, 0)));
  const std::shared_ptr<Journal::Inode> inode = call.system.journal().find(path);
  const auto size = static_cast<off_t>(call[1]);
  if (inode && size >= 0) call.system.journal().before_truncation(inode, size);
  return kNative;
}

// Space is not reserved, because the disk is memory and servers preallocate large logs.
Result sys_fallocate(Call& call) {
  const std::shared_ptr<DiskFile> file = disk_file(call, call.integer(0));
  if (!file) return kNative;
  if (static_cast<off_t>(call[2]) < 0 || static_cast<off_t>(call[3]) <= 0) return -EINVAL;
  if (call.integer(1) & ~FALLOC_FL_KEEP_SIZE) return -EOPNOTSUPP;  // As on many file systems.
  const auto end = static_cast<off_t>(call[2] + call[3]);
  if (end <= file->size()) return 0;
  if (call.system.node().disk().refuses_growth(file->name())) return -ENOSPC;
  return call.integer(1) == FALLOC_FL_KEEP_SIZE ? 0 : file->truncate(end);
}

// Returns the inode number of an open file or folder, or 0 if it is not on the disk.
ino_t inode_on_disk(const Call& call, int descriptor) {
  struct stat status {};
  const bool exists = ::stat(descriptor_path(call, descriptor).c_str(), &status) == 0;
  return exists && call.system.sandbox().is_data_device(status.st_dev) ? status.st_ino : 0;
}

Result sys_fsync(Call& call) {
  if (call.wait.has_started) return sync_to_disk(call, {});
  if (const auto file = disk_file(call, call.integer(0)))
    return sync_to_disk(call, file->whole_file());
  const ino_t inode = inode_on_disk(call, call.integer(0));
  if (inode == 0) return kNative;
  if (const Result error = call.tracee.execute()) return error;  // For O_PATH or a FIFO.
  return sync_to_disk(call, {{{inode}}, name_of_descriptor(call, call.integer(0))});
}

Result sys_syncfs(Call& call) {
  if (call.wait.has_started) return sync_to_disk(call, {});
  if (!is_open_for_io(call, call.integer(0))) return -EBADF;
  return inode_on_disk(call, call.integer(0)) != 0 ? sync_to_disk(call, {}) : 0;
}

constexpr CallSpec kFileSystemCalls[] = {
    {SYS_creat,
     [](Call& call) {
       return open_path(call, path_in(call, 0), O_CREAT | O_WRONLY | O_TRUNC, call[1]);
     }},
    {SYS_fallocate, sys_fallocate},
    {SYS_fdatasync, sys_fsync},
    {SYS_fstat, [](Call& call) { return stat_file(call, call[1], call.file(call.integer(0))); }},
    {SYS_fstatfs, stat_file_system},
    {SYS_fsync, sys_fsync},
    {SYS_ftruncate, sys_ftruncate},
    {SYS_link, [](Call& call) { return change_folder(call, path_in(call, 1)); }},
    {SYS_linkat, [](Call& call) { return change_folder(call, path_at(call, 2)); }},
    {SYS_lstat, [](Call& call) { return stat_file(call, call[1], nullptr); }},
    {SYS_mkdir, [](Call& call) { return change_folder(call, path_in(call, 0)); }},
    {SYS_mkdirat, [](Call& call) { return change_folder(call, path_at(call, 0)); }},
    {SYS_newfstatat, sys_newfstatat},
    {SYS_open, [](Call& call) { return open_path(call, path_in(call, 0), call[1], call[2]); }},
    {SYS_openat, [](Call& call) { return open_path(call, path_at(call, 0), call[2], call[3]); }},
    {SYS_rename,
     [](Call& call) { return change_folder(call, path_in(call, 1), path_in(call, 0)); }},
    {SYS_renameat,
     [](Call& call) { return change_folder(call, path_at(call, 2), path_at(call, 0)); }},
    {SYS_renameat2, sys_renameat2},
    {SYS_rmdir, [](Call& call) { return change_folder(call, path_in(call, 0)); }},
    {SYS_stat, [](Call& call) { return stat_file(call, call[1], nullptr); }},
    {SYS_statfs, stat_file_system},
    {SYS_symlink, [](Call& call) { return change_folder(call, path_in(call, 1)); }},
    {SYS_symlinkat, [](Call& call) { return change_folder(call, path_at(call, 1)); }},
    {SYS_sync, [](Call& call) { return sync_to_disk(call, {}); }},
    {SYS_syncfs, sys_syncfs},
    {SYS_truncate, sys_truncate},
    {SYS_unlink, [](Call& call) { return change_folder(call, path_in(call, 0)); }},
    {SYS_unlinkat, [](Call& call) { return change_folder(call, path_at(call, 0)); }},
    {SYS_utimensat, sys_utimensat},
    // sync_file_range(2) guarantees nothing: it flushes neither metadata nor the disk's cache.
    {SYS_sync_file_range, nullptr},
    {SYS_fadvise64, nullptr},
    {SYS_readahead, nullptr},
    {SYS_access, nullptr},
    {SYS_faccessat, nullptr},
    {SYS_faccessat2, nullptr},
    {SYS_chdir, nullptr},
    {SYS_fchdir, nullptr},
    {SYS_getcwd, nullptr},
    {SYS_getdents, nullptr},
    {SYS_getdents64, nullptr},
    {SYS_readlink, nullptr},
    {SYS_readlinkat, nullptr},
    {SYS_umask, nullptr},
    {SYS_chmod, nullptr},
    {SYS_fchmod, nullptr},
    {SYS_fchmodat, nullptr},
    {SYS_chown, nullptr},
    {SYS_fchown, nullptr},
    {SYS_fchownat, nullptr},
    {SYS_lchown, nullptr},
    {SYS_getxattr, nullptr},
    {SYS_lgetxattr, nullptr},
    {SYS_fgetxattr, nullptr},
    {SYS_listxattr, nullptr},
    {SYS_llistxattr, nullptr},
    {SYS_flistxattr, nullptr},
    {SYS_fsetxattr, nullptr},
    {SYS_setxattr, nullptr},
};

}  // namespace

std::span<const CallSpec> file_system_calls() { return kFileSystemCalls; }

}  // namespace ordeal::sim::process
