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

 private:
  struct File {
    Descriptor descriptor;
    std::uint64_t size = 0;
    std::string name = {};           // The latest name of the real file.
    std::uint64_t syncing_size = 0;  // The size to record when the current sync ends.
    bool is_syncing = false;
    std::vector<Waiter> waiting = {};  // For the next sync to begin.
  };
  using FilePointer = std::shared_ptr<File>;

  void lock_and_open(const std::string& owner, int format);
  bool is_claimed(const std::string& owner, int format, bool is_empty) const;
  void claim(const std::string& owner, int format) const;
  void lower_recorded_size(const std::string& name, std::uint64_t size);
  const FilePointer& open(const std::string& name);
  void await_sync(FilePointer file);
  void start_sync(const FilePointer& file);
  void check(bool succeeded, const char* action, const std::string& name) const;

  Reactor& reactor_;
  Kernel& kernel_;
  std::filesystem::path path_;
  FilePointer directory_;
  std::optional<Manifest> manifest_;
  std::map<std::string, FilePointer> files_;
  std::uint64_t renames_ = 0;  // Deletions count too.
  std::uint64_t durable_renames_ = 0;
  std::unique_ptr<boost::asio::thread_pool> threads_;
};

}  // namespace ordeal::sim::real
