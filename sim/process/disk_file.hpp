#pragma once
// Observes the files on a node's disk that programs have open for writing, and simulates syncs.

#include <memory>
#include <optional>
#include <string>

#include "sim/process/call.hpp"

namespace ordeal::sim::process {

/// The subject of a sync.
struct SyncRequest {
  std::vector<Journal::Extent> extents = {};  ///< Empty for the whole disk.
  std::string name = {};                      ///< Selects the faults that apply.
};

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
  ~DiskFile() override { system().journal().after_close(inode_); }
  mode_t type() const override { return 0; }

  Result write(std::string_view bytes) override { return write_at(bytes, std::nullopt); }
  /// Writes at `offset`, or at the file's position if that is empty.
  Result write_at(std::string_view bytes, std::optional<off_t> offset);
  Result truncate(off_t size);
  off_t size() const { return size_of(shared_); }
  const std::shared_ptr<Journal::Inode>& inode() const { return inode_; }
  const std::string& name() const { return name_; }
  /// Returns the request of fsync(2).
  SyncRequest whole_file() const { return {{{inode_->number}}, name_}; }
  /// Returns the request that O_DSYNC adds to the last successful write through this object.
  SyncRequest last_write() const { return {{{inode_->number, last_write_}}, name_}; }

 private:
  Descriptor shared_;
  std::shared_ptr<Journal::Inode> inode_;
  std::string name_;
  ByteRange last_write_;
};

/// Starts a sync as sync_to_disk() does, and calls `on_end` with its outcome unless the node
/// crashes.
void start_sync(System& system, const SyncRequest& request,
                std::function<void(bool is_durable)> on_end);

/// Returns kBlock until the sync has ended, and then 0 or -EIO. Only the first run of a handler
/// needs to pass the request.
Result sync_to_disk(Call& call, const SyncRequest& request);

/// Returns true if `descriptor` is open, and not with O_PATH, which permits neither transfers nor
/// syncs. The handler must not return kNative afterwards.
bool is_open_for_io(Call& call, int descriptor);

/// Returns `path` relative to /data, or nothing if it is not below that folder.
std::optional<std::string> name_on_disk(const std::string& path);

}  // namespace ordeal::sim::process
