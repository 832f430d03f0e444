#pragma once
// Defines the state of a host's files that the real kernel does not keep, and applies the faults of
// the node's disk to them.

#include "sim/process/fs/journal.hpp"
#include "sim/process/fs/metadata.hpp"
#include "sim/process/kernel/guest_kernel.hpp"

namespace ordeal::sim::process {

class Inotify;

class FileSystem final : public ExternalFiles {
 public:
  /// `own_kernel` must outlive this object.
  explicit FileSystem(GuestKernel& own_kernel);

  /// Returns `path` as a program that has just started would resolve it.
  std::string absolute_path(const std::string& path) const;
  /// Defers Command::on_disk_error of all jobs if a write has failed since the last call.
  void report_disk_errors();
  std::uint64_t wipe_count() const { return wipe_count_; }

  GuestKernel& kernel;
  Metadata metadata;
  Journal journal;
  std::vector<Inotify*> inotify_instances;  ///< Oldest first.
  bool has_fifos = false;                   ///< Until a program makes one, no open(2) can block.
  /// For each file with a flipped bit, the number of times it has been opened since.
  std::map<std::string, std::uint64_t> damaged_files;

 private:
  // ExternalFiles
  void crash(UnsyncedWrites rule) override;
  bool has_unsynced_changes() override { return journal.has_unsynced_changes(); }
  std::vector<std::string> files() const override { return kernel.sandbox.stored_files(); }
  std::uint64_t durable_size(const std::string& name) const override;
  void flip(const std::string& name, std::uint64_t bit) override;
  std::uint64_t read_count(const std::string& name) const override;

  std::uint64_t wipe_count_ = 0;
  std::uint64_t reported_errors_ = 0;
};

}  // namespace ordeal::sim::process
