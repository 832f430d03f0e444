// Handles the system calls that list folders, and that create, remove and rename their entries.

#include <dirent.h>

#include <algorithm>
#include <charconv>
#include <cstdio>
#include <cstring>
#include <tuple>

#include "sim/process/fs/disk_file.hpp"
#include "sim/process/fs/file_events.hpp"
#include "sim/process/syscalls/sdk.hpp"
#include "sim/process/system/path_argument.hpp"

namespace ordeal::sim::process {
namespace {

// Listing. The real order of entries depends on the host's kernel and file system. As in ext4, the
// position of an entry is therefore a hash of its name, which stays valid while other entries come
// and go. The real descriptor holds the position, so lseek(2) and dup(2) need no handling.

// The highest position that every file system accepts.
constexpr off_t kEndOfFolder = 0x7fffffff;

struct ListedEntry {
  off_t position;
  std::string name;
  ino_t inode;
  unsigned char type;

  auto operator<=>(const ListedEntry&) const = default;
};

// "." and ".." come first. Small numbers follow in ascending order, as programs expect of /proc.
off_t position_of(const std::string& name) {
  constexpr std::uint64_t kFirstHash = 1 << 23;
  if (name == "." || name == "..") return std::ssize(name) - 1;
  std::uint64_t number = kFirstHash;
  const char* end = name.data() + name.size();
  const bool is_number = std::from_chars(name.data(), end, number).ptr == end;
  if (is_number && number < kFirstHash - 2) return static_cast<off_t>(number + 2);
  return static_cast<off_t>(kFirstHash + mix(hash_bytes(name)) % (kEndOfFolder - kFirstHash));
}

// Returns the entries from the position `begin` on, in order, and keeps that position.
std::vector<ListedEntry> entries_from(const Descriptor& folder, off_t begin) {
  std::vector<ListedEntry> entries;
  std::string bytes(32 * 1024, '\0');
  ::lseek(folder.number(), 0, SEEK_SET);
  while (const ssize_t size = ::getdents64(folder.number(), bytes.data(), bytes.size())) {
    if (size < 0) throw CallError{errno};
    dirent64 real{};
    for (const char* at = bytes.data(); at < bytes.data() + size; at += real.d_reclen) {
      std::memcpy(&real, at, offsetof(dirent64, d_name));
      const std::string name = at + offsetof(dirent64, d_name);
      const off_t position = position_of(name);
      if (position >= begin && name != kSpareFolder)
        entries.push_back({position, name, real.d_ino, real.d_type});
    }
  }
  ::lseek(folder.number(), begin, SEEK_SET);
  std::ranges::sort(entries);
  return entries;
}

void omit_unlisted(const Call& call, Fd descriptor, std::vector<ListedEntry>& entries) {
  const HostOptions& options = call.kernel.options;
  if (!options.is_unlisted || options.mounts.empty()) return;
  const std::string folder = call.tracee.path_of(descriptor) + '/';
  for (const auto& [mount, source] : options.mounts) {
    if (!folder.starts_with(mount + '/')) continue;
    std::erase_if(entries, [&](const ListedEntry& each) {
      return each.type == DT_DIR && each.name != "." && each.name != ".." &&
             options.is_unlisted(source, folder.substr(mount.size() + 1) + each.name);
    });
  }
}

template <bool kIs64>
Result sys_getdents(Call& call, Fd descriptor, Buffer out, unsigned size) {
  const Descriptor folder = locate(call, descriptor);
  const struct stat status = status_of(folder);
  off_t position = ::lseek(folder.number(), 0, SEEK_CUR);
  if (!S_ISDIR(status.st_mode) || position < 0) return call.tracee.execute();  // It fails.
  if (position >= kEndOfFolder) return 0;
  std::vector<ListedEntry> entries = entries_from(folder, position);
  omit_unlisted(call, descriptor, entries);
  std::string bytes;
  std::size_t complete = 0;  // Entries with the same position must be returned together.
  for (std::size_t i = 0; i < entries.size() && bytes.size() <= size; ++i) {
    const off_t next = i + 1 < entries.size() ? entries[i + 1].position : kEndOfFolder;
    const ino_t number = call.file_system.metadata.of(status.st_dev, entries[i].inode).number;
    bytes += encode_entry(entries[i].name, entries[i].type, number, next, kIs64);
    if (bytes.size() <= size && next != entries[i].position)
      std::tie(complete, position) = std::pair(bytes.size(), next);
  }
  if (complete == 0 && !entries.empty()) return -EINVAL;
  out.write({bytes.data(), complete});
  ::lseek(folder.number(), position, SEEK_SET);
  return static_cast<Result>(complete);
}

// Changing

// Executes a call that creates or removes `path`, and enters it in the journal.
Result change_folder(Call& call, PathArgument path) {
  System& system = call.system;
  const std::string absolute = resolved(call, path);
  const bool is_on_disk = system.kernel.sandbox.name_on_disk(absolute).has_value();
  const FolderEntry old_entry = folder_entry_at(system.file_system, absolute);
  const std::uint64_t number = call.tracee.call_number();
  if (number != SYS_unlink && number != SYS_unlinkat && is_record_file(system, absolute))
    return call.refuse("replacing " + absolute, EBUSY);
  if (old_entry.file != nullptr) prepare_entry_change(system.file_system, absolute);
  Journal::Entry before =
      is_on_disk ? system.file_system.journal.entry_at(absolute) : Journal::Entry{};
  if (const Result error = call.tracee.execute()) return error;
  if (is_on_disk) system.file_system.journal.after_folder_change(absolute, std::move(before));
  old_entry.file != nullptr
      ? note_removal(system.file_system, old_entry)
      : note_creation(system.file_system, folder_entry_at(system.file_system, absolute));
  return 0;
}

Result sys_mkdir(Call& call, Path path, mode_t /*mode*/) {
  return change_folder(call, {kWorkingFolder, path});
}

Result sys_mkdirat(Call& call, Fd folder, Path path, mode_t /*mode*/) {
  return change_folder(call, {folder, path});
}

Result sys_mknodat(Call& call, Fd folder, Path path, mode_t mode, unsigned /*device*/) {
  call.file_system.has_fifos |= S_ISFIFO(mode);
  return change_folder(call, {folder, path});
}

Result sys_mknod(Call& call, Path path, mode_t mode, unsigned device) {
  return sys_mknodat(call, kWorkingFolder, path, mode, device);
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

Result sys_renameat2(Call& call, Fd old_folder, Path old_path, Fd new_folder, Path new_path,
                     Flags flags) {
  if (flags & RENAME_WHITEOUT) return call.refuse("RENAME_WHITEOUT", EINVAL);
  System& system = call.system;
  const std::string source = resolved(call, {old_folder, old_path});
  const std::string target = resolved(call, {new_folder, new_path});
  if (is_record_file(system, target)) return call.refuse("replacing " + target, EBUSY);
  const FolderEntry from = folder_entry_at(system.file_system, source),
                    to = folder_entry_at(system.file_system, target);
  const bool changes_disk = system.kernel.sandbox.name_on_disk(target) && from.file != to.file;
  for (const std::string& path : {source, target}) prepare_entry_change(system.file_system, path);
  const bool exchanges = (flags & RENAME_EXCHANGE) != 0;
  Journal::Entry before =
      changes_disk ? system.file_system.journal.entry_at(target) : Journal::Entry{};
  if (const Result error = call.tracee.execute()) return error;
  if (changes_disk)
    system.file_system.journal.after_folder_change(target, std::move(before), source, exchanges);
  exchanges ? note_exchange(system.file_system, from, to)
            : note_rename(system.file_system, from, to);
  if (const auto& notify = call.process.job->command.on_file_created)
    notify(target, call.process.id);
  return 0;
}

Result sys_renameat(Call& call, Fd old_folder, Path old_path, Fd new_folder, Path new_path) {
  return sys_renameat2(call, old_folder, old_path, new_folder, new_path, Flags{0});
}

Result sys_rename(Call& call, Path old_path, Path new_path) {
  return sys_renameat(call, kWorkingFolder, old_path, kWorkingFolder, new_path);
}

constexpr CallSpec kFolderCalls[] = {
    handled<sys_getdents<false>>(SYS_getdents),
    handled<sys_getdents<true>>(SYS_getdents64),
    handled<sys_link>(SYS_link),
    handled<sys_linkat>(SYS_linkat),
    handled<sys_mkdir>(SYS_mkdir),
    handled<sys_mkdirat>(SYS_mkdirat),
    handled<sys_mknod>(SYS_mknod),
    handled<sys_mknodat>(SYS_mknodat),
    handled<sys_rename>(SYS_rename),
    handled<sys_renameat>(SYS_renameat),
    handled<sys_renameat2>(SYS_renameat2),
    handled<sys_unlink>(SYS_rmdir),
    handled<sys_link>(SYS_symlink),
    handled<sys_symlinkat>(SYS_symlinkat),
    handled<sys_unlink>(SYS_unlink),
    handled<sys_unlinkat>(SYS_unlinkat),
};

}  // namespace

std::span<const CallSpec> folder_calls() { return kFolderCalls; }

}  // namespace ordeal::sim::process
