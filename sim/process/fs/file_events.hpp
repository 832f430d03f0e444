#pragma once
// Applies the side effects of a change to a file or folder: it gets new times, and inotify(7)
// reports the change. Only handlers call these functions, so programs see neither the tracer's own
// accesses nor those of other programs of the host.

#include <sys/inotify.h>

#include <string>

#include "sim/process/fs/file_system.hpp"

namespace ordeal::sim::process {

/// A name in a folder of the sandbox, as it was at some time.
struct FolderEntry {
  FileRecord* folder = nullptr;  ///< Null if the folder does not exist.
  std::string name = {};
  FileRecord* file = nullptr;  ///< Null if the name does not exist.
  bool is_folder = false;
  nlink_t links = 0;
};

/// Returns the present entry at `path`, which is a result of Call::resolve().
FolderEntry folder_entry_at(FileSystem& file_system, const std::string& path);

/// Returns the record of a file that is about to change, or just has. If the file came from the
/// host, the record takes over its owner and its time of modification.
FileRecord& changing_record(FileSystem& file_system, const Descriptor& file);
/// Likewise for the entry at `path`, if there is one, before it is renamed, replaced or removed.
void prepare_entry_change(FileSystem& file_system, const std::string& path);
/// Records IN_MODIFY, IN_ATTRIB, IN_ACCESS or IN_CLOSE_WRITE for a file that the tracer has open.
void note_file_event(FileSystem& file_system, const Descriptor& file, std::uint32_t event);
/// Sets the times and the owner of a file that the current system call has created.
void note_birth(FileSystem& file_system, FileRecord& file);
/// Records a new file, folder or link, given its entry after the change.
void note_creation(FileSystem& file_system, const FolderEntry& created);
/// These three take the entries as they were before the change.
void note_removal(FileSystem& file_system, const FolderEntry& removed);
void note_rename(FileSystem& file_system, const FolderEntry& from, const FolderEntry& to);
void note_exchange(FileSystem& file_system, const FolderEntry& first, const FolderEntry& second);

/// The files of a project appear this much older than they are, so that they precede the node's
/// clock; see syscalls/build_times.hpp.
inline constexpr std::chrono::seconds kProjectTimeShift = std::chrono::years(20);

/// Returns the time of modification on the node of a regular file from the host.
timespec node_time_of(const Sandbox& sandbox, const struct stat& real);

}  // namespace ordeal::sim::process
