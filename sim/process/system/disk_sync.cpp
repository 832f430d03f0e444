#include "sim/process/system/disk_sync.hpp"

#include "sim/process/system/path_argument.hpp"

namespace ordeal::sim::process {
namespace {

// The last of the files that a syncing call waits for. No descriptor refers to it.
struct PendingSync final : File {
  using File::File;
  Result result = kBlock;
};

}  // namespace

Result sync_to_disk(Call& call, const SyncRequest& request) {
  call.wait.is_interruptible = false;
  call.wait.is_syncing = true;
  if (std::exchange(call.wait.has_started, true))
    return dynamic_cast<const PendingSync&>(*call.wait.files.back()).result;
  const auto pending = std::make_shared<PendingSync>(call.kernel);
  call.wait.files.push_back(pending);
  start_sync(call.file_system, request, [pending](bool is_durable) {
    pending->result = is_durable ? 0 : -EIO;
    pending->changed(POLLIN);
  });
  return kBlock;
}

std::optional<SyncRequest> sync_request_of(const Call& call, int descriptor, ByteRange range) {
  if (const auto file = std::dynamic_pointer_cast<DiskFile>(call.file(descriptor)))
    return file->sync_request(range);
  const struct stat status = status_of(call.tracee, descriptor);
  if (!call.kernel.sandbox.is_data_device(status.st_dev)) return std::nullopt;
  if (const Result error = call.execute(SYS_fsync, descriptor))  // For O_PATH or a FIFO.
    throw CallError{static_cast<int>(-error)};
  return SyncRequest{{{call.kernel.sandbox.file_id(status), range}},
                     name_of_descriptor(call, descriptor)};
}

Result sync_file(Call& call, int descriptor, ByteRange range) {
  if (call.wait.has_started) return sync_to_disk(call, {});
  const std::optional<SyncRequest> request = sync_request_of(call, descriptor, range);
  return request ? sync_to_disk(call, *request) : kNative;
}

Result finish_write(Call& call, const std::shared_ptr<File>& file, Result count, bool syncs) {
  const auto* on_disk = dynamic_cast<const DiskFile*>(file.get());
  if (on_disk == nullptr || count <= 0 || (!syncs && (file->flags & O_DSYNC) == 0)) return count;
  call.wait.files = {file};
  call.wait.transferred = static_cast<std::size_t>(count);
  return sync_to_disk(call, on_disk->last_write());
}

Result resume_write(Call& call) {
  require(call.wait.transferred > 0, "a write waits for the disk only if it has written bytes");
  const Result result = sync_to_disk(call, {});
  return result == 0 ? static_cast<Result>(call.wait.transferred) : result;
}

bool is_open_for_io(Call& call, int descriptor) {
  const Result flags =
      call.tracee.execute(SYS_fcntl, {static_cast<std::uint64_t>(descriptor), F_GETFL});
  return flags >= 0 && (flags & O_PATH) == 0;
}

std::string name_of_descriptor(const Call& call, int descriptor) {
  return call.kernel.sandbox.name_on_disk(call.tracee.path_of(descriptor)).value_or("");
}

}  // namespace ordeal::sim::process
