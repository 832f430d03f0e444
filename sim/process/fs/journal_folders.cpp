// Implements the part of the Journal that records, commits and undoes changes to folders.

#include <fcntl.h>

#include <algorithm>
#include <cstdio>
#include <filesystem>

#include "sim/process/fs/journal.hpp"

namespace ordeal::sim::process {
namespace {

bool is_below(const std::string& path, const std::string& folder) {
  return !folder.empty() && path.starts_with(folder + '/');
}

// Reaches an entry of a folder without following any link to the host, and lets the tracer change
// that folder meanwhile: unlike root in an image, it is bound by the folder's mode.
class WritableEntry {
 public:
  WritableEntry(const Sandbox& sandbox, const std::filesystem::path& path)
      : folder_(sandbox.open(path.parent_path(), O_PATH | O_DIRECTORY)) {
    if (!folder_ && errno == EACCES) checked(-1, ("undo a change of " + path.string()).c_str());
    if (!folder_) return;
    path_ = reopening_path(folder_) + '/' + path.filename().string();
    mode_ = status_of(folder_).st_mode;
    if (is_restricted()) ::chmod(reopening_path(folder_).c_str(), mode_ | S_IRWXU);
  }
  WritableEntry(const WritableEntry&) = delete;
  WritableEntry& operator=(const WritableEntry&) = delete;
  ~WritableEntry() {
    if (is_restricted()) ::chmod(reopening_path(folder_).c_str(), mode_);
  }

  // Empty if the folder does not exist.
  const std::string& path() const { return path_; }

 private:
  bool is_restricted() const { return (mode_ & S_IRWXU) != S_IRWXU; }

  Descriptor folder_;
  std::string path_;
  mode_t mode_ = S_IRWXU;
};

}  // namespace

Journal::Entry Journal::entry_at(const std::string& path) {
  const std::string outside = sandbox_.outside_path(path);
  struct stat status {};
  if (::lstat(outside.c_str(), &status) != 0) return {};
  Entry entry{status.st_mode, sandbox_.file_id(status), status.st_ino, nullptr, ""};
  if (S_ISREG(status.st_mode)) entry.inode = find(outside);
  if (S_ISLNK(status.st_mode)) entry.target = std::filesystem::read_symlink(outside);
  return entry;
}

// With `auto_da_alloc`, ext4 writes the data of a file when it is renamed over another one, and
// when it is closed after a truncation to 0 bytes. The next commit of the journal waits for that.
void Journal::after_folder_change(const std::string& path, Entry before,
                                  const std::string& renamed_from, bool is_exchange) {
  write_back_old_changes();
  const auto number_at = [this](const std::string& each) {
    struct stat status {};
    return ::lstat(sandbox_.outside_path(each).c_str(), &status) == 0 ? sandbox_.file_id(status)
                                                                      : 0;
  };
  std::vector<ino_t> folders;
  for (const std::string& each : {path, renamed_from}) {
    if (!each.empty()) folders.push_back(number_at(each.substr(0, each.rfind('/'))));
  }
  const ino_t entry = number_at(path);
  const bool replaces = !renamed_from.empty() && before.mode != 0 && !is_exchange;
  const ino_t flushed = is_ext4() && replaces ? entry : 0;
  notice_mapped_writes({flushed});
  folder_changes_.push_back({++changes_, node_.kernel().now(), path, renamed_from,
                             std::move(before), entry, folders, flushed, is_exchange});
}

void Journal::after_close(const std::shared_ptr<Inode>& inode) {
  if (!std::exchange(inode->is_emptied, false) || inode->changes.empty()) return;
  folder_changes_.push_back(
      {.number = ++changes_, .time = node_.kernel().now(), .path = "", .flushed = inode->number});
}

void Journal::replace_folder(ino_t original, const struct stat& copy) {
  if (metadata_.has(copy.st_dev, original)) metadata_.replace(original, copy);
  if (!sandbox_.is_data_device(copy.st_dev)) return;
  for (FolderChange& change : folder_changes_) {
    std::ranges::replace(change.folders, original, copy.st_ino);
    if (change.entry == original) change.entry = copy.st_ino;
  }
}

void Journal::commit_folders_in_order(std::uint64_t covered) {
  for (; !folder_changes_.empty() && folder_changes_.front().number <= covered;
       folder_changes_.pop_front()) {
    commit_file({folder_changes_.front().flushed}, folder_changes_.front().number);
  }
}

// Commits the changes to the entries of one folder. The earlier changes that these depend on must
// go with them: those in the other folder of a rename, and those below a moved or removed folder.
void Journal::commit_one_folder(ino_t folder, std::uint64_t covered) {
  std::set<ino_t> folders = {folder};
  std::vector<std::string> vacated;
  for (auto next = folder_changes_.end(); next != folder_changes_.begin();) {
    const FolderChange& change = *--next;
    const auto is_synced = [&](ino_t each) { return folders.contains(each); };
    const auto holds_it = [&](const std::string& each) {
      return is_below(change.path, each) || is_below(change.renamed_from, each);
    };
    if (change.number > covered || (std::ranges::none_of(change.folders, is_synced) &&
                                    std::ranges::none_of(vacated, holds_it)))
      continue;
    folders.insert(change.folders.begin(), change.folders.end());
    if (!change.renamed_from.empty()) vacated.push_back(change.renamed_from);
    if (S_ISDIR(change.before.mode)) vacated.push_back(change.path);
    next = folder_changes_.erase(next);
  }
}

void Journal::undo(const FolderChange& change) const {
  if (change.path.empty()) return;
  const WritableEntry entry(sandbox_, change.path);
  const std::string& path = entry.path();
  if (path.empty()) return;
  if (change.renamed_from.empty()) {
    sandbox_.remove_tree(path);
  } else {
    const unsigned flags = change.is_exchange ? RENAME_EXCHANGE : 0;
    const WritableEntry source(sandbox_, change.renamed_from);
    ::renameat2(AT_FDCWD, path.c_str(), AT_FDCWD, source.path().c_str(), flags);
  }
  if (change.before.mode != 0 && !change.is_exchange) restore(change.before, path);
}

// A removed file cannot be linked again, so it is restored as a copy.
void Journal::restore(const Entry& entry, const std::string& outside_path) const {
  const char* path = outside_path.c_str();
  if (S_ISDIR(entry.mode)) {
    ::mkdir(path, entry.mode);
  } else if (S_ISLNK(entry.mode)) {
    std::ignore = ::symlink(entry.target.c_str(), path);
  } else if (!entry.inode) {
    ::mknod(path, entry.mode, 0);
  } else {
    const std::string source = reopening_path(entry.inode->file);
    if (::linkat(AT_FDCWD, source.c_str(), AT_FDCWD, path, AT_SYMLINK_FOLLOW) != 0)
      std::filesystem::copy_file(source, path);
  }
  struct stat copy {};
  if (::lstat(path, &copy) == 0) metadata_.replace(entry.real_number, copy);
}

}  // namespace ordeal::sim::process
