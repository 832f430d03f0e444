#pragma once
// Defines the contents of /proc and /sys. One table lists every file, with its text or with the
// function that generates the text from the simulator's state. Sources: proc(5), sysfs(5).
//
// The kernel's procfs stays mounted at /proc, because only it can provide links such as
// /proc/self/exe and /proc/self/fd/3. The handlers in syscalls/procfs.cpp hide the rest of it.
// /proc/sys and /sys are trees of empty files.

#include <cstdint>
#include <span>
#include <string>
#include <vector>

#include "sim/process/kernel/file.hpp"
#include "sim/process/system/path_argument.hpp"

namespace ordeal::sim::process::procfs {

/// An empty file that holds the descriptor number and the position of each open generated file.
inline constexpr const char* kPlaceholder = "/sys/.generated";
/// The key of all files in the folders /proc/PID/fdinfo.
inline constexpr const char* kDescriptorInfoKey = "/proc/PID/fdinfo/FD";

enum class Kind : std::uint8_t {
  file,
  setting,  ///< A file that programs may write, with no effect but on its text.
  folder,
  link,     ///< A symbolic link of the kernel, or a path that leads through one.
  absent,   ///< Belongs to an optional feature of Linux that this machine lacks.
  missing,  ///< Not in the table.
};

struct Location;
using Generator = std::string (*)(System& system, const Location& location);

/// An entry of the table. Folders that contain other entries are implied.
struct Entry {
  constexpr Entry(const char* path, const char* fixed, Kind entry_kind = Kind::file)
      : key(path), kind(entry_kind), text(fixed) {}
  constexpr Entry(const char* path, Generator function, Kind entry_kind = Kind::file)
      : key(path), kind(entry_kind), generator(function) {}
  constexpr Entry(const char* path, Kind entry_kind) : key(path), kind(entry_kind) {}

  const char* key;  ///< The path, in which /proc/PID stands for the folder of a process or thread.
  Kind kind;
  const char* text = "";  ///< A line feed is added unless it is empty.
  Generator generator = nullptr;
};

std::span<const Entry> machine_entries();
std::span<const Entry> network_entries();
std::span<const Entry> process_entries();

/// A path in /proc or /sys.
struct Location {
  /// Returns the id of the thread that the path describes.
  pid_t task() const { return thread != 0 ? thread : process; }

  std::string path;  ///< Without links such as /proc/self.
  std::string key;   ///< See Entry::key.
  Kind kind = Kind::missing;
  pid_t process = 0;  ///< 0 outside of /proc/PID.
  pid_t thread = 0;   ///< 0 outside of /proc/PID/task/TID.
};

/// Looks up a path for `caller`. Returns nothing if it is outside of /proc and /sys. A link in the
/// last component is followed only if `follows`. REQUIRES: `path` is absolute and normalized.
std::optional<Location> locate(System& system, const Thread& caller, std::string path,
                               bool follows);
/// Returns the text of a file, or nothing if the process that it describes is gone.
std::optional<std::string> generate(System& system, const Location& file);

struct FolderEntry {
  std::string name;
  Kind kind;
};
/// Returns the entries of a folder, including "." and "..".
std::vector<FolderEntry> list(System& system, const Location& folder);
/// Returns the text of the link in /proc/PID/fd to an emulated file, e.g. "socket:[7]".
std::string link_text(File& file, ino_t inode);

/// Returns the inode number of a Location::path.
ino_t inode_of(const std::string& path);
/// Returns the inode number that fstat(2) reports for a descriptor of `owner`.
ino_t inode_of(System& system, const Thread& owner, int descriptor);

/// Creates the folders and empty files below `folder`, which is "/proc/sys" or "/sys".
void create_empty_files(const std::string& folder);

/// Returns the number that is the last component of a path, or -1.
int number_at_end(const std::string& path);
/// Like sprintf(3).
[[gnu::format(printf, 1, 2)]] std::string printed(const char* format, ...);
/// Returns the text of a file of the kernel's procfs, or an empty string.
std::string kernel_text(System& system, const std::string& path);

}  // namespace ordeal::sim::process::procfs
