// Handles the system calls that set the mode, the owner and the times of a file, and those of
// extended attributes. The kernel checks the former, and keeps the modes.

#include <linux/limits.h>
#include <sys/statvfs.h>
#include <sys/xattr.h>
#include <utime.h>

#include "sim/process/fs/file_events.hpp"
#include "sim/process/fs/owners.hpp"
#include "sim/process/syscalls/build_times.hpp"
#include "sim/process/syscalls/table.hpp"
#include "sim/process/system/path_argument.hpp"

namespace ordeal::sim::process {
namespace {

// Modes and owners

bool is_read_only(const Descriptor& file) {
  struct statvfs mount {};
  return ::fstatvfs(file.number(), &mount) == 0 && (mount.f_flag & ST_RDONLY) != 0;
}

Result change_mode(Call& call, const Descriptor& file) {
  const Result result = call.tracee.execute();
  if (result == 0) note_file_event(call.file_system, file, IN_ATTRIB);
  return result;
}

// Without an image, the kernel considers all other users invalid instead of forbidden.
Result set_owner(Call& call, const Descriptor& file, Owner owner) {
  if (!call.kernel.sandbox.has_image()) {
    const Result result = change_mode(call, file);
    return result == -EINVAL ? -EPERM : result;
  }
  if (is_read_only(file)) return -EROFS;
  if (!change_owner(call.file_system, call.process.credentials, status_of(file), owner))
    return -EPERM;
  note_file_event(call.file_system, file, IN_ATTRIB);
  return 0;
}

// In these templates, `Name` is Path or Fd, and `kFlags` are those of locate().
template <class Name>
Result sys_chmod(Call& call, Name file, mode_t /*mode*/) {
  return change_mode(call, locate(call, file));
}

Result sys_fchmodat(Call& call, Fd folder, Path path, mode_t /*mode*/) {
  return change_mode(call, locate(call, {folder, path}));
}

template <class Name, int kFlags = 0>
Result sys_chown(Call& call, Name file, uid_t user, gid_t group) {
  return set_owner(call, locate(call, file, kFlags), {user, group});
}

Result sys_fchownat(Call& call, Fd folder, Path path, uid_t user, gid_t group, Flags flags) {
  if (flags & ~(AT_SYMLINK_NOFOLLOW | AT_EMPTY_PATH)) return -EINVAL;
  return set_owner(call, locate(call, {folder, path}, flags), {user, group});
}

// Times

// The time of access and that of modification.
using FileTimes = std::array<timespec, 2>;
constexpr FileTimes kBothNow = {{{0, UTIME_NOW}, {0, UTIME_NOW}}};

Result set_file_times(Call& call, PathArgument path, int flags, const FileTimes& times) {
  if (const Result error = call.tracee.execute()) return error;
  const bool sets_access = times[0].tv_nsec != UTIME_OMIT;
  const bool sets_modification = times[1].tv_nsec != UTIME_OMIT;
  if (!sets_access && !sets_modification) return 0;
  const Descriptor file = path.name ? locate(call, path, flags) : locate(call, path.folder);
  note_file_event(call.file_system, file,
                  !sets_access ? IN_MODIFY : (sets_modification ? IN_ATTRIB : IN_ACCESS));
  FileRecord& record = call.file_system.metadata.of(status_of(file));
  const auto value = [&](timespec time) {
    return time.tv_nsec == UTIME_NOW ? record.changed : recorded_time(call, time);
  };
  if (sets_access) record.accessed = value(times[0]);
  if (sets_modification) record.modified = value(times[1]);
  record.is_modified |= sets_modification;
  return 0;
}

Result sys_utimensat(Call& call, Fd folder, Path path, Pointer<FileTimes> times, Flags flags) {
  return set_file_times(call, {folder, path}, flags, times ? times.get() : kBothNow);
}

Result sys_futimesat(Call& call, Fd folder, Path path, Pointer<timeval> times) {
  FileTimes converted = kBothNow;
  for (std::size_t i = 0; times && i < converted.size(); ++i) {
    const timeval time = times.at(i).get();
    converted[i] = {time.tv_sec, time.tv_usec % 1'000'000 * 1000};
  }
  return set_file_times(call, {folder, path}, 0, converted);
}

Result sys_utimes(Call& call, Path path, Pointer<timeval> times) {
  return sys_futimesat(call, kWorkingFolder, path, times);
}

Result sys_utime(Call& call, Path path, Pointer<utimbuf> times) {
  const FileTimes converted =
      times ? FileTimes{{{times.get().actime, 0}, {times.get().modtime, 0}}} : kBothNow;
  return set_file_times(call, {kWorkingFolder, path}, 0, converted);
}

// Extended attributes. As on a file system without access control lists, a user can have only those
// of the namespace "user". The host's files have none.

using Attributes = std::map<std::string, std::string>;

// Returns the attributes of `file` if the program may read or change the one that is named `name`.
Attributes& permitted_attributes(Call& call, const Descriptor& file, const std::string& name,
                                 bool changes) {
  if (name.empty() || name.size() > XATTR_NAME_MAX) throw CallError{ERANGE};
  if (changes && is_read_only(file)) throw CallError{EROFS};
  const struct stat status = status_of(file);
  const bool is_privileged = name.starts_with("security.") || name.starts_with("trusted.");
  if (!is_privileged && !name.starts_with("user.")) throw CallError{EOPNOTSUPP};
  if (is_privileged || (!S_ISREG(status.st_mode) && !S_ISDIR(status.st_mode)))
    throw CallError{changes ? EPERM : ENODATA};
  if ((status.st_mode & (changes ? S_IWUSR : S_IRUSR)) == 0) throw CallError{EACCES};
  return call.file_system.metadata.of(status).attributes;
}

// A size of 0 asks for the size that is needed.
Result put_attribute_bytes(Buffer out, std::size_t size, const std::string& bytes) {
  if (size != 0 && size < bytes.size()) return -ERANGE;
  if (size != 0) out.write(bytes);
  return std::ssize(bytes);
}

template <class Name, int kFlags = 0>
Result sys_getxattr(Call& call, Name file, Path name, Buffer out, std::size_t size) {
  const Attributes& attributes =
      permitted_attributes(call, locate(call, file, kFlags), name.text(), false);
  const auto found = attributes.find(name.text());
  return found == attributes.end() ? -ENODATA : put_attribute_bytes(out, size, found->second);
}

template <class Name, int kFlags = 0>
Result sys_listxattr(Call& call, Name file, Buffer out, std::size_t size) {
  const FileRecord& record = call.file_system.metadata.of(status_of(locate(call, file, kFlags)));
  std::string names;
  for (const auto& [name, value] : record.attributes) names += name + '\0';
  return put_attribute_bytes(out, size, names);
}

template <class Name, int kFlags = 0>
Result sys_setxattr(Call& call, Name file, Path name, Buffer value, std::size_t size, Flags flags) {
  if (flags & ~(XATTR_CREATE | XATTR_REPLACE)) return -EINVAL;
  if (size > XATTR_SIZE_MAX) return -E2BIG;
  const Descriptor located = locate(call, file, kFlags);
  Attributes& attributes = permitted_attributes(call, located, name.text(), true);
  const bool exists = attributes.contains(name.text());
  if (flags & (exists ? XATTR_CREATE : XATTR_REPLACE)) return exists ? -EEXIST : -ENODATA;
  std::string bytes(size, '\0');
  value.read(bytes.data(), size);
  attributes[name.text()] = std::move(bytes);
  note_file_event(call.file_system, located, IN_ATTRIB);
  return 0;
}

template <class Name, int kFlags = 0>
Result sys_removexattr(Call& call, Name file, Path name) {
  const Descriptor located = locate(call, file, kFlags);
  if (permitted_attributes(call, located, name.text(), true).erase(name.text()) == 0)
    return -ENODATA;
  note_file_event(call.file_system, located, IN_ATTRIB);
  return 0;
}

constexpr CallSpec kAttributeCalls[] = {
    handled<sys_chmod<Path>>(SYS_chmod),
    handled<sys_chmod<Fd>>(SYS_fchmod),
    handled<sys_fchmodat>(SYS_fchmodat),
    handled<sys_chown<Path>>(SYS_chown),
    handled<sys_chown<Path, AT_SYMLINK_NOFOLLOW>>(SYS_lchown),
    handled<sys_chown<Fd>>(SYS_fchown),
    handled<sys_fchownat>(SYS_fchownat),
    handled<sys_futimesat>(SYS_futimesat),
    handled<sys_utime>(SYS_utime),
    handled<sys_utimensat>(SYS_utimensat),
    handled<sys_utimes>(SYS_utimes),
    handled<sys_getxattr<Path>>(SYS_getxattr),
    handled<sys_getxattr<Path, AT_SYMLINK_NOFOLLOW>>(SYS_lgetxattr),
    handled<sys_getxattr<Fd>>(SYS_fgetxattr),
    handled<sys_listxattr<Path>>(SYS_listxattr),
    handled<sys_listxattr<Path, AT_SYMLINK_NOFOLLOW>>(SYS_llistxattr),
    handled<sys_listxattr<Fd>>(SYS_flistxattr),
    handled<sys_removexattr<Path>>(SYS_removexattr),
    handled<sys_removexattr<Path, AT_SYMLINK_NOFOLLOW>>(SYS_lremovexattr),
    handled<sys_removexattr<Fd>>(SYS_fremovexattr),
    handled<sys_setxattr<Path>>(SYS_setxattr),
    handled<sys_setxattr<Path, AT_SYMLINK_NOFOLLOW>>(SYS_lsetxattr),
    handled<sys_setxattr<Fd>>(SYS_fsetxattr),
};

}  // namespace

std::span<const CallSpec> attribute_calls() { return kAttributeCalls; }

}  // namespace ordeal::sim::process
