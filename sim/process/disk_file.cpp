#include "sim/process/disk_file.hpp"

namespace ordeal::sim::process {

Result DiskFile::write_at(std::string_view bytes, std::optional<off_t> offset) {
  require((flags & O_ACCMODE) != O_RDONLY, "only files that are open for writing are observed");
  const off_t old_size = size();
  const off_t begin = (flags & O_APPEND) != 0 ? old_size
                      : offset                ? *offset
                                              : ::lseek(shared_.number(), 0, SEEK_CUR);
  if (begin < 0) return -EINVAL;
  if (bytes.empty()) return 0;
  Node& node = system().node();
  if (begin + std::ssize(bytes) > old_size && node.disk().refuses_growth(name_)) return -ENOSPC;
  system().journal().before_write(inode_, begin, bytes);
  system().modified[inode_->number] = system().wall();
  node.kernel().record(EventKind::disk, node.id(), kNoNode,
                       fold(static_cast<std::uint64_t>(begin), hash_bytes(bytes)),
                       NamePart("write"));
  const ssize_t count = offset ? ::pwrite(shared_.number(), bytes.data(), bytes.size(), *offset)
                               : ::write(shared_.number(), bytes.data(), bytes.size());
  if (count < 0) return -errno;
  last_write_ = {static_cast<std::uint64_t>(begin), static_cast<std::uint64_t>(begin + count)};
  return count;
}

Result DiskFile::truncate(off_t new_size) {
  if (new_size < 0) return -EINVAL;
  system().journal().before_truncation(inode_, new_size);
  system().modified[inode_->number] = system().wall();
  return ::ftruncate(shared_.number(), new_size) == 0 ? 0 : -errno;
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
  if (std::exchange(call.wait.has_started, true)) return call.wait.result.value_or(kBlock);
  start_sync(call.system, request, [&system = call.system, id = call.thread.id](bool is_durable) {
    if (Thread* thread = system.find_thread(id)) {
      thread->wait.result = is_durable ? 0 : -EIO;
      system.wake(*thread);
    }
  });
  return kBlock;
}

bool is_open_for_io(Call& call, int descriptor) {
  const Result flags =
      call.tracee.execute(SYS_fcntl, {static_cast<std::uint64_t>(descriptor), F_GETFL});
  return flags >= 0 && (flags & O_PATH) == 0;
}

std::optional<std::string> name_on_disk(const std::string& path) {
  const std::string prefix = std::string(kDataFolder) + '/';
  if (!path.starts_with(prefix)) return std::nullopt;
  return path.substr(prefix.size());
}

}  // namespace ordeal::sim::process
