#pragma once
// Simulates a node's disk. Writes are visible immediately but are durable only after a sync. Until
// then they are in the page cache, which survives the death of the program. At a power cut, each is
// kept or lost according to its own decision, e.g. `n1/disk/17/kept`, within the limits of the
// disk's DiskSemantics. docs/design/durability.md states the contract.

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/core/decision.hpp"
#include "sim/core/distribution.hpp"
#include "sim/core/kernel.hpp"
#include "sim/core/node_id.hpp"

namespace ordeal::sim {

/// Specifies what happens to unsynced writes at a crash.
enum class UnsyncedWrites : std::uint8_t {
  random,  ///< Each write is randomly kept or lost.
  lose,
  keep,
  tear,  ///< Each sector of each write is randomly kept or lost.
  wipe,  ///< All data is lost, even if synced: the node restarts with an empty disk.
};

/// Specifies what a file system guarantees about changes that were not synced.
enum class DiskSemantics : std::uint8_t {
  posix,  ///< Only what was synced is safe.
  ext4,   ///< Also what ext4 guarantees with its default options, such as ordered appends.
};

/// A disk fault that affects syncs while it is active.
struct SyncFault {
  enum class Kind : std::uint8_t {
    stalls,  ///< Syncs block until the fault ends.
    fails,   ///< Syncs fail, and their data does not reach the disk.
    full,    ///< Files of traced programs cannot grow. For other programs, the same as `fails`.
  };
  Kind kind = Kind::stalls;
  std::string file;  ///< The affected file, or empty for all files.

  bool operator==(const SyncFault&) const = default;
};

/// Disk parameters, shared by all nodes of a World.
struct DiskOptions {
  Distribution sync_latency =
      Distribution::uniform(std::chrono::microseconds(200), std::chrono::milliseconds(2));
  /// If empty, `posix` for C++ programs and `ext4` for traced programs.
  std::optional<DiskSemantics> semantics = {};

  bool operator==(const DiskOptions&) const = default;
};

/// Files that are stored outside of a Disk, such as those of traced programs. The Disk forwards
/// crashes and faults to them; each method has the contract of the Disk method of the same name.
class ExternalFiles {
 public:
  virtual void crash(UnsyncedWrites rule) = 0;
  virtual bool has_unsynced_changes() = 0;
  virtual std::vector<std::string> files() const = 0;
  virtual std::uint64_t durable_size(const std::string& name) const = 0;
  virtual void flip(const std::string& name, std::uint64_t bit) = 0;
  virtual std::uint64_t read_count(const std::string& name) const = 0;

 protected:
  ~ExternalFiles() = default;
};

/// The operations that programs use on files. Disk documents each of them.
class FileSystem {
 public:
  virtual ~FileSystem() = default;
  virtual std::uint64_t id() const = 0;
  virtual bool exists(const std::string& file) const = 0;
  virtual std::uint64_t size(const std::string& file) const = 0;
  virtual std::optional<std::uint64_t> recorded_size(const std::string& file) const = 0;
  virtual std::string read(const std::string& file, std::uint64_t offset,
                           std::uint64_t length) const = 0;
  virtual std::vector<std::string> list(std::string_view prefix) const = 0;
  virtual void write(const std::string& name, std::uint64_t offset, std::string_view bytes) = 0;
  virtual void truncate(const std::string& name, std::uint64_t size) = 0;
  virtual void rename(const std::string& from, const std::string& to) = 0;
  virtual bool remove(const std::string& name) = 0;
  virtual void sync(const std::string& name) = 0;
  virtual bool try_sync(const std::string& name) = 0;
  virtual void sync_directory() = 0;
  virtual void sync_inherited() = 0;
};

/// A set of named files. The disk belongs to the node rather than to an incarnation, so a restarted
/// node sees the data that survived the crash. Only syncs block; reads and writes go through a page
/// cache and take no time.
class Disk final : public FileSystem {
 public:
  Disk(Kernel& kernel, NodeId node, const DiskOptions& options);
  /// Creates the view of `disk` that a component has: the files whose names begin with `prefix`,
  /// without that prefix. A view supports only the methods up to sync_inherited().
  Disk(Disk& disk, std::string prefix);
  /// Makes this disk a view of `files`, such as a real directory.
  /// REQUIRES: the disk is empty, and `files` outlives all further calls.
  void mount(FileSystem& files) { viewed_ = &files; }

