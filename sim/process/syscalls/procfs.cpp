// Handles the system calls that can reach /proc, /sys or /dev/urandom, and passes them on to their
// ordinary handlers for all other files. A path is first examined as text. Symbolic links and ".."
// can lead anywhere, so the file that the kernel has found is examined too.

#include <linux/magic.h>
#include <sys/statfs.h>
#include <sys/sysmacros.h>

#include <filesystem>
#include <tuple>

#include "sim/process/kernel/special_files.hpp"
#include "sim/process/procfs/procfs_file.hpp"
#include "sim/process/syscalls/table.hpp"
#include "sim/process/system/path_argument.hpp"

namespace ordeal::sim::process::procfs {
namespace {

std::shared_ptr<GeneratedFile> generated_file(const Call& call, int descriptor) {
  return std::dynamic_pointer_cast<GeneratedFile>(call.file(descriptor));
}

// Finding files

bool is_file(const Location& at) { return at.kind == Kind::file || at.kind == Kind::setting; }
bool is_generated(const Location& at) { return is_file(at) || at.kind == Kind::folder; }
bool is_hidden(const Location& at) { return at.kind == Kind::absent || at.kind == Kind::missing; }

// Returns the absolute form of a path without following links, or nothing if it contains "..".
std::string lexical_path(const Call& call, Fd folder, Path path) {
  std::string text = path.text();
  if (text.empty() || text.contains("..")) return {};
  if (text.front() != '/') text = call.tracee.path_of(folder) + '/' + text;
  if (text.contains("//") || text.contains("/."))
    text = std::filesystem::path(text).lexically_normal();
  if (text.ends_with('/')) text.pop_back();
  return text;
}

std::optional<Location> locate_path(const Call& call, Fd folder, Path path, bool follows = true) {
  return locate(call.system, call.thread, lexical_path(call, folder, path), follows);
}

std::optional<Location> locate_descriptor(const Call& call, int descriptor) {
  return locate(call.system, call.thread, call.tracee.path_of(descriptor), false);
}

// Lets the kernel resolve the path. Throws CallError if that fails.
std::optional<Location> locate_exactly(Call& call, Fd folder, Path path, bool follows) {
  const Descriptor file = process::locate(call, {folder, path}, follows ? 0 : AT_SYMLINK_NOFOLLOW);
  return locate(call.system, call.thread, path_of(file), false);
}

// Returns true if the tracer finds a readable file, folder or link at the absolute `path`, and that
// is not generated. The call then needs no second stop, which costs far more than this test. The
// tracer cannot follow the links in /proc, so any file that it finds is the program's too.
bool is_ordinary_file(const Sandbox& sandbox, const std::string& path, int flags) {
  const Descriptor file = sandbox.open(path, O_PATH | flags);
  if (!file) return false;
  const struct stat status = status_of(file);
  const mode_t mode = status.st_mode;
  const mode_t readable = sandbox.is_host_device(status.st_dev) ? S_IROTH : S_IRUSR;
  return (S_ISREG(mode) || S_ISDIR(mode) || S_ISLNK(mode)) && (mode & readable) != 0 &&
         !sandbox.has_generated_files(status.st_dev);
}

// Like pass_on(), but never leaves the call to the kernel.
Result complete(Call& call) {
  const Result result = pass_on(call);
  return result == kNative ? call.tracee.execute() : result;
}

// Opening

Result install_generated(Call& call, Result descriptor, const Location& location, int flags) {
  if (descriptor < 0) return descriptor;
  const auto file = std::make_shared<GeneratedFile>(call.system, location,
                                                    call.borrow(static_cast<int>(descriptor)));
  file->flags = flags & (O_ACCMODE | O_NONBLOCK);
  return call.install(descriptor, file);
}

Result open_generated(Call& call, const Location& file, int flags) {
  if (flags & O_DIRECTORY) return -ENOTDIR;
  if ((flags & O_ACCMODE) != O_RDONLY && file.kind != Kind::setting) return -EACCES;
  call.tracee.write(kScratchAddress, std::string(kPlaceholder) + '\0');
  return install_generated(call, call.execute(SYS_open, kScratchAddress, flags & O_CLOEXEC), file,
                           flags);
}

// Takes back, replaces or observes a descriptor that the kernel has opened in /proc or /sys.
Result review_opened(Call& call, Result descriptor, const Location& location, int flags) {
  if ((flags & O_PATH) != 0 && !is_hidden(location)) return descriptor;
  if (location.kind == Kind::folder) return install_generated(call, descriptor, location, flags);
  call.execute(SYS_close, call.install(descriptor, nullptr));
  if (is_file(location)) return open_generated(call, location, flags);
  return location.kind == Kind::missing ? call.refuse("the file " + location.key, ENOENT) : -ENOENT;
}

// Opens a path such as /dev/stderr, which leads to the socket that stands for an emulated file.
Result reopen_emulated(Call& call, Fd folder, Path path, int flags) {
  const struct stat wanted = status_of(process::locate(call, {folder, path}));
  if (!S_ISSOCK(wanted.st_mode)) return -ENXIO;
  for (const auto& [descriptor, file] : call.process.files) {
    const struct stat status = status_of(call.tracee, descriptor);
    if (status.st_dev == wanted.st_dev && status.st_ino == wanted.st_ino)
      return call.open(file, flags & O_CLOEXEC);
  }
  return -ENXIO;
}

// Packaged servers keep their data below /var by default, where no fault could reach it.
void report_read_only(Call& call, Result error, const std::string& path) {
  if ((error != -EROFS && error != -EACCES) || !path.starts_with("/var/")) return;
  if (call.kernel.sandbox.has_image()) return;
  const std::size_t second_end = std::min(path.find('/', 5), path.size());
  const std::string folder = path.substr(0, path.find('/', second_end + 1));
  call.kernel.report_unsupported("writing to " + folder + " (refused; the node's disk is /data)");
}

Result sys_openat(Call& call, Fd folder, Path path, Flags flags, mode_t /*mode*/) {
  const std::string text = lexical_path(call, folder, path);
  std::optional<Location> location = locate(call.system, call.thread, text, true);
  if (location && is_file(*location) && (flags & O_PATH) == 0)
    return open_generated(call, *location, flags);
  if (text == "/dev/ptmx") return call.refuse("pseudo-terminals", ENOENT);
  const bool writes = (flags & (O_ACCMODE | O_CREAT)) != 0;
  if (!location && !writes && is_ordinary_file(call.kernel.sandbox, text, 0)) return pass_on(call);
  const auto descriptor = static_cast<int>(complete(call));
  if (descriptor == -ENXIO) return reopen_emulated(call, folder, path, flags);
  if (writes) report_read_only(call, descriptor, text);
  if (descriptor < 0) return descriptor;
  if (location && is_hidden(*location)) return review_opened(call, descriptor, *location, flags);
  const struct stat status = status_of(call.tracee, descriptor);
  const bool is_random = status.st_rdev == makedev(1, 8) || status.st_rdev == makedev(1, 9);
  if (S_ISCHR(status.st_mode) && is_random && (flags & O_PATH) == 0)
    return call.install(descriptor, std::make_shared<RandomFile>(call.kernel));
  if (!call.kernel.sandbox.has_generated_files(status.st_dev)) return descriptor;
  location = locate_descriptor(call, descriptor);
  return location ? review_opened(call, descriptor, *location, flags) : descriptor;
}

Result sys_open(Call& call, Path path, Flags flags, mode_t mode) {
  return sys_openat(call, kWorkingFolder, path, flags, mode);
}

Result sys_creat(Call& call, Path path, mode_t mode) {
  return sys_open(call, path, Flags{O_CREAT | O_WRONLY | O_TRUNC}, mode);
}

Result sys_mkdirat(Call& call, Fd folder, Path path, mode_t /*mode*/) {
  const std::string text = lexical_path(call, folder, path);
  if (!text.starts_with("/var/")) return pass_on(call);
  const Result result = complete(call);
  report_read_only(call, result, text);
  return result;
}

Result sys_mkdir(Call& call, Path path, mode_t mode) {
  return sys_mkdirat(call, kWorkingFolder, path, mode);
}

// Inspecting

mode_t mode_of(Kind kind) {
  if (kind == Kind::folder) return S_IFDIR | 0555;
  if (kind == Kind::link) return S_IFLNK | 0777;
  return S_IFREG | (kind == Kind::setting ? 0644 : 0444);
}

Result put_status(Call& call, const Location& location, Pointer<struct stat> out) {
  if (is_hidden(location)) return -ENOENT;
  struct stat status {};
  status.st_dev = location.path.starts_with("/proc") ? kProcDevice : kSysDevice;
  status.st_ino = inode_of(location.path);
  status.st_mode = mode_of(location.kind);
  status.st_nlink = location.key == "/proc/PID/task" ? list(call.system, location).size() : 1;
  std::tie(status.st_uid, status.st_gid) = call.process.credentials.effective();
  status.st_blksize = 1024;
  status.st_atim = status.st_mtim = status.st_ctim = timespec_of(GuestClock::kEpoch);
  out.put(status);
  return 0;
}

Result sys_fstat(Call& call, Fd descriptor, Pointer<struct stat> out) {
  if (const auto file = generated_file(call, descriptor))
    return put_status(call, file->location, out);
  const Result error = complete(call);
  if (error != 0 || out.get().st_dev != kProcDevice) return error;
  return put_status(call, locate_descriptor(call, descriptor).value_or(Location{}), out);
}

Result sys_newfstatat(Call& call, Fd folder, Path path, Pointer<struct stat> out, Flags flags) {
  if ((flags & AT_EMPTY_PATH) != 0 && (!path || path.get() == '\0'))
    return sys_fstat(call, folder, out);
  const bool follows = (flags & AT_SYMLINK_NOFOLLOW) == 0;
  const std::optional<Location> location = locate_path(call, folder, path, follows);
  if (location && location->kind != Kind::link) return put_status(call, *location, out);
  const Result error = complete(call);
  if (error != 0 || out.get().st_dev != kProcDevice) return error;
  return put_status(call, locate_exactly(call, folder, path, follows).value_or(Location{}), out);
}

Result sys_stat(Call& call, Path path, Pointer<struct stat> out) {
  return sys_newfstatat(call, kWorkingFolder, path, out, Flags{0});
}

Result sys_lstat(Call& call, Path path, Pointer<struct stat> out) {
  return sys_newfstatat(call, kWorkingFolder, path, out, Flags{AT_SYMLINK_NOFOLLOW});
}

Result sys_faccessat(Call& call, Fd folder, Path path, Flags wanted) {
  const std::optional<Location> location = locate_path(call, folder, path);
  if (!location || location->kind == Kind::link) return pass_on(call);
  if (is_hidden(*location)) return -ENOENT;
  return (wanted & ~static_cast<int>(mode_of(location->kind) >> 6 & 7)) == 0 ? 0 : -EACCES;
}

Result sys_faccessat2(Call& call, Fd folder, Path path, Flags wanted, Flags /*flags*/) {
  return sys_faccessat(call, folder, path, wanted);
}

Result sys_access(Call& call, Path path, Flags wanted) {
  return sys_faccessat(call, kWorkingFolder, path, wanted);
}

// Runtimes recognize the version of cgroups by the type of the file system.
Result put_file_system(const Location& location, Pointer<struct statfs> out) {
  if (is_hidden(location)) return -ENOENT;
  struct statfs status {};
  status.f_type = location.path.starts_with("/proc")            ? PROC_SUPER_MAGIC
                  : location.path.starts_with("/sys/fs/cgroup") ? CGROUP2_SUPER_MAGIC
                                                                : SYSFS_MAGIC;
  status.f_bsize = status.f_frsize = kPageBytes;
  status.f_namelen = 255;
  out.put(status);
  return 0;
}

Result sys_statfs(Call& call, Path path, Pointer<struct statfs> out) {
  const std::optional<Location> location = locate_path(call, kWorkingFolder, path);
  return location && location->kind != Kind::link ? put_file_system(*location, out) : pass_on(call);
}

Result sys_fstatfs(Call& call, Fd descriptor, Pointer<struct statfs> out) {
  const auto file = generated_file(call, descriptor);
  return file ? put_file_system(file->location, out) : pass_on(call);
}

// Returns the text of a link in /proc/PID/fd that the kernel reads as `target`.
std::string descriptor_link(Call& call, const Location& link, const std::string& target) {
  const Thread* owner = call.kernel.tasks.find_thread(link.task());
  if (owner == nullptr || !link.key.starts_with("/proc/PID/fd/")) return "";
  const auto found = owner->process.files.find(number_at_end(link.path));
  const ino_t inode = inode_of(call.system, *owner, number_at_end(link.path));
  if (found == owner->process.files.end())
    return target.substr(0, target.find('[')) + printed("[%lu]", inode);
  const auto* generated = dynamic_cast<const GeneratedFile*>(found->second.get());
  return generated != nullptr ? generated->location.path : link_text(*found->second, inode);
}

Result sys_readlinkat(Call& call, Fd folder, Path path, Buffer out, int size) {
  if (size <= 0) return -EINVAL;
  const std::string text = lexical_path(call, folder, path);
  std::optional<Location> link = locate(call.system, call.thread, text, false);
  if (!link && is_ordinary_file(call.kernel.sandbox, text, O_NOFOLLOW)) return pass_on(call);
  if (link && link->kind != Kind::link) return is_generated(*link) ? -EINVAL : -ENOENT;
  const Result count =
      call.execute(SYS_readlinkat, folder, path.address(), kScratchAddress, kPageBytes);
  if (count < 0) return count;
  std::string target(static_cast<std::size_t>(count), '\0');
  call.tracee.read(kScratchAddress, target.data(), target.size());
  const bool has_inode =
      target.ends_with(']') && !target.starts_with('/') && !target.starts_with("anon_inode:");
  if ((has_inode || target == kPlaceholder) && (link = locate_exactly(call, folder, path, false))) {
    target = descriptor_link(call, *link, target);
  }
  out.write(target = target.substr(0, static_cast<std::size_t>(size)));
  return target.empty() ? -ENOENT : std::ssize(target);
}

Result sys_readlink(Call& call, Path path, Buffer out, int size) {
  return sys_readlinkat(call, kWorkingFolder, path, out, size);
}

// Reading

template <bool kIs64>
Result sys_getdents(Call& call, Fd descriptor, Buffer out, unsigned size) {
  const auto file = generated_file(call, descriptor);
  return file && file->type() == 0 ? file->read_entries(out, size, kIs64) : pass_on(call);
}

bool has_simulated_contents(const Call& call, Fd descriptor) {
  const std::shared_ptr<File> file = call.file(descriptor);
  return file && file->has_simulated_contents();
}

Result read_pieces(Call& call, Fd descriptor, const std::vector<iovec>& pieces, off_t offset) {
  if (offset < 0) return -EINVAL;
  std::size_t size = 0;
  for (const iovec& piece : pieces) size += piece.iov_len;
  std::string bytes;
  const auto file = generated_file(call, descriptor);
  const Result count = file ? file->read_at(bytes, size, static_cast<std::size_t>(offset))
                            : call.file(descriptor)->read(bytes, size, false);
  call.tracee.scatter(pieces, 0, bytes);
  return count;
}

Result sys_pread64(Call& call, Fd descriptor, Buffer out, std::size_t size, off_t offset) {
  if (!has_simulated_contents(call, descriptor)) return pass_on(call);
  return read_pieces(call, descriptor, {{reinterpret_cast<void*>(out.address()), size}}, offset);
}

Result sys_preadv(Call& call, Fd descriptor, Pointer<iovec> pieces, std::size_t count, off_t offset,
                  off_t /*offset_high*/) {
  if (!has_simulated_contents(call, descriptor)) return pass_on(call);
  return read_pieces(call, descriptor, call.pieces_at(pieces.address(), count), offset);
}

Result sys_preadv2(Call& call, Fd descriptor, Pointer<iovec> pieces, std::size_t count,
                   off_t offset, off_t offset_high, Flags /*flags*/) {
  if (offset == -1) return pass_on(call);
  return sys_preadv(call, descriptor, pieces, count, offset, offset_high);
}

constexpr CallSpec kProcfsCalls[] = {
    handled<sys_access>(SYS_access),
    handled<sys_creat>(SYS_creat),
    handled<sys_faccessat>(SYS_faccessat),
    handled<sys_faccessat2>(SYS_faccessat2),
    handled<sys_fstat>(SYS_fstat),
    handled<sys_fstatfs>(SYS_fstatfs),
    handled<sys_getdents<false>>(SYS_getdents),
    handled<sys_getdents<true>>(SYS_getdents64),
    handled<sys_lstat>(SYS_lstat),
    handled<sys_mkdir>(SYS_mkdir),
    handled<sys_mkdirat>(SYS_mkdirat),
    handled<sys_newfstatat>(SYS_newfstatat),
    handled<sys_open>(SYS_open),
    handled<sys_openat>(SYS_openat),
    handled<sys_pread64>(SYS_pread64),
    handled<sys_preadv>(SYS_preadv),
    handled<sys_preadv2>(SYS_preadv2),
    handled<sys_readlink>(SYS_readlink),
    handled<sys_readlinkat>(SYS_readlinkat),
    handled<sys_stat>(SYS_stat),
    handled<sys_statfs>(SYS_statfs),
};

}  // namespace

std::span<const CallSpec> overriding_calls() { return kProcfsCalls; }

}  // namespace ordeal::sim::process::procfs
