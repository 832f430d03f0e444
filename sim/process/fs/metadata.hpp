#pragma once
// Keeps the properties of files that must not come from the host: inode numbers, times, and
// extended attributes, which a tmpfs has only since Linux 6.6. Sources: inode(7), xattr(7).

#include <sys/stat.h>

#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>

#include "sim/process/file_layout.hpp"

namespace ordeal::sim::process {

struct Pipe;

/// The properties of one file or folder. Its address identifies the file.
struct FileRecord {
  ino_t number;  ///< The inode number that programs see. It is unique on the node.
  timespec accessed, modified, changed, born;
  int writers = 0;  ///< The open file descriptions that can write to it.
  std::map<std::string, std::string> attributes = {};
  std::weak_ptr<Pipe> fifo = {};  ///< The buffer of a FIFO that is open.
  /// For a file or folder from the host: it has changed, so the times above replace the host's.
  bool has_own_times = false;
  bool is_modified = false;  ///< For a folder or a link: a program has created or changed it.
  std::optional<Owner> owner = {};  ///< See owner_of().
  /// Keeps a changed file from the host in the kernel's cache. An overlay would otherwise give it
  /// another inode number at a time that depends on the host.
  Descriptor pin = {};
};

/// Numbers files in the order in which they are first seen. Records are never removed.
class Metadata {
 public:
  /// Returns the record of a file with this real device and inode number. The times of a new record
  /// are the start of the run.
  FileRecord& of(dev_t device, ino_t inode);
  FileRecord& of(const struct stat& real) { return of(real.st_dev, real.st_ino); }
  bool has(dev_t device, ino_t inode) const { return by_real_id_.contains({device, inode}); }
  /// Returns the record with this FileRecord::number, or null.
  const FileRecord* find(ino_t number) const {
    return number - 1 < records_.size() ? &records_[number - 1] : nullptr;
  }
  /// Gives the record of the real inode `original` to `copy`, which replaces it on the same device.
  void replace(ino_t original, const struct stat& copy);

  /// The real device of /proc. Its files share one record, because the kernel gives them new inode
  /// numbers whenever it has dropped them from its cache.
  dev_t proc_device = 0;
  int pin_count = 0;  ///< See FileRecord::pin.

 private:
  std::deque<FileRecord> records_;
  std::map<std::pair<dev_t, ino_t>, FileRecord*> by_real_id_;
};

}  // namespace ordeal::sim::process