  bool exists(const std::string& file) const override;
  /// Returns the file's size in bytes, or 0 if it does not exist.
  std::uint64_t size(const std::string& file) const override;
  /// Returns a random number that distinguishes a real directory from all others, or 0 in a
  /// simulation. A checksum that includes it detects a file that was copied from elsewhere.
  std::uint64_t id() const override { return viewed_ != nullptr ? viewed_->id() : 0; }
  /// Returns a lower bound on the file's synced size in bytes, which is recorded outside the file.
  /// A file that is smaller, or missing, is damaged. Only a real directory keeps such a record; no
  /// fault shortens a simulated file.
  std::optional<std::uint64_t> recorded_size(const std::string& file) const override {
    return viewed_ != nullptr ? viewed_->recorded_size(prefix_ + file) : std::nullopt;
  }
  /// Returns the file's contents, including unsynced writes. Empty if the file does not exist.
  std::string read(const std::string& file) const;
  /// Returns `length` bytes from `offset` on, or fewer if the file ends before that.
  std::string read(const std::string& file, std::uint64_t offset,
                   std::uint64_t length) const override;
  /// Returns the sorted names of the files that begin with `prefix`.
  std::vector<std::string> list(std::string_view prefix = {}) const override;

  /// append() and write() create the file if it does not exist. The creation survives a crash even
  /// without a sync.
  void append(const std::string& name, std::string_view bytes);
  void write(const std::string& name, std::uint64_t offset, std::string_view bytes) override;
  /// Sets the file's size to `size` bytes, extending it with zeros if necessary.
  void truncate(const std::string& name, std::uint64_t size) override;

  /// Atomically renames `from` to `to`, replacing any existing file. After a crash the disk shows
  /// either the old state or the new one. As in a journaling file system, renames become durable in
  /// order; syncing a file under either of the two names makes the rename durable.
  /// REQUIRES: `from` exists.
  void rename(const std::string& from, const std::string& to) override;
  /// Deletes the file. Returns false if it does not exist. Deletions and renames become durable in
  /// order, so until sync_directory() the file may reappear after a crash.
  bool remove(const std::string& name) override;

  /// Blocks until all changes made to the file before the call are durable, even if the file is
  /// renamed meanwhile. Creates the file if it does not exist. If the sync fails, the node crashes
  /// and the call does not return, because a file's contents are unknown after a failed write.
  void sync(const std::string& name) override;
  /// Like sync(), but returns false on failure instead of crashing the node. All unsynced changes
  /// to the file are then rolled back, so the other syncs of it that are in progress fail too.
  bool try_sync(const std::string& name) override;
  /// Blocks until all earlier renames and deletions are durable. Fails like sync().
  void sync_directory() override;
  /// Blocks until the changes that a killed incarnation left in the page cache are durable, in all
  /// files of the machine. Returns at once if there are none. Call it before relying on anything
  /// that recovery reads, which a power cut could otherwise still undo. Fails like sync().
  void sync_inherited() override;

  /// Simulates a crash. If that is a power cut, each unsynced change is either made durable or
  /// discarded, according to `rule`. Called by the World.
  void crash(UnsyncedWrites rule);
  /// Returns false if a crash with `rule` ends only the program, so that the page cache survives.
  bool is_power_cut(UnsyncedWrites rule) const;
  /// Returns true if a power cut could lose something now.
  bool has_unsynced_changes();
  DiskSemantics semantics() const;

