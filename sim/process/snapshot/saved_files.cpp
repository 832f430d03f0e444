#include "sim/process/snapshot/saved_files.hpp"

#include <sys/file.h>

#include <filesystem>
#include <stdexcept>

#include "sim/process/fs/real_file.hpp"
#include "sim/process/platform/sandbox_root.hpp"
#include "sim/process/system/path_argument.hpp"

namespace ordeal::sim::process {
namespace {

namespace fs = std::filesystem;

constexpr std::uint64_t kSnapshotBytesMax = std::uint64_t{1} << 30;

// Returns the entries of a folder that are on `device`, which leaves out mount points.
std::map<std::string, struct stat> own_entries(const std::string& folder, dev_t device) {
  std::map<std::string, struct stat> entries;
  for (const auto& entry : fs::directory_iterator(folder)) {
    const struct stat status = link_status(entry.path());
    if (status.st_dev == device && entry.path().filename() != kSpareFolder)
      entries[entry.path()] = status;
  }
  return entries;
}

}  // namespace

void refuse_snapshot_if(bool condition, const char* reason) {
  if (condition) throw std::runtime_error(reason);
}

SavedFiles::SavedFiles(System& system) : system_(system) {
  const FileLayout& layout = system.kernel.options.files;
  refuse_snapshot_if(!layout.image.empty() || !layout.volumes.empty(),
                     "a node has an image, a project or volumes");
  Sandbox& sandbox = system.kernel.sandbox;
  std::vector<std::string> tops = {kDataFolder, "/dev"};
  tops.insert(tops.end(), std::begin(kScratchMounts), std::end(kScratchMounts));
  for (const std::string& top : tops) {
    const std::string root = sandbox.outside_path(top);
    const struct stat status = link_status(root);
    if (!S_ISDIR(status.st_mode) || sandbox.is_host_device(status.st_dev)) continue;
    const std::string spares = root + '/' + std::string(kSpareFolder);
    checked(::mkdir(spares.c_str(), 0700), "create a folder for a snapshot");
    entries_[root] = {{roots_[root] = status.st_dev, status.st_ino}, status.st_mode, ""};
    sandbox.spared_files[entries_[root].id] = top;
    save_folder(root, status.st_dev, spares);
  }
  for (const auto& inode : system.file_system.journal.open_files())
    save_file(reopening_path(inode->file), status_of(inode->file));
}

void SavedFiles::save_folder(const std::string& folder, dev_t device, const std::string& spares) {
  for (const auto& [path, status] : own_entries(folder, device)) {
    Entry& entry = entries_[path] = {{device, status.st_ino}, status.st_mode, ""};
    if (S_ISDIR(status.st_mode)) {
      refuse_snapshot_if((status.st_mode & S_IRWXU) != S_IRWXU, "a folder is write-protected");
      save_folder(path, device, spares);
      continue;
    }
    entry.spare = spares + '/' + std::to_string(status.st_ino);
    Sandbox& sandbox = system_.kernel.sandbox;
    if (!sandbox.spared_files.emplace(entry.id, path.substr(sandbox.outside_path("").size()))
             .second)
      continue;
    checked(::link(path.c_str(), entry.spare.c_str()), "link a file for a snapshot");
    if (S_ISREG(status.st_mode)) save_file(path, status);
  }
}

void SavedFiles::save_file(const std::string& path, const struct stat& status) {
  if (files_.contains({status.st_dev, status.st_ino})) return;
  Descriptor handle(checked(::open(path.c_str(), O_PATH | O_CLOEXEC), "keep a file open"));
  count_bytes(static_cast<std::uint64_t>(status.st_blocks) * S_BLKSIZE);
  Contents contents = contents_of(handle, status.st_mode);
  files_[{status.st_dev, status.st_ino}] = {std::move(handle), status.st_mode, std::move(contents)};
}

SavedFiles::Contents SavedFiles::contents_of(const Descriptor& handle, mode_t mode) {
  const Descriptor file = open_as_owner(reopening_path(handle), mode, O_RDONLY);
  Contents contents{size_of(file), {}};
  for (off_t begin = 0, end = 0; (begin = ::lseek(file.number(), end, SEEK_DATA)) >= 0;) {
    end = ::lseek(file.number(), begin, SEEK_HOLE);
    contents.extents[begin] = read_range(file, begin, end - begin);
  }
  return contents;
}

void SavedFiles::count_bytes(std::uint64_t size) {
  refuse_snapshot_if((size_bytes_ += size) > kSnapshotBytesMax,
                     "a node has more than 1 GiB of files and shared memory");
}

void SavedFiles::pin_folder(const struct stat& real) {
  for (const auto& [root, device] : roots_) {
    if (device != real.st_dev) continue;
    system_.kernel.sandbox.spared_folders[{device, real.st_ino}] =
        root + '/' + std::string(kSpareFolder) + '/' + std::to_string(real.st_ino);
  }
}

const Descriptor& SavedFiles::add_description(Descriptor description) {
  const struct stat status = status_of(description);
  if (S_ISDIR(status.st_mode)) pin_folder(status);
  const int number = description.number();
  const int flags = ::fcntl(number, F_GETFL);
  const bool is_memory_file = status.st_nlink == 0 && (flags & O_ACCMODE) != O_RDONLY;
  if (S_ISREG(status.st_mode) && is_memory_file) save_file(reopening_path(description), status);
  descriptions_.push_back({std::move(description), ::lseek(number, 0, SEEK_CUR), flags});
  return descriptions_.back().descriptor;
}

// Locks are released by ~RealFile(), which does not track read-only descriptors.
void SavedFiles::add_lock(const Descriptor& description, short type, const struct flock* range) {
  refuse_snapshot_if((::fcntl(description.number(), F_GETFL) & O_ACCMODE) == O_RDONLY,
                     "a program has locked a file that it opened only for reading");
  locks_.push_back({description.number(), range != nullptr, {}});
  if (range != nullptr) locks_.back().range = *range;
  locks_.back().range.l_type = type;
}

bool SavedFiles::claim_memory(const MemoryRegion& region) {
  const FileId id{region.device, region.inode};
  const std::uint64_t size = region.end - region.begin;
  // The inode number of a System V segment is its id, which may equal that of another file.
  const bool is_segment = region.path.starts_with("/SYSV");
  if (files_.contains(id) && !is_segment) return false;
  if (!claimed_.emplace(is_segment ? FileId{0, id.second} : id, region.offset, size).second)
    return false;
  count_bytes(size);
  return true;
}

void SavedFiles::restore() {
  for (const auto& [root, device] : roots_) remove_new_entries(root, device);
  for (auto& [path, entry] : entries_) restore_entry(path, entry);
  for (const auto& [id, file] : files_) restore_file(file);
  restore_descriptions();
}

void SavedFiles::remove_new_entries(const std::string& folder, dev_t device) const {
  if ((link_status(folder).st_mode & S_IRWXU) != S_IRWXU) ::chmod(folder.c_str(), S_IRWXU);
  for (const auto& [path, status] : own_entries(folder, device)) {
    if (S_ISDIR(status.st_mode)) remove_new_entries(path, device);
    const auto saved = entries_.find(path);
    if (saved == entries_.end() || saved->second.id.second != status.st_ino) fs::remove_all(path);
  }
}

void SavedFiles::restore_entry(const std::string& path, Entry& entry) {
  const struct stat status = link_status(path);
  if (!S_ISDIR(entry.mode)) {
    if (status.st_mode == 0) checked(::link(entry.spare.c_str(), path.c_str()), "restore a file");
    return;
  }
  const std::map<FileId, std::string>& pinned = system_.kernel.sandbox.spared_folders;
  if (status.st_mode == 0 && pinned.contains(entry.id)) {
    refuse_snapshot_if(::rename(pinned.at(entry.id).c_str(), path.c_str()) != 0,
                       "a branch has removed an open folder");
  } else if (status.st_mode == 0) {
    checked(::mkdir(path.c_str(), S_IRWXU), "restore a folder");
    const struct stat copy = link_status(path);
    system_.file_system.journal.replace_folder(std::exchange(entry.id.second, copy.st_ino), copy);
  }
  if (status.st_mode != entry.mode) ::chmod(path.c_str(), entry.mode);
}

// A truncation would also discard the private pages of the copies that map the file.
void SavedFiles::restore_file(const File& file) {
  const std::string path = reopening_path(file.handle);
  if (status_of(file.handle).st_mode != file.mode) ::chmod(path.c_str(), file.mode);
  if (contents_of(file.handle, file.mode) == file.contents) return;
  const Descriptor out = open_as_owner(path, file.mode, O_WRONLY);
  if (size_of(out) != file.contents.size)
    checked(::ftruncate(out.number(), file.contents.size), "restore the size of a file");
  ::fallocate(out.number(), FALLOC_FL_PUNCH_HOLE | FALLOC_FL_KEEP_SIZE, 0, kFileBytesMax);
  for (const auto& [offset, bytes] : file.contents.extents) {
    refuse_snapshot_if(
        ::pwrite(out.number(), bytes.data(), bytes.size(), offset) != std::ssize(bytes),
        "a file cannot be restored");
  }
}

void SavedFiles::restore_descriptions() const {
  for (const Description& each : descriptions_) {
    if (each.position >= 0) ::lseek(each.descriptor.number(), each.position, SEEK_SET);
    ::fcntl(each.descriptor.number(), F_SETFL, each.flags);
    release_locks(each.descriptor);
  }
  for (const Lock& lock : locks_) {
    const int operation = (lock.range.l_type == F_WRLCK ? LOCK_EX : LOCK_SH) | LOCK_NB;
    checked(lock.has_range ? ::fcntl(lock.descriptor, F_OFD_SETLK, &lock.range)
                           : ::flock(lock.descriptor, operation),
            "restore a lock");
  }
}

}  // namespace ordeal::sim::process
