// Handles the system calls that open, inspect, change and sync files and folders.

#include <sys/statfs.h>

#include <algorithm>
#include <cstdio>
#include <filesystem>

#include "sim/process/call.hpp"
#include "sim/process/disk_file.hpp"
#include "sim/process/special_files.hpp"

namespace ordeal::sim::process {
namespace {

constexpr Fd kWorkingFolder{AT_FDCWD};

// A path, and the descriptor of the folder that it is relative to.
struct PathArgument {
  Fd folder;
  Path name;
};

std::string resolved(const Call& call, PathArgument path) {
  return call.resolve(path.folder, path.name.text());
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

// The tracer truncates the file itself, so that the journal sees its old contents.
Result open_for_writing(Call& call, PathArgument path, int flags, mode_t mode) {
  Journal& journal = call.system.journal();
  const std::string absolute = (flags & O_CREAT) != 0 ? resolved(call, path) : "";
  const bool creates = name_on_disk(absolute) && journal.entry_at(absolute).mode == 0;
  const Result descriptor = call.execute(SYS_openat, path.folder, path.name.address(),
                                         flags & ~(O_TRUNC | O_DIRECT), mode);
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
  file->flags = flags;
  if (flags & O_TRUNC) file->truncate(0);
  return call.install(descriptor, file);
}

Result sys_openat(Call& call, Fd folder, Path path, Flags flags, mode_t mode) {
  if (auto& damaged = call.system.damaged_files; !damaged.empty()) {
    const auto found = damaged.find(name_on_disk(resolved(call, {folder, path})).value_or(""));
    if (found != damaged.end()) ++found->second;
  }
  if (flags & O_PATH) return kNative;  // Linux then ignores the access mode, O_CREAT and O_TRUNC.
  if ((flags & (O_ACCMODE | O_CREAT | O_DIRECT | O_TRUNC)) == O_RDONLY) return kNative;
  return open_for_writing(call, {folder, path}, flags, mode);
}

Result sys_open(Call& call, Path path, Flags flags, mode_t mode) {
  return sys_openat(call, kWorkingFolder, path, flags, mode);
}

Result sys_creat(Call& call, Path path, mode_t mode) {
  return sys_open(call, path, Flags{O_CREAT | O_WRONLY | O_TRUNC}, mode);
}

// Inspecting

// Replaces the fields that depend on the host or on real time in the `struct stat` at `out`.
Result stat_file(Call& call, Pointer<struct stat> out, const std::shared_ptr<File>& file) {
  if (const Result error = call.tracee.execute()) return error;
  struct stat status = out.get();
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
  out.put(status);
  return 0;
}

Result sys_stat(Call& call, Path /*path*/, Pointer<struct stat> out) {
  return stat_file(call, out, nullptr);
}

Result sys_fstat(Call& call, Fd descriptor, Pointer<struct stat> out) {
  return stat_file(call, out, call.file(descriptor));
}

Result sys_newfstatat(Call& call, Fd folder, Path /*path*/, Pointer<struct stat> out, Flags flags) {
  return stat_file(call, out, (flags & AT_EMPTY_PATH) != 0 ? call.file(folder) : nullptr);
}

// Describes an ext4 file system of 64 GiB that is half full.
Result stat_file_system(Call& call, Pointer<struct statfs> out) {
  if (const Result error = call.tracee.execute()) return error;
  struct statfs status {};
  status.f_type = 0xef53;
  status.f_bsize = status.f_frsize = kPageBytes;
  status.f_blocks = status.f_files = 1 << 24;
  status.f_bfree = status.f_bavail = status.f_ffree = 1 << 23;
  status.f_namelen = 255;
  out.put(status);
  return 0;
}

Result sys_statfs(Call& call, Path /*path*/, Pointer<struct statfs> out) {
  return stat_file_system(call, out);
}

Result sys_fstatfs(Call& call, Fd /*descriptor*/, Pointer<struct statfs> out) {
  return stat_file_system(call, out);
}

Result sys_utimensat(Call& call, Fd folder, Path path, Pointer<timespec> times, Flags /*flags*/) {
  if (const Result error = call.tracee.execute()) return error;
  const timespec time = times ? times.at(1).get() : timespec{0, UTIME_NOW};
  const std::string outside =
      path ? call.system.sandbox().outside_path(resolved(call, {folder, path}))
           : descriptor_path(call, folder);
  const std::shared_ptr<Journal::Inode> inode = call.system.journal().find(outside);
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

Result sys_mkdir(Call& call, Path path, mode_t /*mode*/) {
  return change_folder(call, {kWorkingFolder, path});
}

Result sys_mkdirat(Call& call, Fd folder, Path path, mode_t /*mode*/) {
  return change_folder(call, {folder, path});
}

Result sys_link(Call& call, Path /*target*/, Path path) {
  return change_folder(call, {kWorkingFolder, path});
}

Result sys_linkat(Call& call, Fd /*target_folder*/, Path /*target*/, Fd folder, Path path,
                  Flags /*flags*/) {
  return change_folder(call, {folder, path});
}

Result sys_symlinkat(Call& call, Path /*target*/, Fd folder, Path path) {
  return change_folder(call, {folder, path});
}

Result sys_unlink(Call& call, Path path) { return change_folder(call, {kWorkingFolder, path}); }

Result sys_unlinkat(Call& call, Fd folder, Path path, Flags /*flags*/) {
  return change_folder(call, {folder, path});
}

Result sys_renameat(Call& call, Fd old_folder, Path old_path, Fd new_folder, Path new_path) {
  return change_folder(call, {new_folder, new_path}, PathArgument{old_folder, old_path});
}

Result sys_rename(Call& call, Path old_path, Path new_path) {
  return sys_renameat(call, kWorkingFolder, old_path, kWorkingFolder, new_path);
}

Result sys_renameat2(Call& call, Fd old_folder, Path old_path, Fd new_folder, Path new_path,
                     Flags flags) {
  if (flags & ~RENAME_NOREPLACE) return call.refuse("RENAME_EXCHANGE", EINVAL);
  return sys_renameat(call, old_folder, old_path, new_folder, new_path);
}

std::shared_ptr<DiskFile> disk_file(const Call& call, int descriptor) {
  return std::dynamic_pointer_cast<DiskFile>(call.file(descriptor));
}

Result sys_ftruncate(Call& call, Fd descriptor, off_t size) {
  const std::shared_ptr<DiskFile> file = disk_file(call, descriptor);
  return file ? file->truncate(size) : kNative;
}

Result sys_truncate(Call& call, Path path, off_t size) {
  const std::string outside =
      call.system.sandbox().outside_path(resolved(call, {kWorkingFolder, path}));
  const std::shared_ptr<Journal::Inode> inode = call.system.journal().find(outside);
  if (inode && size >= 0) call.system.journal().before_truncation(inode, size);
  return kNative;
}

// Space is not reserved, because the disk is memory and servers preallocate large logs.
Result sys_fallocate(Call& call, Fd descriptor, Flags mode, off_t offset, off_t length) {
  const std::shared_ptr<DiskFile> file = disk_file(call, descriptor);
  if (!file) return kNative;
  if (offset < 0 || length <= 0) return -EINVAL;
  if (mode & ~FALLOC_FL_KEEP_SIZE) return -EOPNOTSUPP;  // As on many file systems.
  off_t end = 0;
  if (__builtin_add_overflow(offset, length, &end) || end <= file->size()) return 0;
  if (call.system.node().disk().refuses_growth(file->name())) return -ENOSPC;
  return mode == FALLOC_FL_KEEP_SIZE ? 0 : file->truncate(end);
}

// Returns the inode number of an open file or folder, or 0 if it is not on the disk.
ino_t inode_on_disk(const Call& call, int descriptor) {
  struct stat status {};
  const bool exists = ::stat(descriptor_path(call, descriptor).c_str(), &status) == 0;
  return exists && call.system.sandbox().is_data_device(status.st_dev) ? status.st_ino : 0;
}

Result sys_fsync(Call& call, Fd descriptor) {
  if (call.wait.has_started) return sync_to_disk(call, {});
  if (const auto file = disk_file(call, descriptor)) return sync_to_disk(call, file->whole_file());
  const ino_t inode = inode_on_disk(call, descriptor);
  if (inode == 0) return kNative;
  if (const Result error = call.tracee.execute()) return error;  // For O_PATH or a FIFO.
  return sync_to_disk(call, {{{inode}}, name_of_descriptor(call, descriptor)});
}

Result sys_syncfs(Call& call, Fd descriptor) {
  if (call.wait.has_started) return sync_to_disk(call, {});
  if (!is_open_for_io(call, descriptor)) return -EBADF;
  return inode_on_disk(call, descriptor) != 0 ? sync_to_disk(call, {}) : 0;
}

Result sys_sync(Call& call) { return sync_to_disk(call, {}); }

constexpr CallSpec kFileSystemCalls[] = {
    handled<sys_creat>(SYS_creat),
    handled<sys_fallocate>(SYS_fallocate),
    handled<sys_fsync>(SYS_fdatasync),
    handled<sys_fstat>(SYS_fstat),
    handled<sys_fstatfs>(SYS_fstatfs),
    handled<sys_fsync>(SYS_fsync),
    handled<sys_ftruncate>(SYS_ftruncate),
    handled<sys_link>(SYS_link),
    handled<sys_linkat>(SYS_linkat),
    handled<sys_stat>(SYS_lstat),
    handled<sys_mkdir>(SYS_mkdir),
    handled<sys_mkdirat>(SYS_mkdirat),
    handled<sys_newfstatat>(SYS_newfstatat),
    handled<sys_open>(SYS_open),
    handled<sys_openat>(SYS_openat),
    handled<sys_rename>(SYS_rename),
    handled<sys_renameat>(SYS_renameat),
    handled<sys_renameat2>(SYS_renameat2),
    handled<sys_unlink>(SYS_rmdir),
    handled<sys_stat>(SYS_stat),
    handled<sys_statfs>(SYS_statfs),
    handled<sys_link>(SYS_symlink),
    handled<sys_symlinkat>(SYS_symlinkat),
    handled<sys_sync>(SYS_sync),
    handled<sys_syncfs>(SYS_syncfs),
    handled<sys_truncate>(SYS_truncate),
    handled<sys_unlink>(SYS_unlink),
    handled<sys_unlinkat>(SYS_unlinkat),
    handled<sys_utimensat>(SYS_utimensat),
    // sync_file_range(2) guarantees nothing: it flushes neither metadata nor the disk's cache.
    passed_through<Fd, off_t, off_t, Flags>(SYS_sync_file_range),
    passed_through<Fd, off_t, off_t, int>(SYS_fadvise64),
    passed_through<Fd, off_t, std::size_t>(SYS_readahead),
    passed_through<Path, Flags>(SYS_access),
    passed_through<Fd, Path, Flags>(SYS_faccessat),
    passed_through<Fd, Path, Flags, Flags>(SYS_faccessat2),
    passed_through<Path>(SYS_chdir),
    passed_through<Fd>(SYS_fchdir),
    passed_through<Buffer, std::size_t>(SYS_getcwd),
    passed_through<Fd, Buffer, unsigned>(SYS_getdents),
    passed_through<Fd, Buffer, unsigned>(SYS_getdents64),
    passed_through<Path, Buffer, int>(SYS_readlink),
    passed_through<Fd, Path, Buffer, int>(SYS_readlinkat),
    passed_through<mode_t>(SYS_umask),
    passed_through<Path, mode_t>(SYS_chmod),
    passed_through<Fd, mode_t>(SYS_fchmod),
    passed_through<Fd, Path, mode_t>(SYS_fchmodat),
    passed_through<Path, uid_t, gid_t>(SYS_chown),
    passed_through<Fd, uid_t, gid_t>(SYS_fchown),
    passed_through<Fd, Path, uid_t, gid_t, Flags>(SYS_fchownat),
    passed_through<Path, uid_t, gid_t>(SYS_lchown),
    passed_through<Path, Path, Buffer, std::size_t>(SYS_getxattr),
    passed_through<Path, Path, Buffer, std::size_t>(SYS_lgetxattr),
    passed_through<Fd, Path, Buffer, std::size_t>(SYS_fgetxattr),
    passed_through<Path, Buffer, std::size_t>(SYS_listxattr),
    passed_through<Path, Buffer, std::size_t>(SYS_llistxattr),
    passed_through<Fd, Buffer, std::size_t>(SYS_flistxattr),
    passed_through<Fd, Path, Buffer, std::size_t, Flags>(SYS_fsetxattr),
    passed_through<Path, Path, Buffer, std::size_t, Flags>(SYS_setxattr),
};

}  // namespace

std::span<const CallSpec> file_system_calls() { return kFileSystemCalls; }

}  // namespace ordeal::sim::process
