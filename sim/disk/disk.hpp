#pragma once
// A node's disk. What is written is seen at once; what was not synced may be lost when the machine
// crashes, each write by a decision of its own: n1/disk/17/kept. So writes may survive out of
// order, as they do on real disks, and a later one without an earlier one leaves zeros in the gap.

#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "sim/core/decision.hpp"
#include "sim/core/distribution.hpp"
#include "sim/core/kernel.hpp"
#include "sim/core/node_id.hpp"

namespace ordeal::sim {

/// What becomes of unsynced writes at a crash.
enum class UnsyncedWrites : std::uint8_t {
  random,  ///< each is kept or lost
  lose,
  keep,
  tear,  ///< each sector of each is kept or lost
  wipe,  ///< they are lost, and all that was synced with them: the machine gets an empty disk
};

/// What a disk does to syncs, for as long as a fault lasts.
struct DiskTrouble {
  enum class Kind : std::uint8_t {
    stalls,  ///< none ends
    fails,   ///< none succeeds, and what it was for does not get to the disk
  };
  Kind kind = Kind::stalls;
  std::string file;  ///< of that name; empty: of all

  bool operator==(const DiskTrouble&) const = default;
};

struct DiskOptions {
  Distribution sync_latency =
      Distribution::uniform(std::chrono::microseconds(200), std::chrono::milliseconds(2));

  bool operator==(const DiskOptions&) const = default;
};

/// Named files of bytes. Owned by the machine, not by a life: a new life finds what survived.
/// Only sync() blocks; reads and writes go through a page cache that takes no time.
class Disk {
 public:
  Disk(Kernel& kernel, NodeId node, const DiskOptions& options);

  bool exists(const std::string& file) const { return files_.contains(file); }
  /// Bytes in the file; 0 if there is none.
  std::uint64_t size(const std::string& file) const;
  /// The whole content, as this life sees it; empty if there is no such file.
  std::string read(const std::string& file) const;

  /// These create the file when it is missing (creation itself survives a crash).
  void append(const std::string& name, std::string_view bytes);
  void write(const std::string& name, std::uint64_t offset, std::string_view bytes);
  /// Cuts or extends (with zeros) to `size`.
  void truncate(const std::string& name, std::uint64_t size);

  /// Renames over whatever had that name, atomically: after a crash the old state or the new, never
  /// both or neither. Renames become durable in the order they were done, as a journal keeps them:
  /// once a file that has or had one of the two names is synced. Requires that `from` exists.
  void rename(const std::string& from, const std::string& to);

  /// Blocks until everything done to the file before the call is durable, though it be renamed
  /// meanwhile. A file that does not exist is made. Does not return if that fails: the node's life
  /// ends there, since nobody can tell what a file holds of which a write has failed.
  void sync(const std::string& name);
  /// The same for who goes on all the same: false if it failed. Then what was done to the file
  /// since it was last synced is undone.
  bool try_sync(const std::string& name);

  /// For the world: the machine crashed. Unsynced changes are kept or lost, then forgotten.
  void crash(UnsyncedWrites rule);

  // --- for faults --------------------------------------------------------------------------------
  static constexpr std::uint64_t kSector = 512;  ///< bytes; what a disk writes whole or not at all
  void begin(const DiskTrouble& trouble) { troubles_.push_back(trouble); }
  /// Requires that it has begun. Syncs that it held up go on.
  void end(const DiskTrouble& trouble);
  /// Has a sync that failed ended the machine's latest life?
  bool has_ended_life() const;
  /// The files with something durable in them, and how much of one is, in bytes.
  std::vector<std::string> files() const;
  std::uint64_t durable_size(const std::string& name) const {
    return files_.at(name)->durable.size();
  }
  /// Changes one bit of what is durable. Requires a bit within the file.
  void flip(const std::string& name, std::uint64_t bit);
  /// Returns how many times a sync of the file (of any file, if `name` is empty) has been stalled
  /// or has failed.
  std::uint64_t disrupted_syncs(const std::string& name) const;
  /// Returns how many times read() has returned the content of a file with this name.
  std::uint64_t read_count(const std::string& name) const { return reads_[name]; }

 private:
  struct Change {
    std::uint64_t number;  // counts this disk's changes
    bool is_truncation;
    std::uint64_t offset;  // or the new size
    std::string bytes;
    std::uint64_t end() const { return offset + bytes.size(); }
  };
  struct File {  // its name is the directory's business: a sync under way follows the file
    std::string durable;
    std::vector<Change> pending;
    std::uint64_t size = 0;
  };
  struct Rename {
    std::uint64_t number;
    std::string from;
    std::string to;
    std::shared_ptr<File> replaced;  // what had the name before, if anything had
  };

  const std::shared_ptr<File>& open(const std::string& name);
  bool has(DiskTrouble::Kind kind, const std::string& name) const;
  void change(const std::string& name, File& file, Change&& change);
  static void apply(std::string& content, const Change& change);
  bool keeps(std::uint64_t number, UnsyncedWrites rule);
  void tear(std::string& content, const Change& change);

  Kernel& kernel_;
  NodeId node_;
  const DiskOptions& options_;
  Name root_;  // n1/disk
  std::uint64_t changes_ = 0;
  std::uint64_t syncs_ = 0;
  std::map<std::string, std::shared_ptr<File>> files_;
  decltype(files_)::value_type* opened_ = nullptr;  // last, of files_: the next is mostly the same
  std::vector<Rename> renames_;
  std::vector<DiskTrouble> troubles_;
  std::map<std::string, std::uint64_t> disrupted_syncs_;  // by file name
  mutable std::map<std::string, std::uint64_t> reads_;    // by file name
  std::vector<Waiter> stalled_;
  std::uint32_t ended_life_ = 0;  // the latest that a failed sync has ended; 0: none
};

}  // namespace ordeal::sim
