#include "sim/process/fs/journal.hpp"

#include <fcntl.h>

#include <algorithm>

#include "sim/core/failure.hpp"
#include "sim/process/platform/sandbox_root.hpp"

namespace ordeal::sim::process {
namespace {

using Change = Journal::Inode::Change;

std::uint64_t unsigned_offset(off_t offset) { return static_cast<std::uint64_t>(offset); }

ByteRange range_of(const Change& change) {
  return {unsigned_offset(change.offset), unsigned_offset(change.offset + change.length)};
}

bool is_truncation(const Change& change) {
  return change.kind == Change::Kind::truncation || change.kind == Change::Kind::synced_truncation;
}

ByteRange whole_pages(ByteRange range) {
  const std::uint64_t padding = (kCachePage - range.end % kCachePage) % kCachePage;
  return {range.begin - range.begin % kCachePage, std::max(range.end, range.end + padding)};
}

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

// Repeats the surviving part of a change, whose `bytes` are those that it had written. Returns the
// other parts. For a truncation that is lost, that is one empty range.
std::vector<ByteRange> redo(const Descriptor& file, const Change& change, FileSurvival& survival) {
  const ByteRange range = range_of(change);
  const std::uint64_t old_size = unsigned_offset(change.old_size);
  if (is_truncation(change)) {
    const bool is_synced = change.kind == Change::Kind::synced_truncation;
    if (!survival.keeps_truncation(change.number, range.begin, old_size, is_synced)) return {range};
    set_size(file, change.offset);
    return {};
  }
  if (change.kind == Change::Kind::synced_range) {
    survival.note_synced(range, old_size);
    write_range(file, change.offset, change.bytes);
    return {};
  }
  const std::string_view bytes = change.bytes;  // Shorter than the range if the write failed.
  std::vector<ByteRange> lost = {{range.begin, range.begin + bytes.size()}};
  for (const ByteRange part : survival.kept_parts(change.number, lost.front(), old_size)) {
    write_range(file, static_cast<off_t>(part.begin),
                bytes.substr(part.begin - range.begin, part.end - part.begin));
    lost.push_back({part.end, std::exchange(lost.back().end, part.begin)});
  }
  std::erase_if(lost, [](ByteRange part) { return part.begin == part.end; });
  return lost;
}

void remove_range(ByteRange removed, std::vector<std::pair<ByteRange, const Change*>>& lost) {
  for (const auto& [range, change] : std::exchange(lost, {})) {
    if (is_truncation(*change)) {
      lost.emplace_back(range, change);
      continue;
    }
    if (range.begin < removed.begin)
      lost.push_back({{range.begin, std::min(range.end, removed.begin)}, change});
    if (range.end > removed.end)
      lost.push_back({{std::max(range.begin, removed.end), range.end}, change});
  }
}

LostChange lost_part(const Change& change, ByteRange part, std::uint64_t age, bool is_torn) {
  LostChange loss{.kind = is_truncation(change) ? ChangeKind::truncation : ChangeKind::write,
                  .age = age,
                  .made_at = change.time.time_since_epoch(),
                  .begin = part.begin,
                  .end = part.end};
  if (!is_torn || is_truncation(change)) return loss;
  loss.first_sector = part.begin / Disk::kSector - range_of(change).begin / Disk::kSector;
  loss.sectors = (part.end - 1) / Disk::kSector - part.begin / Disk::kSector + 1;
  return loss;
}

}  // namespace

Descriptor open_as_owner(const std::string& path, mode_t mode, int flags) {
  const bool is_restricted = (mode & 0600) != 0600;
  if (is_restricted) ::chmod(path.c_str(), mode | 0600);
  Descriptor file(::open(path.c_str(), flags | O_CLOEXEC));
  if (is_restricted) ::chmod(path.c_str(), mode);
  checked(file.number(), "open a node's file");
  return file;
}

off_t size_of(const Descriptor& file) {
  struct stat status {};
  ::fstat(file.number(), &status);
  return status.st_size;
}

std::string read_range(const Descriptor& file, off_t offset, off_t length) {
  if (length <= 0) return {};
  std::string bytes(static_cast<std::size_t>(length), '\0');
  std::size_t filled = 0;
  // The watchdog's signal can cut short a read from a device, at a point that depends on real time.
  while (filled < bytes.size()) {
    const ssize_t count = ::pread(file.number(), bytes.data() + filled, bytes.size() - filled,
                                  offset + static_cast<off_t>(filled));
    if (count <= 0) break;
    filled += static_cast<std::size_t>(count);
  }
  bytes.resize(filled);
  return bytes;
}

Descriptor Journal::Inode::open_for_writing() const {
  struct stat status {};
  ::fstat(file.number(), &status);
  return open_as_owner(reopening_path(file), status.st_mode, O_RDWR);
}

std::shared_ptr<Journal::Inode> Journal::find(const std::string& outside_path) {
  struct stat status {};
  if (::stat(outside_path.c_str(), &status) != 0 || !S_ISREG(status.st_mode) ||
      !sandbox_.is_data_device(status.st_dev)) {
    return nullptr;
  }
  const ino_t number = sandbox_.file_id(status);
  std::shared_ptr<Inode> inode = inodes_[number].lock();
  if (inode) return inode;
  inode = std::make_shared<Inode>();
  inode->number = number;
  inode->file = open_as_owner(outside_path, status.st_mode, O_RDONLY);
  inodes_[number] = inode;
  return inode;
}

std::vector<std::shared_ptr<Journal::Inode>> Journal::open_files() const {
  std::vector<std::shared_ptr<Inode>> files;
  for (const auto& [number, weak] : inodes_) {
    if (std::shared_ptr<Inode> inode = weak.lock()) files.push_back(std::move(inode));
  }
  return files;
}

// Changes

void Journal::before_write(const std::shared_ptr<Inode>& inode, off_t offset,
                           std::string_view bytes) {
  const std::uint64_t begin = unsigned_offset(offset);
  if (inode->copy) {
    notice_mapped_writes({inode->number, {begin, begin + bytes.size()}});
    inode->copy->write(begin, bytes);
  }
  const off_t length = std::ssize(bytes);
  add_change(inode, Kind::write, offset, length,
             read_range(inode->file, offset, std::min(length, size_of(inode->file) - offset)));
}

void Journal::before_truncation(const std::shared_ptr<Inode>& inode, off_t size) {
  if (size == size_of(inode->file)) return;
  if (inode->copy) {
    notice_mapped_writes({inode->number, {unsigned_offset(size)}});
    inode->copy->truncate(unsigned_offset(size));
  }
  inode->is_emptied = inode->is_emptied || (size == 0 && is_ext4());
  add_change(inode, Kind::truncation, size, 0,
             read_range(inode->file, size, end_of_contents(inode->file, size) - size));
}

// Counts as writes of zeros to the parts of the range that are not holes yet.
void Journal::before_zeroing(const std::shared_ptr<Inode>& inode, off_t offset, off_t length) {
  const off_t end = offset + length;
  const int file = inode->file.number();
  notice_mapped_writes({inode->number, {unsigned_offset(offset), unsigned_offset(end)}});
  for (off_t at = offset; (at = ::lseek(file, at, SEEK_DATA)) >= 0 && at < end;) {
    const off_t hole = std::min(::lseek(file, at, SEEK_HOLE), end);
    before_write(inode, at, std::string(unsigned_offset(hole - at), '\0'));
    at = hole;
  }
}

void Journal::add_change(const std::shared_ptr<Inode>& inode, Kind kind, off_t offset, off_t length,
                         std::string old_bytes) {
  require(offset >= 0 && length >= 0, "a change of a file has a valid range");
  write_back_old_changes();
  inode->changes.push_back({kind, ++changes_, node_.kernel().now(), offset, length,
                            size_of(inode->file), std::move(old_bytes)});
  dirty_[inode->number] = inode;
}

// Mappings

void Journal::watch_mappings(const std::shared_ptr<Inode>& inode) {
  if (mapped_.emplace(inode->number, inode).second)
    inode->copy.emplace().update(inode->file, {}, nullptr);
}

void Journal::review_mappings(const std::set<ino_t>& in_use) {
  notice_all_mapped_writes();
  for (const auto& [number, inode] : mapped_) {
    if (!in_use.contains(number)) inode->copy.reset();
  }
  std::erase_if(mapped_, [](const auto& entry) { return !entry.second->copy; });
}

// Records each page that has changed as one write.
void Journal::notice_mapped_writes(const Extent& extent) {
  const auto found = mapped_.find(extent.inode);
  if (found == mapped_.end()) return;
  const std::shared_ptr<Inode>& inode = found->second;
  require(inode->copy.has_value(), "a watched file has a copy");
  inode->copy->update(inode->file, extent.range, [&](std::uint64_t offset, std::string old_bytes) {
    const off_t length = std::ssize(old_bytes);
    add_change(inode, Kind::write, static_cast<off_t>(offset), length, std::move(old_bytes));
  });
}

void Journal::notice_all_mapped_writes() {
  for (const auto& [number, inode] : mapped_) notice_mapped_writes({number});
}

// Syncs

Journal::Sync Journal::begin_sync(std::vector<Extent> extents) {
  if (extents.empty()) notice_all_mapped_writes();
  for (Extent& extent : extents) {
    extent.range = whole_pages(extent.range);
    notice_mapped_writes(extent);
  }
  return {std::move(extents), changes_};
}

bool Journal::commit(const Sync& sync) {
  const std::uint64_t covered = sync.covered;
  require(covered <= changes_, "a sync covers only changes that have been made");
  if (sync.extents.empty()) {
    for (const auto& [number, inode] : std::map(dirty_)) commit_file({number}, covered);
    commit_folders_in_order(covered);
  }
  for (const Extent& extent : sync.extents) {
    const auto rollback = rolled_back_.find(extent.inode);
    if (rollback != rolled_back_.end() && rollback->second > covered) return false;
    const bool is_resized = commit_file(extent, covered);
    const auto involves_it = [&](const FolderChange& change) {
      const bool is_exchanged = change.is_exchange && change.before.number == extent.inode;
      return change.number <= covered && (change.entry == extent.inode || is_exchanged ||
                                          std::ranges::contains(change.folders, extent.inode));
    };
    if (!is_ext4()) {
      commit_one_folder(extent.inode, covered);
    } else if (is_resized || std::ranges::any_of(folder_changes_, involves_it)) {
      commit_folders_in_order(covered);  // A commit of the journal includes all of them.
    }
  }
  return true;
}

// Makes whole pages of a file and its truncations durable, up to the change `covered`. Returns true
// if that includes a change of its size.
bool Journal::commit_file(const Extent& extent, std::uint64_t covered) {
  const auto found = dirty_.find(extent.inode);
  if (found == dirty_.end()) return false;
  std::deque<Change>& changes = found->second->changes;
  require(!changes.empty(), "a dirty file has unsynced changes");
  const ByteRange synced = extent.range;
  const auto last = std::ranges::upper_bound(changes, covered, {}, &Change::number);
  auto first_left = last;
  bool is_resized = false, overlaps_rest = false;
  for (auto change = changes.begin(); change != last; ++change) {
    const ByteRange range = range_of(*change);
    if (is_truncation(*change)) {
      is_resized |= std::exchange(change->kind, Kind::synced_truncation) == Kind::truncation;
      continue;
    }
    if (first_left == last && (range.begin < synced.begin || range.end > synced.end))
      first_left = change;
    if (range.begin >= synced.end || range.end <= synced.begin) continue;
    is_resized |= range.end > unsigned_offset(change->old_size);
    overlaps_rest |= first_left != last;
  }
  // Changes are undone in order, so only the oldest ones can be forgotten. A marker stands for the
  // synced parts of the others.
  const auto forgotten = first_left - changes.begin();
  if (overlaps_rest) {
    const off_t size = last != changes.end() ? last->old_size : size_of(found->second->file);
    const auto begin = static_cast<off_t>(synced.begin);
    const auto end = static_cast<off_t>(std::min(synced.end, unsigned_offset(size)));
    const Time time = std::prev(last)->time;
    if (begin < end)
      changes.insert(last, {Kind::synced_range, covered, time, begin, end - begin, size, {}});
  }
  changes.erase(changes.begin(), changes.begin() + forgotten);
  if (changes.empty()) dirty_.erase(found);
  return is_resized;
}

void Journal::write_back_old_changes() {
  const Time now = node_.kernel().now();
  if (now < next_write_back_) return;
  next_write_back_ = now + std::chrono::seconds(1);
  std::erase_if(inodes_, [](const auto& entry) { return entry.second.expired(); });
  if (!is_ext4()) return;
  while (!folder_changes_.empty() && folder_changes_.front().time + kJournalCommitDelay <= now) {
    commit_folders_in_order(folder_changes_.front().number);
  }
  std::erase_if(dirty_, [&](const auto& entry) {
    std::deque<Change>& changes = entry.second->changes;
    while (!changes.empty() && changes.front().time + kWriteBackDelay <= now) changes.pop_front();
    return changes.empty();
  });
}

// Losses

bool Journal::has_unsynced_changes() {
  notice_all_mapped_writes();
  next_write_back_ = {};
  write_back_old_changes();
  return !dirty_.empty() || !folder_changes_.empty();
}

// A mapped file keeps its size, because a program would otherwise get SIGBUS.
void Journal::roll_back(const Sync& sync) {
  next_write_back_ = {};
  write_back_old_changes();
  for (const Extent& extent : sync.extents) {
    notice_mapped_writes({extent.inode});
    const auto entry = dirty_.extract(extent.inode);
    if (!entry) continue;
    Inode& inode = *entry.mapped();
    const off_t size = size_of(inode.file);
    resolve(inode, {node_.disk(), UnsyncedWrites::lose});
    rolled_back_[inode.number] = ++changes_;
    if (!inode.copy) continue;
    if (size > size_of(inode.file)) set_size(inode.open_for_writing(), size);
    inode.copy.emplace().update(inode.file, {}, nullptr);
  }
}

// Undoes all changes, which yields the bytes that each had written, and then redoes the kept ones.
std::vector<LostChange> Journal::resolve(Inode& inode, FileSurvival survival) {
  const Descriptor file = inode.open_for_writing();
  for (auto next = inode.changes.rbegin(); next != inode.changes.rend(); ++next) {
    Change& change = *next;
    std::string written = read_range(file, change.offset, change.length);
    set_size(file, change.old_size);
    write_range(file, change.offset, std::exchange(change.bytes, std::move(written)));
  }
  std::vector<std::pair<ByteRange, const Change*>> lost;
  for (const Change& change : inode.changes) {
    if (change.kind == Kind::synced_range) remove_range(range_of(change), lost);
    for (const ByteRange part : redo(file, change, survival)) lost.emplace_back(part, &change);
  }
  std::vector<LostChange> losses;
  for (const auto& [part, change] : lost)
    losses.push_back(lost_part(*change, part, changes_ - change->number, survival.tears()));
  inode.changes.clear();
  return losses;
}

}  // namespace ordeal::sim::process
