#include "sim/process/disk_file.hpp"

#include "sim/process/path_argument.hpp"

namespace ordeal::sim::process {
namespace {

// The last of the files that a syncing call waits for. No descriptor refers to it.
struct PendingSync final : File {
  using File::File;
  Result result = kBlock;
};

}  // namespace

Result DiskFile::write_at(std::string_view bytes, std::optional<off_t> offset) {
  require((flags & O_ACCMODE) != O_RDONLY, "only files that are open for writing are journaled");
  const off_t old_size = size();
  const off_t begin = (flags & O_APPEND) != 0 ? old_size
                      : offset                ? *offset
                                              : ::lseek(shared().number(), 0, SEEK_CUR);
  if (begin < 0) return -EINVAL;
  if (bytes.empty()) return 0;
  if (begin > kFileBytesMax - std::ssize(bytes)) return -EFBIG;
  if (begin + std::ssize(bytes) > old_size && refuses_growth()) return -ENOSPC;
  system().journal().before_write(inode_, begin, bytes);
  Node& node = system().node();
  node.kernel().record(EventKind::disk, node.id(), kNoNode,
                       fold(static_cast<std::uint64_t>(begin), hash_bytes(bytes)),
                       NamePart("write"));
  const Result count = RealFile::write_at(bytes, offset);
  if (count < 0) return count;
  last_write_ = {static_cast<std::uint64_t>(begin), static_cast<std::uint64_t>(begin + count)};
  return count;
}

Result DiskFile::truncate(off_t new_size) {
  if (new_size < 0) return -EINVAL;
  system().journal().before_truncation(inode_, new_size);
  return RealFile::truncate(new_size);
}

Result DiskFile::punch_hole(off_t offset, off_t length) {
  system().journal().before_zeroing(inode_, offset, length);
  return RealFile::punch_hole(offset, length);
}

// Other threads keep running during the sync, so it has a fiber of its own.
void start_sync(System& system, const SyncRequest& request, std::function<void(bool)> on_end) {
  system.node().spawn("fsync", [&system, sync = system.journal().begin_sync(request.extents),
                                name = request.name, on_end = std::move(on_end)] {
    system.node().reached(kBeforeSync);
    const bool has_failed = !system.node().disk().try_sync(name);
    if (has_failed) system.journal().roll_back(sync);
    const bool is_durable = !has_failed && system.journal().commit(sync);
    if (is_durable) system.node().reached(kAfterSync);
    on_end(is_durable);
  });
}

Result sync_to_disk(Call& call, const SyncRequest& request) {
  call.wait.is_interruptible = false;
  call.wait.is_syncing = true;
  if (std::exchange(call.wait.has_started, true))
    return dynamic_cast<const PendingSync&>(*call.wait.files.back()).result;
  const auto pending = std::make_shared<PendingSync>(call.system);
  call.wait.files.push_back(pending);
  start_sync(call.system, request, [pending](bool is_durable) {
    pending->result = is_durable ? 0 : -EIO;
    pending->changed(POLLIN);
  });
  return kBlock;
}

std::optional<SyncRequest> sync_request_of(const Call& call, int descriptor, ByteRange range) {
  if (const auto file = std::dynamic_pointer_cast<DiskFile>(call.file(descriptor)))
    return file->sync_request(range);
  const struct stat status = status_of(call.tracee, descriptor);
  if (!call.system.sandbox().is_data_device(status.st_dev)) return std::nullopt;
  if (const Result error = call.execute(SYS_fsync, descriptor))  // For O_PATH or a FIFO.
    throw CallError{static_cast<int>(-error)};
  return SyncRequest{{{call.system.sandbox().file_id(status), range}},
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
  return call.system.sandbox().name_on_disk(call.tracee.path_of(descriptor)).value_or("");
}

}  // namespace ordeal::sim::process
