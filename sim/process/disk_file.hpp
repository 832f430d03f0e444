#pragma once
// Observes the files on a node's disk that programs have open for writing, and simulates syncs.

#include <memory>
#include <optional>
#include <string>

#include "sim/process/call.hpp"

namespace ordeal::sim::process {

/// The descriptor is real. The kernel performs reads, and the tracer performs writes, after it has
/// entered them in the Journal.
class DiskFile final : public File {
 public:
  /// `shared` refers to the program's open file description, and so shares its position. `name` is
  /// the path relative to /data, by which faults select files.
  DiskFile(System& system, Descriptor shared, std::shared_ptr<Journal::Inode> inode,
           std::string name)
      : File(system),
        shared_(std::move(shared)),
        inode_(std::move(inode)),
        name_(std::move(name)) {}
  mode_t type() const override { return 0; }

  Result write(std::string_view bytes) override { return write_at(bytes, std::nullopt); }
  /// Writes at `offset`, or at the file's position if that is empty.
  Result write_at(std::string_view bytes, std::optional<off_t> offset);
  Result truncate(off_t size);
  off_t size() const { return size_of(shared_); }
  ino_t inode_number() const { return inode_->number; }
  const std::string& name() const { return name_; }

 private:
  Descriptor shared_;
  std::shared_ptr<Journal::Inode> inode_;
  std::string name_;
};

/// Starts a sync as sync_to_disk() does, and calls `on_end` with its outcome unless the node
/// crashes.
void start_sync(System& system, std::optional<ino_t> inode, const std::string& name,
                std::function<void(bool is_durable)> on_end);

/// Makes a file or folder durable, or the whole disk if `inode` is empty. Returns kBlock until the
/// sync has ended, and then 0 or -EIO. `name` selects the faults that apply.
Result sync_to_disk(Call& call, std::optional<ino_t> inode, const std::string& name);

/// Returns `path` relative to /data, or nothing if it is not below that folder.
std::optional<std::string> name_on_disk(const std::string& path);

}  // namespace ordeal::sim::process
