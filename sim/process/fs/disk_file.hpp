#pragma once
// Observes the files on a node's disk that programs have open for writing, and simulates syncs.

#include <memory>
#include <optional>
#include <string>

#include "sim/process/fs/real_file.hpp"

namespace ordeal::sim::process {

/// The subject of a sync.
struct SyncRequest {
  std::vector<Journal::Extent> extents = {};  ///< Empty for the whole disk.
  std::string name = {};                      ///< Selects the faults that apply.
};

/// The kernel performs reads, and the tracer performs writes, after it has entered them in the
/// Journal.
class DiskFile final : public RealFile {
 public:
  /// `name` is the path relative to /data, by which faults select files.
  DiskFile(FileSystem& file_system, Descriptor shared, std::shared_ptr<Journal::Inode> inode,
           std::string name)
      : RealFile(file_system, std::move(shared)),
        inode_(std::move(inode)),
        name_(std::move(name)) {}
  ~DiskFile() override { file_system().journal.after_close(inode_); }

  bool intercepts_writes() const override { return true; }
  Result write_at(std::string_view bytes, std::optional<off_t> offset) override;
  Result truncate(off_t size) override;
  Result punch_hole(off_t offset, off_t length) override;
  bool refuses_growth() override { return kernel().node.disk().refuses_growth(name_); }
  const std::shared_ptr<Journal::Inode>& inode() const { return inode_; }
  SyncRequest sync_request(ByteRange range) const { return {{{inode_->number, range}}, name_}; }
  /// Returns the request that O_DSYNC adds to the last successful write through this object.
  SyncRequest last_write() const { return sync_request(last_write_); }

 private:
  std::shared_ptr<Journal::Inode> inode_;
  std::string name_;
  ByteRange last_write_;
};

/// Starts a sync, and calls `on_end` with its outcome unless the node crashes.
void start_sync(FileSystem& file_system, const SyncRequest& request,
                std::function<void(bool is_durable)> on_end);

}  // namespace ordeal::sim::process
