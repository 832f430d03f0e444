#pragma once
// Observes the files on a node's disk that programs have open for writing, and simulates syncs.

#include <memory>
#include <optional>
#include <string>

#include "sim/process/real_file.hpp"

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
  DiskFile(System& system, Descriptor shared, std::shared_ptr<Journal::Inode> inode,
           std::string name)
      : RealFile(system, std::move(shared)), inode_(std::move(inode)), name_(std::move(name)) {}
  ~DiskFile() override { system().journal().after_close(inode_); }

  bool intercepts_writes() const override { return true; }
  Result write_at(std::string_view bytes, std::optional<off_t> offset) override;
  Result truncate(off_t size) override;
  Result punch_hole(off_t offset, off_t length) override;
  bool refuses_growth() override { return system().node().disk().refuses_growth(name_); }
  const std::shared_ptr<Journal::Inode>& inode() const { return inode_; }
  SyncRequest sync_request(ByteRange range) const { return {{{inode_->number, range}}, name_}; }
  /// Returns the request that O_DSYNC adds to the last successful write through this object.
  SyncRequest last_write() const { return sync_request(last_write_); }

 private:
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

/// Returns the request that syncs `range` of an open file or folder, or nothing if that is not on
/// the disk. Throws CallError if it cannot be synced.
std::optional<SyncRequest> sync_request_of(const Call& call, int descriptor, ByteRange range = {});
/// Implements fsync(2) for `range`. Returns kNative if the file is not on the disk.
Result sync_file(Call& call, int descriptor, ByteRange range = {});

/// Ends a call that has written `count` bytes to `file`, or failed with that result. If the file is
/// on the disk, and has O_DSYNC or `syncs` is true, it starts a sync and returns kBlock. The
/// handler must then return resume_write() for as long as Wait::is_syncing is true.
Result finish_write(Call& call, const std::shared_ptr<File>& file, Result count,
                    bool syncs = false);
Result resume_write(Call& call);

/// Returns true if `descriptor` is open, and not with O_PATH, which permits neither transfers nor
/// syncs. The handler must not return kNative afterwards.
bool is_open_for_io(Call& call, int descriptor);

/// Returns Sandbox::name_on_disk() for an open file, or an empty string if it is not on the disk.
std::string name_of_descriptor(const Call& call, int descriptor);

}  // namespace ordeal::sim::process
