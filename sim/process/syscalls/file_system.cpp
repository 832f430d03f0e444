// Handles the system calls that open, inspect, resize and sync files and folders.

#include <linux/magic.h>
#include <sys/statfs.h>
#include <sys/statvfs.h>
#include <sys/sysmacros.h>

#include <algorithm>
#include <cstdio>
#include <filesystem>
#include <tuple>

#include "sim/process/fs/disk_file.hpp"
#include "sim/process/fs/file_events.hpp"
#include "sim/process/fs/owners.hpp"
#include "sim/process/kernel/special_files.hpp"
#include "sim/process/syscalls/build_times.hpp"
#include "sim/process/syscalls/nested_calls.hpp"
#include "sim/process/syscalls/sdk.hpp"
#include "sim/process/system/call.hpp"
#include "sim/process/system/disk_sync.hpp"
#include "sim/process/system/fifo.hpp"

namespace ordeal::sim::process {
namespace {

// See Command::on_channel_write.
class ChannelFile final : public RealFile {
 public:
  using RealFile::RealFile;
  bool intercepts_writes() const override { return true; }
  Result write_at(std::string_view bytes, std::optional<off_t> /*offset*/) override {
    const Process& writer = kernel().scheduler.caller->process;
    const auto& accepts = writer.job->command.on_channel_write;
    return accepts && accepts(bytes, writer.id) ? std::ssize(bytes) : -EPERM;
  }
};

// Opening

// Returns the observer for a descriptor that is open for writing, or null if it needs none.
std::shared_ptr<RealFile> observe_writes(Call& call, int descriptor) {
  System& system = call.system;
  Descriptor shared = call.borrow(descriptor);
  const struct stat status = status_of(shared);
  if (!S_ISREG(status.st_mode) || system.kernel.sandbox.is_host_device(status.st_dev))
    return nullptr;
  const std::shared_ptr<Journal::Inode> inode =
      system.file_system.journal.find(reopening_path(shared));
  const std::string path = inode ? "" : path_of(shared);
  if (is_record_file(system, path))
    return std::make_shared<RecordFile>(system.file_system, std::move(shared));
  if (path == kChannelFile)
    return std::make_shared<ChannelFile>(system.file_system, std::move(shared));
  if (!inode) return std::make_shared<RealFile>(system.file_system, std::move(shared));
  return std::make_shared<DiskFile>(system.file_system, std::move(shared), inode,
                                    name_of_descriptor(call, descriptor));
}

// `absolute` is the resolved `path`. Only the thread can follow links such as /dev/stdout.
bool is_dangling_link(Call& call, PathArgument path, const std::string& absolute) {
  std::error_code ignored;
  return std::filesystem::is_symlink(call.kernel.sandbox.outside_path(absolute), ignored) &&
         call.execute(SYS_faccessat, path.folder, path.name.address(), F_OK) == -ENOENT;
}

// The tracer truncates the file itself, so that the journal sees its old contents.
Result open_for_writing(Call& call, PathArgument path, int flags, mode_t mode) {
  System& system = call.system;
  std::string absolute = (flags & O_CREAT) != 0 ? resolved(call, path) : "";
  const FolderEntry before = folder_entry_at(system.file_system, absolute);
  const bool creates_target = before.file != nullptr && is_dangling_link(call, path, absolute);
  const bool creates = creates_target || (before.folder != nullptr && before.file == nullptr);
  const auto descriptor = static_cast<int>(call.execute(
      SYS_openat, path.folder, path.name.address(), flags & ~(O_TRUNC | O_DIRECT), mode));
  if (descriptor < 0) return descriptor;
  if (creates_target) absolute = call.tracee.path_of(descriptor);
  if (creates && system.kernel.sandbox.name_on_disk(absolute))
    system.file_system.journal.after_folder_change(absolute, {});
  if (creates) note_creation(system.file_system, folder_entry_at(system.file_system, absolute));
  if (const auto& notify = call.process.job->command.on_file_created; notify && !absolute.empty())
    notify(absolute, call.process.id);
  const bool truncates = (flags & O_TRUNC) != 0 && !creates;
  if ((flags & O_ACCMODE) == O_RDONLY) {
    if (truncates) system.kernel.report_unsupported("O_TRUNC with O_RDONLY (ignored)");
    return descriptor;
  }
  const std::shared_ptr<RealFile> file = observe_writes(call, descriptor);
  if (!file) {
    if (truncates) std::ignore = ::truncate(call.tracee.descriptor_link(descriptor).c_str(), 0);
    return descriptor;
  }
  if ((flags & O_TMPFILE) == O_TMPFILE)
    note_birth(system.file_system, system.file_system.metadata.of(status_of(file->shared())));
  if (truncates) file->truncate(0);
  return call.install(descriptor, file);
}

// Since version 3.4, Ruby maps its source files, and a private mapping does not stop the process.
Result open_for_reading(Call& call, Path path) {
  const auto& notify = call.process.job->command.on_file_read;
  if (!notify || !call.process.program.name.starts_with("ruby"))
    return call.file_system.has_fifos ? call.tracee.execute()
                                      : kNative;  // open_fifo() may make calls.
  const Result descriptor = call.tracee.execute();
  if (descriptor >= 0 && path.text().ends_with(".rb"))
    notify(call.tracee.path_of(static_cast<int>(descriptor)), call.process.id);
  return descriptor;
}

Result sys_openat(Call& call, Fd folder, Path path, Flags flags, mode_t mode) {
  if (auto& damaged = call.file_system.damaged_files; !damaged.empty()) {
    const auto name = call.kernel.sandbox.name_on_disk(resolved(call, {folder, path}));
    const auto found = damaged.find(name.value_or(""));
    if (found != damaged.end()) ++found->second;
  }
  if (const std::optional<Result> opened = open_fifo(call, {folder, path}, flags)) return *opened;
  // With O_PATH, Linux ignores the access mode, O_CREAT and O_TRUNC.
  if ((flags & O_PATH) != 0 || (flags & (O_ACCMODE | O_CREAT | O_DIRECT | O_TRUNC)) == O_RDONLY)
    return open_for_reading(call, path);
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
// Regular files of the host keep their time of modification, because caches such as Python's record
// it; but see build_times.hpp. `path` may be null.
Result stat_file(Call& call, Path path, Pointer<struct stat> out,
                 const std::shared_ptr<File>& file) {
  if (const Result error = call.tracee.execute()) return error;
  const struct stat real = out.get();
  const FileRecord& record = call.file_system.metadata.of(real);
  const bool is_of_host = call.kernel.sandbox.is_host_device(real.st_dev);
  struct stat status = real;
  status.st_dev = call.kernel.sandbox.device_number(real.st_dev);
  status.st_nlink = call.kernel.sandbox.link_count(real);
  status.st_size = call.kernel.sandbox.visible_size(real);
  if (is_of_host && ((file && file->type() != 0) || S_ISSOCK(real.st_mode))) {
    status = {};
    status.st_mode = (file ? file->type() : S_IFIFO) | 0600;
    status.st_nlink = 1;
    std::tie(status.st_uid, status.st_gid) = call.process.credentials.effective();
  } else {
    std::tie(status.st_uid, status.st_gid) = owner_of(call.file_system, real);
  }
  const bool is_installed = call.kernel.sandbox.is_from_host(real) && !record.has_own_times &&
                            S_ISREG(status.st_mode) && real.st_nlink > 0;
  status.st_ino = record.number;
  status.st_blksize = kPageBytes;
  status.st_mtim = is_installed ? visible_host_time(call, real, path)
                                : visible_recorded_time(call, real, record);
  status.st_atim = is_installed ? status.st_mtim : record.accessed;
  status.st_ctim = is_installed ? status.st_mtim : record.changed;
  out.put(status);
  return 0;
}

Result sys_stat(Call& call, Path path, Pointer<struct stat> out) {
  return stat_file(call, path, out, nullptr);
}

Result sys_fstat(Call& call, Fd descriptor, Pointer<struct stat> out) {
  return stat_file(call, {call.tracee, 0}, out, call.file(descriptor));
}

Result sys_newfstatat(Call& call, Fd folder, Path path, Pointer<struct stat> out, Flags flags) {
  return stat_file(call, path, out, (flags & AT_EMPTY_PATH) != 0 ? call.file(folder) : nullptr);
}

Result sys_statx(Call& call, Fd folder, Path path, Flags flags, Flags wanted,
                 Pointer<struct statx> out) {
  if (wanted < 0 || (flags & AT_STATX_SYNC_TYPE) == AT_STATX_SYNC_TYPE) return -EINVAL;
  if (!path) return -EFAULT;
  const Result error = invoke_call(call, SYS_newfstatat, folder, path.address(), out.address(),
                                   flags & ~AT_STATX_SYNC_TYPE);
  if (error != 0) return error;
  const struct stat basic = out.as<struct stat>().get();
  const FileRecord* record = call.file_system.metadata.find(basic.st_ino);
  const auto stamp = [](timespec time) {
    return statx_timestamp{time.tv_sec, static_cast<std::uint32_t>(time.tv_nsec), 0};
  };
  struct statx status {};
  status.stx_mask = STATX_BASIC_STATS | STATX_BTIME;
  status.stx_blksize = static_cast<std::uint32_t>(basic.st_blksize);
  status.stx_nlink = static_cast<std::uint32_t>(basic.st_nlink);
  status.stx_uid = basic.st_uid;
  status.stx_gid = basic.st_gid;
  status.stx_mode = static_cast<std::uint16_t>(basic.st_mode);
  status.stx_ino = basic.st_ino;
  status.stx_size = static_cast<std::uint64_t>(basic.st_size);
  status.stx_blocks = static_cast<std::uint64_t>(basic.st_blocks);
  status.stx_atime = stamp(basic.st_atim);
  status.stx_btime = stamp(record != nullptr ? record->born : basic.st_mtim);
  status.stx_ctime = stamp(basic.st_ctim);
  status.stx_mtime = stamp(basic.st_mtim);
  status.stx_rdev_major = major(basic.st_rdev);
  status.stx_rdev_minor = minor(basic.st_rdev);
  status.stx_dev_major = major(basic.st_dev);
  status.stx_dev_minor = minor(basic.st_dev);
  out.put(status);
  return 0;
}

// As in /proc/mounts, the disks are ext4, and the scratch space is a tmpfs of its real size. A disk
// has 64 GiB, half of which was free before the programs wrote to it. `Name` is Path or Fd.
template <class Name>
Result sys_statfs(Call& call, Name name, Pointer<struct statfs> out) {
  constexpr int kHasFlags = 0x20;  // ST_VALID
  const Descriptor file = locate(call, name);
  const dev_t device = status_of(file).st_dev;
  struct statfs real {};
  checked(::fstatfs(file.number(), &real), "inspect a node's file system");
  struct statfs status {};
  const bool is_disk = major(call.kernel.sandbox.device_number(device)) != 0;
  status.f_type = is_disk ? EXT4_SUPER_MAGIC : TMPFS_MAGIC;
  status.f_bsize = status.f_frsize = kPageBytes;
  status.f_blocks = status.f_files = 1 << 24;
  status.f_bfree = status.f_ffree = 1 << 23;
  status.f_namelen = 255;
  status.f_flags = kHasFlags | ST_NOATIME | (real.f_flags & ST_RDONLY);
  if ((real.f_flags & ST_RDONLY) == 0 && !call.kernel.sandbox.is_host_device(device))
    status.f_bfree -= real.f_blocks - real.f_bfree;
  if (!is_disk) {
    status.f_blocks = real.f_blocks;
    status.f_bfree = real.f_bfree;
  }
  if (call.kernel.sandbox.is_data_device(device)) {
    status.f_bfree = status.f_blocks / 2 - call.kernel.sandbox.stored_bytes() / kPageBytes;
    if (call.kernel.node.disk().is_full()) status.f_bfree = 0;
  }
  status.f_bavail = status.f_bfree;
  out.put(status);
  return 0;
}

// Changing

std::shared_ptr<RealFile> real_file(const Call& call, int descriptor) {
  return std::dynamic_pointer_cast<RealFile>(call.file(descriptor));
}

std::shared_ptr<DiskFile> disk_file(const Call& call, int descriptor) {
  return std::dynamic_pointer_cast<DiskFile>(call.file(descriptor));
}

Result sys_ftruncate(Call& call, Fd descriptor, off_t size) {
  if (const auto file = disk_file(call, descriptor)) return file->truncate(size);
  if (const auto file = real_file(call, descriptor)) file->note_write();
  return kNative;
}

Result sys_truncate(Call& call, Path path, off_t size) {
  if (size < 0) return -EINVAL;
  const Descriptor file = locate(call, path);
  if (const auto inode = call.file_system.journal.find(reopening_path(file))) {
    // A power cut may repeat what the journal holds, so the permissions are checked first.
    if (const Result error = call.execute(SYS_truncate, path.address(), size_of(inode->file)))
      return error;
    call.file_system.journal.before_truncation(inode, size);
  }
  const Result result = call.tracee.execute();
  if (result == 0) note_file_event(call.file_system, file, IN_MODIFY);
  return result;
}

// Space is not reserved, because the disk is memory and servers preallocate large logs.
Result sys_fallocate(Call& call, Fd descriptor, Flags mode, off_t offset, off_t length) {
  const std::shared_ptr<RealFile> file = real_file(call, descriptor);
  if (!file || (file->flags & O_ACCMODE) == O_RDONLY) return kNative;
  if (offset < 0 || length <= 0) return -EINVAL;
  const bool keeps_size = (mode & FALLOC_FL_KEEP_SIZE) != 0;
  const int operation = mode & ~FALLOC_FL_KEEP_SIZE;
  const bool punches = operation == FALLOC_FL_PUNCH_HOLE;
  if (punches && !keeps_size) return -EOPNOTSUPP;
  if (operation != 0 && !punches && operation != FALLOC_FL_ZERO_RANGE)
    return call.refuse("fallocate mode " + std::to_string(mode), EOPNOTSUPP);
  if (offset > kFileBytesMax - length) return -EFBIG;
  const bool grows = !punches && offset + length > file->size();
  if (grows && file->refuses_growth()) return -ENOSPC;
  if (const Result error = operation != 0 ? file->punch_hole(offset, length) : 0) return error;
  return grows && !keeps_size ? file->truncate(offset + length) : 0;
}

Result sys_fsync(Call& call, Fd descriptor) { return sync_file(call, descriptor); }

Result sys_syncfs(Call& call, Fd descriptor) {
  if (call.wait.has_started) return sync_to_disk(call, {});
  if (!is_open_for_io(call, descriptor)) return -EBADF;
  const dev_t device = status_of(call.tracee, descriptor).st_dev;
  return call.kernel.sandbox.is_data_device(device) ? sync_to_disk(call, {}) : 0;
}

Result sys_sync(Call& call) { return sync_to_disk(call, {}); }

constexpr CallSpec kFileSystemCalls[] = {
    handled<sys_creat>(SYS_creat),
    handled<sys_fallocate>(SYS_fallocate),
    handled<sys_fsync>(SYS_fdatasync),
    handled<sys_fstat>(SYS_fstat),
    handled<sys_statfs<Fd>>(SYS_fstatfs),
    handled<sys_fsync>(SYS_fsync),
    handled<sys_ftruncate>(SYS_ftruncate),
    handled<sys_stat>(SYS_lstat),
    handled<sys_newfstatat>(SYS_newfstatat),
    handled<sys_open>(SYS_open),
    handled<sys_openat>(SYS_openat),
    handled<sys_stat>(SYS_stat),
    handled<sys_statfs<Path>>(SYS_statfs),
    handled<sys_statx>(SYS_statx),
    handled<sys_sync>(SYS_sync),
    handled<sys_syncfs>(SYS_syncfs),
    handled<sys_truncate>(SYS_truncate),
    // sync_file_range(2) guarantees nothing: it flushes neither metadata nor the disk's cache.
    passed_through<Fd, off_t, off_t, Flags>(SYS_sync_file_range),
    passed_through<Fd, off_t, off_t, int>(SYS_fadvise64),
    passed_through<Fd, off_t, std::size_t>(SYS_readahead),
    passed_through<Path, Flags>(SYS_access),
    passed_through<Fd, Path, Flags>(SYS_faccessat),
    passed_through<Fd, Path, Flags, Flags>(SYS_faccessat2),
    returning<kNative, Path>(SYS_chdir),  // It stops only for the CallHistory.
    passed_through<Fd>(SYS_fchdir),
    passed_through<Buffer, std::size_t>(SYS_getcwd),
    passed_through<Path, Buffer, int>(SYS_readlink),
    passed_through<Fd, Path, Buffer, int>(SYS_readlinkat),
    passed_through<mode_t>(SYS_umask),
};

}  // namespace

std::span<const CallSpec> file_system_calls() { return kFileSystemCalls; }

}  // namespace ordeal::sim::process
