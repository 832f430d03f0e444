#include "sim/process/fs/file_events.hpp"

#include <filesystem>

#include "sim/process/fs/inotify.hpp"
#include "sim/process/fs/owners.hpp"

namespace ordeal::sim::process {
namespace {

void publish(FileSystem& file_system, const FileRecord& watched, const Inotify::Event& event) {
  for (Inotify* instance : file_system.inotify_instances) instance->notice(watched, event);
}

std::uint32_t folder_bit(bool is_folder) { return is_folder ? IN_ISDIR : 0; }

void note_in_folder(FileSystem& file_system, const FolderEntry& entry, std::uint32_t mask,
                    std::uint32_t cookie = 0) {
  entry.folder->modified = entry.folder->changed = timespec_of(file_system.kernel.clock.wall());
  entry.folder->is_modified = true;
  publish(file_system, *entry.folder, {mask, entry.name, cookie});
}

void note_link_count(FileSystem& file_system, const FolderEntry& entry) {
  entry.file->changed = timespec_of(file_system.kernel.clock.wall());
  publish(file_system, *entry.file, {IN_ATTRIB | folder_bit(entry.is_folder)});
}

// Linux also waits until the readers have closed the file, but those are not observed.
void note_if_deleted(FileSystem& file_system, const FolderEntry& removed) {
  if (removed.links == 1 && std::exchange(removed.file->pin, {})) --file_system.metadata.pin_count;
  if (removed.is_folder || (removed.links == 1 && removed.file->writers == 0))
    publish(file_system, *removed.file, {IN_DELETE_SELF});
}

void note_move(FileSystem& file_system, const FolderEntry& from, const FolderEntry& to,
               bool replaces) {
  const auto cookie = static_cast<std::uint32_t>(file_system.kernel.sequence.next());
  note_in_folder(file_system, from, IN_MOVED_FROM | folder_bit(from.is_folder), cookie);
  note_in_folder(file_system, to, IN_MOVED_TO | folder_bit(from.is_folder), cookie);
  if (replaces) note_link_count(file_system, to);
  from.file->changed = timespec_of(file_system.kernel.clock.wall());
  publish(file_system, *from.file, {IN_MOVE_SELF});
  if (replaces) note_if_deleted(file_system, to);
}

// A rename between two links of one file does nothing.
bool is_move(const FolderEntry& from, const FolderEntry& to) {
  return from.file != nullptr && to.folder != nullptr && from.file != to.file;
}

// Reports an event to the folder through which the file was opened, under its present name.
void publish_to_folder(FileSystem& file_system, const Descriptor& file, std::uint32_t mask) {
  constexpr std::string_view kUnlinked = " (deleted)";
  const struct stat status = status_of(file);
  std::string path =
      file_system.kernel.sandbox.restored_path({status.st_dev, status.st_ino}, path_of(file));
  const bool is_unlinked = path.ends_with(kUnlinked);
  if (is_unlinked) path.resize(path.size() - kUnlinked.size());
  const FolderEntry entry = folder_entry_at(file_system, path);
  if (entry.folder != nullptr)
    publish(file_system, *entry.folder, {mask, entry.name, 0, is_unlinked});
}

}  // namespace

FolderEntry folder_entry_at(FileSystem& file_system, const std::string& path) {
  if (!path.starts_with('/')) return {};
  const std::string outside = file_system.kernel.sandbox.outside_path(path);
  const std::size_t name_at = outside.rfind('/') + 1;
  struct stat status {};
  if (::stat(outside.substr(0, name_at).c_str(), &status) != 0) return {};
  FileRecord* folder = &file_system.metadata.of(status);
  const std::string name = outside.substr(name_at);
  if (::lstat(outside.c_str(), &status) != 0) return {folder, name};
  return {folder, name, &file_system.metadata.of(status), S_ISDIR(status.st_mode),
          file_system.kernel.sandbox.link_count(status)};
}

// A ZIP file cannot hold a time before 1980.
timespec node_time_of(const Sandbox& sandbox, const struct stat& real) {
  constexpr std::time_t kEarliest = 315'619'200;  // 1980-01-02
  if (!sandbox.is_project_device(real.st_dev) || real.st_mtim.tv_sec < kEarliest)
    return real.st_mtim;
  const std::time_t seconds = real.st_mtim.tv_sec - kProjectTimeShift.count();
  return seconds < kEarliest ? timespec{kEarliest, 0} : timespec{seconds, real.st_mtim.tv_nsec};
}

FileRecord& changing_record(FileSystem& file_system, const Descriptor& file) {
  const struct stat real = status_of(file);
  FileRecord& record = file_system.metadata.of(real);
  const Sandbox& sandbox = file_system.kernel.sandbox;
  if (!sandbox.is_from_host(real) || sandbox.is_host_device(real.st_dev)) return record;
  if (std::exchange(record.has_own_times, true)) return record;
  record.owner = owner_of(file_system, real);
  if (!S_ISREG(real.st_mode)) return record;
  record.modified = node_time_of(sandbox, real);
  constexpr int kPinsMax = 2048;  // `chown -R` must not use up the tracer's descriptors.
  if (file_system.metadata.pin_count < kPinsMax)
    record.pin = Descriptor(::open(reopening_path(file).c_str(), O_PATH | O_CLOEXEC));
  if (record.pin) {
    ++file_system.metadata.pin_count;
  } else {
    file_system.kernel.report_unsupported(
        "stable inode numbers for so many changed files of an image or a project");
  }
  return record;
}

void prepare_entry_change(FileSystem& file_system, const std::string& path) {
  const FileLayout& files = file_system.kernel.options.files;
  if (files.image.empty() && files.volumes.empty()) return;
  if (const Descriptor file = file_system.kernel.sandbox.open(path, O_PATH | O_NOFOLLOW))
    changing_record(file_system, file);
}

void note_file_event(FileSystem& file_system, const Descriptor& file, std::uint32_t event) {
  const struct stat status = status_of(file);
  FileRecord& record = changing_record(file_system, file);
  if (event != IN_CLOSE_WRITE) record.changed = timespec_of(file_system.kernel.clock.wall());
  if (event == IN_MODIFY) record.modified = record.changed;
  if (file_system.inotify_instances.empty()) return;
  const std::uint32_t mask = event | folder_bit(S_ISDIR(status.st_mode));
  publish_to_folder(file_system, file, mask);
  publish(file_system, record, {mask});
  if (event == IN_CLOSE_WRITE && file_system.kernel.sandbox.link_count(status) == 0 &&
      record.writers == 0)
    publish(file_system, record, {IN_DELETE_SELF});
}

void note_birth(FileSystem& file_system, FileRecord& file) {
  file.born = file.accessed = file.modified = file.changed =
      timespec_of(file_system.kernel.clock.wall());
  file.is_modified = true;
  file.owner = file_system.kernel.scheduler.caller->process.credentials.effective();
}

// A file from O_TMPFILE is open for writing when it gets its first link.
void note_creation(FileSystem& file_system, const FolderEntry& created) {
  if (created.file == nullptr) return;
  const bool is_link = !created.is_folder && (created.links > 1 || created.file->writers > 0);
  is_link ? note_link_count(file_system, created) : note_birth(file_system, *created.file);
  note_in_folder(file_system, created, IN_CREATE | folder_bit(created.is_folder));
}

void note_removal(FileSystem& file_system, const FolderEntry& removed) {
  if (removed.file == nullptr) return;
  if (!removed.is_folder) note_link_count(file_system, removed);
  note_if_deleted(file_system, removed);
  note_in_folder(file_system, removed, IN_DELETE | folder_bit(removed.is_folder));
}

void note_rename(FileSystem& file_system, const FolderEntry& from, const FolderEntry& to) {
  if (is_move(from, to)) note_move(file_system, from, to, to.file != nullptr);
}

void note_exchange(FileSystem& file_system, const FolderEntry& first, const FolderEntry& second) {
  if (is_move(first, second)) note_move(file_system, first, second, false);
  if (is_move(second, first)) note_move(file_system, second, first, false);
}

}  // namespace ordeal::sim::process
