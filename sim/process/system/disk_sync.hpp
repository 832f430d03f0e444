#pragma once
// Makes system calls wait for the disk: the syncs themselves, and writes with O_DSYNC.
// Sources: fsync(2), open(2).

#include "sim/process/fs/disk_file.hpp"
#include "sim/process/system/call.hpp"

namespace ordeal::sim::process {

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
