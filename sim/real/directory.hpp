#pragma once
// Implements the contract of Disk on a real directory. Reads and writes go through the page cache
// on the calling thread. Syncs run on other threads and block only the calling fiber; syncs of one
// file that overlap share an fdatasync() (group commit).
//
// Any I/O error ends the World with a failure, even in try_sync(): after a failed fsync, Linux may
// have dropped the data, and a retry reports success (Rebello et al., "Can Applications Recover
// from fsync Failures?", USENIX ATC 2020).

#include <filesystem>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "sim/real/manifest.hpp"
#include "sim/real/reactor.hpp"

namespace boost::asio {
class thread_pool;
}

namespace ordeal::sim::real {

/// The files of one node. Pass it to Disk::mount().
class Directory final : public FileSystem {
 public:
  /// Creates the directory if necessary, locks it, and syncs its files. `owner` describes the node,
  /// e.g. "raft n1". Throws SetupError if another process has locked the directory, or if it holds
  /// the files of another owner, of another `format` version or of another program, or if its
  /// Manifest is missing or damaged.
  Directory(Reactor& reactor, const std::filesystem::path& path, const std::string& owner,
            int format = 1);
  ~Directory() override;

  std::uint64_t id() const override { return id_; }
  bool exists(const std::string& file) const override { return files_.contains(file); }
  std::uint64_t size(const std::string& file) const override;
  std::optional<std::uint64_t> recorded_size(const std::string& file) const override;
  std::string read(const std::string& file, std::uint64_t offset,
                   std::uint64_t length) const override;
  std::vector<std::string> list(std::string_view prefix) const override;
  void write(const std::string& name, std::uint64_t offset, std::string_view bytes) override;
  void truncate(const std::string& name, std::uint64_t size) override;
  void rename(const std::string& from, const std::string& to) override;
  bool remove(const std::string& name) override;
  void sync(const std::string& name) override;
  bool try_sync(const std::string& name) override;
  void sync_directory() override;
  /// Does nothing, because the constructor has synced everything.
  void sync_inherited() override {}

  /// Blocks the thread until all files are durable. Throws std::system_error.
  void sync_all() const;

  /// Returns a number that has increased whenever new data is durable. No crash decreases it, so a
  /// lower position identifies an older copy of the directory. It restarts if the manifest is
  /// reset.
  std::uint64_t position() const { return position_; }
  const std::filesystem::path& path() const { return path_; }
  Manifest& manifest() { return *manifest_; }

  /// Returns the text of a file that the runtime keeps beside those of the program, or nullopt if
  /// it is missing while the program has no data. Throws SetupError with `remedy` if it is damaged
  /// or lost. REQUIRES: `name` begins with a dot.
  std::optional<std::string> read_metadata(const std::string& name,
                                           const std::string& remedy) const;
  /// Replaces such a file atomically, and blocks the thread until it is durable. Throws
  /// std::system_error.
  void write_metadata(const std::string& name, const std::string& text) const;

 private:
  struct File {
    Descriptor descriptor;
    std::uint64_t size = 0;
    std::string name = {};  // The latest name of the real file.
    std::uint64_t synced_size = 0;
    std::uint64_t syncing_size = 0;  // The size to record when the current sync ends.
    bool is_syncing = false;
    std::vector<Waiter> waiting = {};  // For the next sync to begin.
  };
  using FilePointer = std::shared_ptr<File>;

  void lock_and_open(const std::string& owner, int format);
  void open_manifest(const std::string& owner, int format, bool is_empty);
  std::uint64_t recorded_id(const std::string& owner, int format, bool is_empty) const;
  void claim(const std::string& owner, int format);
  std::uint64_t counted_size(const std::string& name) const;
  void write_manifest(const std::string& name, std::uint64_t value);
  void raise_offset(std::uint64_t amount);
  void retire(std::uint64_t bytes);
  void lower_recorded_size(const std::string& name, std::uint64_t size);
  const FilePointer& open(const std::string& name);
  void await_sync(FilePointer file);
  void record_synced_size(File& file);
  void start_sync(const FilePointer& file);
  void check(bool succeeded, const char* action, const std::string& name) const;

  Reactor& reactor_;
  Kernel& kernel_;
  std::filesystem::path path_;
  FilePointer directory_;
  std::uint64_t id_ = 0;
  std::optional<Manifest> manifest_;
  std::map<std::string, FilePointer> files_;
  // At most the manifest's offset plus the counted sizes of the files.
  std::uint64_t position_ = 0;
  std::uint64_t pending_advance_ = 0;  // The next sync adds this to the offset and to the position.
  std::uint64_t renames_ = 0;          // Deletions count too.
  std::uint64_t durable_renames_ = 0;
  std::unique_ptr<boost::asio::thread_pool> threads_;
};

}  // namespace ordeal::sim::real
