#pragma once
// Tracks the changes to a node's disk that are not yet durable, and undoes them at a power
// cut. The files themselves are real, because databases map them into memory.
//
// docs/design/durability.md states the rules, which are those of sim::Disk.

#include <sys/stat.h>

#include <cstdint>
#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "sim/disk/durability.hpp"
#include "sim/node.hpp"
#include "sim/process/fs/mapped_copy.hpp"
#include "sim/process/fs/metadata.hpp"
#include "sim/process/lost_change.hpp"
#include "sim/process/platform/sandbox.hpp"

namespace ordeal::sim::process {

/// Paths are absolute in the sandbox, and contain no symbolic link except in the last component.
/// Inode numbers are results of Sandbox::file_id().
class Journal {
 public:
  /// A regular file and its unsynced changes.
  struct Inode {
    struct Change {
      enum class Kind : std::uint8_t {
        write,
        truncation,
        synced_truncation,  ///< Durable, although earlier writes are not.
        synced_range,       ///< Changes nothing. The range is durable as it was at this point.
      };
      Kind kind;
      std::uint64_t number;
      Time time;
      off_t offset;  ///< For a truncation, the new size.
      off_t length;  ///< For a truncation, 0.
      off_t old_size;
      std::string bytes;  ///< The bytes that were overwritten or cut off.
    };
    /// Returns a descriptor for writing. The file cannot be executed while that is open.
    Descriptor open_for_writing() const;

    ino_t number = 0;
    Descriptor file;  ///< Read-only.
    std::deque<Change> changes;
    std::optional<MappedCopy> copy;  ///< Exists while programs may write through a mapping.
    bool is_emptied = false;         ///< It was truncated to 0 bytes and not closed since.
  };
  /// A part of a file, or a folder, that is to be synced. The range is widened to whole pages.
  struct Extent {
    ino_t inode = 0;
    ByteRange range = {};
  };
  /// A sync in progress.
  struct Sync {
    std::vector<Extent> extents;  ///< Empty for the whole disk.
    std::uint64_t covered;        ///< The last change before the sync began.
  };
  /// A folder entry as it was before a change, for restoring it.
  struct Entry {
    mode_t mode = 0;  ///< 0 if there was no entry.
    ino_t number = 0;
    ino_t real_number = 0;
    std::shared_ptr<Inode> inode;  ///< For a regular file.
    std::string target;            ///< For a symbolic link.
  };

  Journal(Node& node, const Sandbox& sandbox, Metadata& metadata)
      : node_(node), sandbox_(sandbox), metadata_(metadata) {}

  /// Returns the regular file on the disk that the tracer can reach as `outside_path`, or null.
  std::shared_ptr<Inode> find(const std::string& outside_path);
  Entry entry_at(const std::string& path);

  /// These three must be called before the file is changed.
  void before_write(const std::shared_ptr<Inode>& inode, off_t offset, std::string_view bytes);
  void before_truncation(const std::shared_ptr<Inode>& inode, off_t size);
  void before_zeroing(const std::shared_ptr<Inode>& inode, off_t offset, off_t length);
  /// Records that `path` no longer refers to `before`: it was created, removed, or replaced by the
  /// entry that had the path `renamed_from`. After an exchange, `before` has that path.
  void after_folder_change(const std::string& path, Entry before,
                           const std::string& renamed_from = {}, bool is_exchange = false);
  /// Records that a file that was open for writing has been closed.
  void after_close(const std::shared_ptr<Inode>& inode);

  /// Begins to look for writes through mappings. Must be called before the first such write.
  void watch_mappings(const std::shared_ptr<Inode>& inode);
  bool watches_mappings() const { return !mapped_.empty(); }
  /// Records all writes through mappings, and stops watching the files that are not `in_use`.
  void review_mappings(const std::set<ino_t>& in_use);

  /// Begins a sync of `extents`, or of the whole disk if there are none.
  Sync begin_sync(std::vector<Extent> extents);
  /// Ends a sync by making its extents durable, as they were when it began. Returns false instead
  /// if another sync has failed meanwhile and rolled one of the files back.
  bool commit(const Sync& sync);
  /// Ends a failed sync by undoing all unsynced changes to its files.
  void roll_back(const Sync& sync);

  /// Returns the files that are open or have unsynced changes. Some may have been removed.
  std::vector<std::shared_ptr<Inode>> open_files() const;
  /// Records that the folder `copy` has taken the place of the one with the number `original`.
  void replace_folder(ino_t original, const struct stat& copy);
  bool has_unsynced_changes();
  /// Returns the number of changes so far.
  std::uint64_t change_count() const { return changes_; }
  /// Applies a power cut, and emits LostChange events. For `wipe`, it undoes all unsynced changes
  /// without events, and the caller empties the disk. REQUIRES: no program is running.
  void power_cut(UnsyncedWrites rule);

 private:
  struct FolderChange {
    std::uint64_t number;
    Time time;
    std::string path;  // Empty if the change consists only of `flushed`.
    std::string renamed_from = {};
    Entry before = {};
    ino_t entry = 0;                  // The inode that `path` refers to now, if any.
    std::vector<ino_t> folders = {};  // Those of `path` and `renamed_from`.
    ino_t flushed = 0;                // A file whose earlier changes become durable with this one.
    bool is_exchange = false;
  };
  using Kind = Inode::Change::Kind;

  bool is_ext4() const { return node_.disk().semantics() == DiskSemantics::ext4; }
  void add_change(const std::shared_ptr<Inode>& inode, Kind kind, off_t offset, off_t length,
                  std::string old_bytes);
  void notice_mapped_writes(const Extent& extent);
  void notice_all_mapped_writes();
  bool commit_file(const Extent& extent, std::uint64_t covered);
  void commit_folders_in_order(std::uint64_t covered);
  void commit_one_folder(ino_t folder, std::uint64_t covered);
  void write_back_old_changes();
  std::vector<LostChange> resolve(Inode& inode, FileSurvival survival);
  void emit_losses(const std::map<ino_t, std::vector<LostChange>>& files) const;
  void undo(const FolderChange& change) const;
  void restore(const Entry& entry, const std::string& outside_path) const;

  Node& node_;
  const Sandbox& sandbox_;
  Metadata& metadata_;
  std::uint64_t changes_ = 0;
  std::uint64_t power_cuts_ = 0;
  Time next_write_back_{};
  std::map<ino_t, std::weak_ptr<Inode>> inodes_;
  std::map<ino_t, std::shared_ptr<Inode>> dirty_;
  std::map<ino_t, std::shared_ptr<Inode>> mapped_;  // The files that have a `copy`.
  std::map<ino_t, std::uint64_t> rolled_back_;      // The number that the last rollback was given.
  std::deque<FolderChange> folder_changes_;
};

/// Opens a file even if its `mode` forbids that. Throws std::system_error on failure.
Descriptor open_as_owner(const std::string& path, mode_t mode, int flags);
/// Returns the size of an open file in bytes.
off_t size_of(const Descriptor& file);
/// Returns up to `length` bytes of an open file, starting at `offset`.
std::string read_range(const Descriptor& file, off_t offset, off_t length);

}  // namespace ordeal::sim::process
