#pragma once
// Saves and restores the disk and the scratch space of one node, for a snapshot. Files keep their
// inodes, because the copies of processes have them open or mapped, and the journal knows them by
// number. A removed file cannot be linked again, so each has a spare link; see kSpareFolder.

#include <map>
#include <set>
#include <string>
#include <vector>

#include "sim/process/system/system.hpp"

namespace ordeal::sim::process {

/// Throws std::runtime_error with `reason` if `condition` is true.
void refuse_snapshot_if(bool condition, const char* reason);

/// All methods throw std::runtime_error on failure.
class SavedFiles {
 public:
  explicit SavedFiles(System& system);

  /// Saves the position and the flags of an open file description, and its file if that has no
  /// name. Returns the stored descriptor.
  const Descriptor& add_description(Descriptor description);
  /// Notes that a process refers to a folder. restore() fails if a program has removed it.
  void pin_folder(const struct stat& real);
  /// Adds a lock of `description`, which is a result of add_description(). Without a `range`, it is
  /// one of flock(2).
  void add_lock(const Descriptor& description, short type, const struct flock* range);
  /// Returns true the first time for each part of a shared mapping that is not saved as a file, and
  /// counts its size toward the limit. The caller then saves it.
  bool claim_memory(const MemoryRegion& region);

  void restore();

 private:
  struct Contents {
    off_t size = 0;
    std::map<off_t, std::string> extents;
    bool operator==(const Contents&) const = default;
  };
  struct File {
    Descriptor handle;  // With O_PATH, so that the file can still be executed.
    mode_t mode;
    Contents contents;
  };
  struct Entry {
    FileId id;
    mode_t mode;
    std::string spare;  // Empty for a folder.
  };
  struct Description {
    Descriptor descriptor;
    off_t position;
    int flags;
  };
  struct Lock {
    int descriptor;
    bool has_range;
    struct flock range;
  };

  static Contents contents_of(const Descriptor& handle, mode_t mode);
  void count_bytes(std::uint64_t size);
  void save_folder(const std::string& folder, dev_t device, const std::string& spares);
  void save_file(const std::string& path, const struct stat& status);
  void remove_new_entries(const std::string& folder, dev_t device) const;
  void restore_entry(const std::string& path, Entry& entry);
  static void restore_file(const File& file);
  void restore_descriptions() const;

  System& system_;
  std::map<std::string, dev_t> roots_;    // Paths are those of Sandbox::outside_path().
  std::map<std::string, Entry> entries_;  // A folder precedes its entries.
  std::map<FileId, File> files_;
  std::list<Description> descriptions_;
  std::vector<Lock> locks_;
  std::set<std::tuple<FileId, std::uint64_t, std::uint64_t>> claimed_;  // With offset and size.
  std::uint64_t size_bytes_ = 0;
};

}  // namespace ordeal::sim::process