  // For fault injection
  static constexpr std::uint64_t kSector = 512;  ///< The unit of atomic writes, in bytes.
  /// Activates a disk fault until the matching call to end().
  void begin(const SyncFault& sync_fault) { active_faults_.push_back(sync_fault); }
  /// Deactivates a disk fault and resumes the syncs that it stalled.
  /// REQUIRES: begin() was called with an equal `sync_fault`.
  void end(const SyncFault& sync_fault);
  /// Returns true if the node is down because a failed sync crashed it.
  bool crashed_by_failed_sync() const;
  /// Returns the names of the files that contain durable data.
  std::vector<std::string> files() const;
  /// Returns the size in bytes of the file's durable contents.
  /// REQUIRES: the file exists.
  std::uint64_t durable_size(const std::string& name) const {
    return external_ != nullptr ? external_->durable_size(name) : files_.at(name)->durable.size();
  }
  /// Flips one bit of the file's durable contents.
  /// REQUIRES: bit < 8 * durable_size(name).
  void flip(const std::string& name, std::uint64_t bit);
  /// Returns how many times a sync of the file (of any file, if `name` is empty) has been stalled
  /// or has failed.
  std::uint64_t disrupted_syncs(const std::string& name) const;
  /// Returns how many times read() has returned the content of a file with this name.
  std::uint64_t read_count(const std::string& name) const {
    return external_ != nullptr ? external_->read_count(name) : reads_[name];
  }

  // For external files
  /// Returns how many syncs have failed and how often refuses_growth() has returned true.
  std::uint64_t failed_writes() const { return failed_writes_; }
  /// Makes `files` the contents of this disk. try_sync() then only simulates latency and faults.
  /// REQUIRES: `files` outlives all further calls.
  void use_external(ExternalFiles& files) { external_ = &files; }
  /// Returns true if a fault keeps all files from growing.
  bool is_full() const { return has(SyncFault::Kind::full, ""); }
  /// Returns true if a fault keeps the file from growing, and counts that as a disrupted sync.
  bool refuses_growth(const std::string& name);
  /// Returns true if `rule` keeps change `number` at a crash, by the decision `<node>/disk/N/kept`.
  bool keeps(std::uint64_t number, UnsyncedWrites rule);
  /// Returns true if a torn write keeps its `sector`, counted from 0, by a decision such as
  /// `n1/disk/17/sector/2/kept`.
  bool keeps_sector(std::uint64_t number, std::uint64_t sector);

 private:
  struct Change {
    std::uint64_t number;  // Sequence number among this disk's changes.
    Time time;
    bool is_truncation;
    std::uint64_t offset;  // For a truncation, the new size.
    std::string bytes;
    std::uint64_t end() const { return offset + bytes.size(); }
  };
  struct File {  // The name is stored only in files_, so a sync in progress follows a renamed file.
    std::string durable;
    std::vector<Change> pending;
    std::uint64_t size = 0;
    std::uint64_t rollbacks = 0;
  };
  struct Rename {
    std::uint64_t number;
    Time time;
    std::string from;
    std::string to;                  // Empty for a deletion.
    std::shared_ptr<File> replaced;  // The file previously named `to`, the deleted file, or null.
    std::shared_ptr<File> flushed;   // A file whose earlier changes persist with this, or null.
  };

  const std::shared_ptr<File>& open(const std::string& name);
  bool await_sync(const std::string& name);
  void crash_node();
  bool has(SyncFault::Kind kind, const std::string& name) const;
  void change(const std::string& name, File& file, Change&& change);
  static void apply(std::string& content, const Change& change);
  static void commit(File& file, std::uint64_t covered);
  void commit_renames(std::uint64_t covered);
  void write_back();
  void undo_renames();
  void resolve(File& file, UnsyncedWrites rule);

  Kernel& kernel_;
  NodeId node_;
  const DiskOptions& options_;
  FileSystem* viewed_ = nullptr;  // Null unless this is a view.
  std::string prefix_;
  ExternalFiles* external_ = nullptr;
  Name root_;  // Decision name prefix, e.g. `n1/disk`.
  std::uint64_t changes_ = 0;
  std::uint64_t inherited_ = 0;  // The last change that sync_inherited() has to sync, or 0.
  std::uint64_t syncs_ = 0;
  std::uint64_t failed_writes_ = 0;
  std::map<std::string, std::shared_ptr<File>> files_;
  // Caches the most recently opened entry of files_, which is usually the next one too.
  decltype(files_)::value_type* opened_ = nullptr;
  std::vector<Rename> renames_;
  std::vector<SyncFault> active_faults_;
  std::map<std::string, std::uint64_t> disrupted_syncs_;  // by file name
  mutable std::map<std::string, std::uint64_t> reads_;    // by file name
  std::vector<Waiter> stalled_;
  std::uint32_t ended_incarnation_ = 0;  // The last incarnation crashed by a failed sync, or 0.
};

}  // namespace ordeal::sim
