#include "sim/process/journal.hpp"

#include <fcntl.h>

#include <algorithm>
#include <filesystem>

namespace ordeal::sim::process {
namespace {

constexpr Duration kFolderWriteBack = std::chrono::seconds(5);  // ext4's commit interval
constexpr Duration kDataWriteBack = std::chrono::seconds(30);   // vm.dirty_expire_centisecs

void write_range(const Descriptor& file, off_t offset, std::string_view bytes) {
  checked(::pwrite(file.number(), bytes.data(), bytes.size(), offset), "rewrite a node's file");
}

void set_size(const Descriptor& file, off_t size) {
  checked(::ftruncate(file.number(), size), "resize a node's file");
}

// Returns the offset, at least `begin`, from which the file is only a hole. Servers truncate large
// preallocated logs, and saving those zeros would dominate the cost of a run.
off_t end_of_contents(const Descriptor& file, off_t begin) {
  for (off_t next = 0; (next = ::lseek(file.number(), begin, SEEK_DATA)) >= 0;) {
    begin = ::lseek(file.number(), next, SEEK_HOLE);
  }
  return begin;
}

// Opens a file even if its mode forbids that.
Descriptor open_as_owner(const std::string& path, mode_t mode, int flags) {
  const bool is_restricted = (mode & 0600) != 0600;
  if (is_restricted) ::chmod(path.c_str(), mode | 0600);
  Descriptor file(::open(path.c_str(), flags | O_CLOEXEC));
  if (is_restricted) ::chmod(path.c_str(), mode);
  checked(file.number(), "open a node's file");
  return file;
}

}  // namespace

off_t size_of(const Descriptor& file) {
  struct stat status {};
  ::fstat(file.number(), &status);
  return status.st_size;
}

std::string read_range(const Descriptor& file, off_t offset, off_t length) {
  if (length <= 0) return {};
  std::string bytes(static_cast<std::size_t>(length), '\0');
  const ssize_t count = ::pread(file.number(), bytes.data(), bytes.size(), offset);
  bytes.resize(static_cast<std::size_t>(std::max<ssize_t>(count, 0)));
  return bytes;
}

Descriptor Journal::Inode::open_for_writing() const {
  struct stat status {};
  ::fstat(file.number(), &status);
  return open_as_owner("/proc/self/fd/" + std::to_string(file.number()), status.st_mode, O_RDWR);
}

std::shared_ptr<Journal::Inode> Journal::find(const std::string& outside_path) {
  struct stat status {};
  if (::stat(outside_path.c_str(), &status) != 0 || !S_ISREG(status.st_mode) ||
      !sandbox_.is_data_device(status.st_dev)) {
    return nullptr;
  }
  std::shared_ptr<Inode> inode = inodes_[status.st_ino].lock();
  if (inode) return inode;
  inode = std::make_shared<Inode>();
  inode->number = status.st_ino;
  inode->file = open_as_owner(outside_path, status.st_mode, O_RDONLY);
  inodes_[status.st_ino] = inode;
  return inode;
}

Journal::Entry Journal::entry_at(const std::string& path) {
  const std::string outside = sandbox_.outside_path(path);
  struct stat status {};
  if (::lstat(outside.c_str(), &status) != 0) return {};
  Entry entry{status.st_mode, status.st_ino, nullptr, ""};
  if (S_ISREG(status.st_mode)) entry.inode = find(outside);
  if (S_ISLNK(status.st_mode)) entry.target = std::filesystem::read_symlink(outside);
  return entry;
}

void Journal::before_write(const std::shared_ptr<Inode>& inode, off_t offset, std::size_t length) {
  add_change(inode, false, offset, static_cast<off_t>(length));
}

void Journal::before_truncation(const std::shared_ptr<Inode>& inode, off_t size) {
  if (size != size_of(inode->file)) add_change(inode, true, size, 0);
}

void Journal::add_change(const std::shared_ptr<Inode>& inode, bool is_truncation, off_t offset,
                         off_t length) {
  write_back_old_changes();
  const off_t size = size_of(inode->file);
  const off_t replaced = is_truncation ? end_of_contents(inode->file, offset) - offset
                                       : std::min(length, size - offset);
  inode->changes.push_back({++changes_, node_.kernel().now(), is_truncation, offset, length, size,
                            read_range(inode->file, offset, replaced)});
  dirty_[inode->number] = inode;
}

void Journal::after_folder_change(const std::string& path, Entry before,
                                  const std::string& renamed_from) {
  write_back_old_changes();
  std::vector<ino_t> involved;
  for (const std::string& each :
       {path, path.substr(0, path.rfind('/')), renamed_from.substr(0, renamed_from.rfind('/'))}) {
    struct stat status {};
    if (each.empty() || ::lstat(sandbox_.outside_path(each).c_str(), &status) != 0) continue;
    involved.push_back(status.st_ino);
  }
  folder_changes_.push_back(
      {++changes_, node_.kernel().now(), path, renamed_from, std::move(before), involved});
}

void Journal::commit(std::optional<ino_t> inode, std::uint64_t covered) {
  for (auto entry = inode ? dirty_.find(*inode) : dirty_.begin();
       entry != dirty_.end() && (!inode || entry->first == *inode);) {
    std::deque<Inode::Change>& changes = entry->second->changes;
    while (!changes.empty() && changes.front().number <= covered) changes.pop_front();
    entry = changes.empty() ? dirty_.erase(entry) : std::next(entry);
  }
  const auto last = std::find_if(
      folder_changes_.rbegin(), folder_changes_.rend(), [&](const FolderChange& change) {
        return change.number <= covered && (!inode || std::ranges::count(change.involved, *inode));
      });
  folder_changes_.erase(folder_changes_.begin(), last.base());
}

void Journal::write_back_old_changes() {
  const Time now = node_.kernel().now();
  if (now < next_write_back_) return;
  next_write_back_ = now + std::chrono::seconds(1);
  while (!folder_changes_.empty() && folder_changes_.front().time + kFolderWriteBack <= now) {
    folder_changes_.pop_front();
  }
  std::erase_if(dirty_, [&](const auto& entry) {
    std::deque<Inode::Change>& changes = entry.second->changes;
    while (!changes.empty() && changes.front().time + kDataWriteBack <= now) changes.pop_front();
    return changes.empty();
  });
  std::erase_if(inodes_, [](const auto& entry) { return entry.second.expired(); });
}

void Journal::roll_back(ino_t inode) {
  if (const auto entry = dirty_.extract(inode)) resolve(*entry.mapped(), UnsyncedWrites::lose);
}

// Undoes all changes, which yields the bytes that each had written, and then redoes the kept ones.
void Journal::resolve(Inode& inode, UnsyncedWrites rule) {
  Descriptor read_only = std::exchange(inode.file, inode.open_for_writing());
  for (auto next = inode.changes.rbegin(); next != inode.changes.rend(); ++next) {
    Inode::Change& change = *next;
    std::string written = read_range(inode.file, change.offset, change.length);
    set_size(inode.file, change.old_size);
    write_range(inode.file, change.offset, std::exchange(change.bytes, std::move(written)));
  }
  std::set<std::uint64_t> stale_blocks;
  for (const Inode::Change& change : inode.changes) redo(inode, change, rule, stale_blocks);
  inode.changes.clear();
  inode.file = std::move(read_only);
}

// The page cache merges writes, so a block that has lost one write has also lost all later ones.
// Otherwise, an append-only file would get holes that no file system produces.
void Journal::redo(const Inode& inode, const Inode::Change& change, UnsyncedWrites rule,
                   std::set<std::uint64_t>& stale_blocks) {
  Disk& disk = node_.disk();
  if (change.is_truncation) {
    if (disk.keeps(change.number, rule)) set_size(inode.file, change.offset);
    return;
  }
  constexpr std::uint64_t kPage = 4096;
  const bool tears = rule == UnsyncedWrites::tear;
  const std::uint64_t block_size = tears ? Disk::kSector : kPage;
  std::string_view rest = change.bytes;
  auto at = static_cast<std::uint64_t>(change.offset);
  const auto stale = stale_blocks.lower_bound(at / block_size);
  const bool is_kept = !tears &&
                       (stale == stale_blocks.end() || *stale * block_size >= at + rest.size()) &&
                       disk.keeps(change.number, rule);
  for (std::uint64_t sector = 0; !rest.empty(); ++sector) {
    const std::string_view part = rest.substr(0, block_size - at % block_size);
    if (is_kept || (tears && !stale_blocks.contains(at / block_size) &&
                    disk.keeps_sector(change.number, sector))) {
      write_range(inode.file, static_cast<off_t>(at), part);
    } else {
      stale_blocks.insert(at / block_size);
    }
    at += part.size();
    rest.remove_prefix(part.size());
  }
}

// A removed file cannot be linked again, so it is restored as a copy.
void Journal::undo(const FolderChange& change) const {
  const std::string path = sandbox_.outside_path(change.path);
  std::error_code ignored;
  if (change.renamed_from.empty()) {
    std::filesystem::remove_all(path, ignored);
  } else {
    std::filesystem::rename(path, sandbox_.outside_path(change.renamed_from), ignored);
  }
  const Entry& before = change.before;
  if (S_ISDIR(before.mode)) ::mkdir(path.c_str(), before.mode);
  if (S_ISLNK(before.mode)) std::filesystem::create_symlink(before.target, path, ignored);
  if (!before.inode) return;
  const std::string source = "/proc/self/fd/" + std::to_string(before.inode->file.number());
  if (::linkat(AT_FDCWD, source.c_str(), AT_FDCWD, path.c_str(), AT_SYMLINK_FOLLOW) == 0) return;
  std::filesystem::copy_file(source, path);
}

void Journal::power_cut(UnsyncedWrites rule) {
  next_write_back_ = {};
  write_back_old_changes();
  if (rule == UnsyncedWrites::wipe) {
    for (const auto& entry :
         std::filesystem::directory_iterator(sandbox_.outside_path(kDataFolder))) {
      std::filesystem::remove_all(entry.path());
    }
  } else {
    for (const auto& [number, inode] : dirty_) resolve(*inode, rule);
    std::size_t kept = 0;
    while (kept < folder_changes_.size() &&
           node_.disk().keeps(folder_changes_[kept].number, rule)) {
      ++kept;
    }
    for (; folder_changes_.size() > kept; folder_changes_.pop_back()) undo(folder_changes_.back());
  }
  dirty_.clear();
  folder_changes_.clear();
}

}  // namespace ordeal::sim::process
