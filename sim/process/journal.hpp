#pragma once
// Tracks the changes to a node's /data folder that are not yet durable, and undoes them at a power
// cut. The files themselves are real, because databases map them into memory.
//
// The rules are those of sim::Disk, extended to folders:
// - Each unsynced write or truncation is kept, lost or torn by its own decision. A page (or,
//   if writes are torn, a sector) that loses a write also loses all later ones.
// - Changes to folders (create, rename, remove) become durable in order, as in a journaling file
//   system. Syncing a file or a folder commits the last change that involves it, and all earlier
//   ones.
// - As on ext4 with default settings, changes to folders are durable after 5 s and data after 30 s.
// Writes through a shared mapping cannot be observed and count as durable.

#include <sys/stat.h>

#include <cstdint>
#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "sim/node.hpp"
#include "sim/process/sandbox.hpp"

namespace ordeal::sim::process {

/// Paths are absolute in the sandbox, and contain no symbolic link except in the last component.
class Journal {
 public:
  /// A regular file and its unsynced changes.
  struct Inode {
    struct Change {
      std::uint64_t number;
      Time time;
      bool is_truncation;
      off_t offset;  ///< For a truncation, the new size.
      off_t length;  ///< For a truncation, 0.
      off_t old_size;
      std::string bytes;  ///< The bytes that were overwritten or cut off.
    };
    /// Returns a descriptor for writing. The file cannot be executed while that is open.
    Descriptor open_for_writing() const;

    ino_t number = 0;
    Descriptor file;  ///< Read-only, except during resolve().
    std::deque<Change> changes;
  };
  /// A folder entry as it was before a change, for restoring it.
  struct Entry {
    mode_t mode = 0;  ///< 0 if there was no entry.
    ino_t number = 0;
    std::shared_ptr<Inode> inode;  ///< For a regular file.
    std::string target;            ///< For a symbolic link.
  };

  Journal(Node& node, const Sandbox& sandbox) : node_(node), sandbox_(sandbox) {}

  /// Returns the regular file on the disk that the tracer can reach as `outside_path`, or null.
  std::shared_ptr<Inode> find(const std::string& outside_path);
  Entry entry_at(const std::string& path);

  /// These two must be called before the file is changed.
  void before_write(const std::shared_ptr<Inode>& inode, off_t offset, std::size_t length);
  void before_truncation(const std::shared_ptr<Inode>& inode, off_t size);
  /// Records that `path` no longer refers to `before`: it was created, removed, or replaced by the
  /// entry that had the path `renamed_from`.
  void after_folder_change(const std::string& path, Entry before,
                           const std::string& renamed_from = {});

  /// Returns the number of the latest change.
  std::uint64_t last_change() const { return changes_; }
  /// Makes the changes to one file or folder durable, or to all if `inode` is empty, up to the
  /// change `covered`.
  void commit(std::optional<ino_t> inode, std::uint64_t covered);
  /// Undoes the unsynced changes to a file after a failed sync.
  void roll_back(ino_t inode);
  /// Applies a power cut. REQUIRES: no program is running.
  void power_cut(UnsyncedWrites rule);

 private:
  struct FolderChange {
    std::uint64_t number;
    Time time;
    std::string path;
    std::string renamed_from;
    Entry before;
    std::vector<ino_t> involved;  // The entry and its folders.
  };

  void add_change(const std::shared_ptr<Inode>& inode, bool is_truncation, off_t offset,
                  off_t length);
  void write_back_old_changes();
  void resolve(Inode& inode, UnsyncedWrites rule);
  void redo(const Inode& inode, const Inode::Change& change, UnsyncedWrites rule,
            std::set<std::uint64_t>& stale_blocks);
  void undo(const FolderChange& change) const;

  Node& node_;
  const Sandbox& sandbox_;
  std::uint64_t changes_ = 0;
  Time next_write_back_{};
  std::map<ino_t, std::weak_ptr<Inode>> inodes_;
  std::map<ino_t, std::shared_ptr<Inode>> dirty_;
  std::deque<FolderChange> folder_changes_;
};

/// Returns the size of an open file in bytes.
off_t size_of(const Descriptor& file);
/// Returns up to `length` bytes of an open file, starting at `offset`.
std::string read_range(const Descriptor& file, off_t offset, off_t length);

}  // namespace ordeal::sim::process
